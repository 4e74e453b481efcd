"""The autograder for Classroom 50: runs the public checks in a student's checkout, and writes result.json.

An assignment named lab3 checks that lab. Any other name checks all labs of the repository.
Classroom 50 takes a nonzero exit for its own failure, so this exits with 0 whenever there is a score.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

RESULT = Path("result.json")
FEEDBACK = Path(".lab/feedback")


def main() -> None:
    # Results that a student has committed must not pass for those of this run.
    RESULT.unlink(missing_ok=True)
    if FEEDBACK.exists():
        shutil.rmtree(FEEDBACK)

    npm = shutil.which("npm")
    if npm is None:
        sys.exit('npm is missing. Add "runtime": { "node": "22" } to the assignment.')
    if subprocess.run([npm, "ci"]).returncode != 0:
        sys.exit("npm ci failed. Check that package.json and package-lock.json are those of the template.")

    named = re.fullmatch(r"lab-?([1-9][0-9]{0,2})", os.environ.get("ASSIGNMENT", ""))
    # Its exit code is nonzero for failed checks and syntax errors too. Only missing results mean that it broke.
    subprocess.run([npm, "run", "--silent", "feedback", "--", "--lab", named[1] if named else "all"])
    labs = [json.loads(path.read_bytes()) for path in sorted(FEEDBACK.glob("*/classroom50.json"))]
    if not labs:
        sys.exit("The checks gave no result. See the error above.")

    tests = [test for lab in labs for test in lab["tests"]]
    totals = {key: sum(lab[key] for lab in labs) for key in ("score", "max-score")}
    RESULT.write_text(json.dumps({**labs[0], **totals, "tests": tests}, indent=2))


if __name__ == "__main__":
    main()
