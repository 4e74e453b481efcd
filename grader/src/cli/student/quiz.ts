import { randomInt } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { readOriginals, readSubmission } from 'harness/runtime';
import { formatTrace } from 'harness/trace';
import { type Lab, modeOf } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import type { Course } from '../../course/policy/course.ts';
import { writeFile, writeTree } from '../../files/write.ts';
import { judgeSubmission } from '../../judging/judging.ts';
import { plantBugs, withChange } from '../../judging/planted-bugs.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { separator } from '../parsing/shell-text.ts';

/** `--quiz`: plants a bug in a copy of the student's code, and prints a run that it breaks. */
export async function quiz(
  lab: Lab,
  course: Course,
  folder: string,
  seed = randomInt(2 ** 31),
): Promise<number> {
  const { id, files: patterns, given } = lab.manifest;
  console.error('Checking your code, and looking for a bug to plant…');
  const result = await judgeSubmission(lab, course, {
    folder,
    memory: false,
    skipsSuspects: true,
    shrinksOnlyNext: true,
  });
  const checks = result.checks.filter(
    (one) => one.verdict === 'pass' && !one.hidden && one.steps && modeOf(lab, one.id) === 'simulated',
  );
  const files = [
    ...readSubmission(folder, patterns).files.filter(({ path }) => !given.includes(path)),
    ...readOriginals(lab.manifest),
  ];
  const [bug] =
    checks.length === 0
      ? []
      : await plantBugs(lab, files, {
          checks: checks.map((one) => one.id),
          seed,
          changes: 1,
          removals: 0,
          avoid: [],
        });
  if (bug === undefined)
    throw new UsageError(
      'There is no bug to plant. A quiz needs code that passes some checks with simulated nodes.',
    );
  const { change, check, why, trace } = bug;
  const [copy, answer] = [`.lab/${id}-quiz`, join('.lab', `${id}-quiz-answer.txt`)];
  rmSync(copy, { recursive: true, force: true });
  writeTree(copy, new Map(withChange(files, change).map(({ path, text }) => [path, text])));
  writeFile(
    answer,
    `${change.path}:${change.line}\nyours:   ${change.before}\nplanted: ${change.after}\nIn the run, ${why}.\n`,
  );
  const lines = [
    `${copy}/ has a copy of your code with one changed line. This run of it ends in a mistake:`,
    '',
    ...formatTrace(trace),
    '',
    'What goes wrong? Find the line, and repair it in the copy. Then check it:',
    `  ${commandLine(id, `--check --impl ${copy} --only ${check}`, separator())}`,
    `The answer is in ${answer}.`,
  ];
  console.log(plainText(lines.join('\n')));
  return 0;
}
