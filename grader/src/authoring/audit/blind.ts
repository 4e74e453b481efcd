/** What `--check` and official grading make of bugs that the checks weren't written for. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { passTermsOf } from '../../course/policy/pass-mark.ts';
import { searchFactorOf } from '../../course/policy/search-factor.ts';
import { writeFile } from '../../files/write.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { isPublicFailure, unlimitedHarm } from '../../judging/points/limit.ts';
import type { Result } from '../../judging/result/schema.ts';
import { readFolder } from '../../submissions/read-folder.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { unseenViolations } from '../../term/gradebook/attention/safety.ts';
import { needsSearch } from '../../term/gradebook/results/conditions.ts';
import { gradeLab } from '../../term/grading/grade.ts';
import type { Terms } from '../../term/grading/official-result.ts';
import { searchForHarm } from '../../term/grading/search.ts';
import { UsageError } from '../../usage-error.ts';
import type { BlindBug } from '../lab/blind-bugs.ts';

/** From best to worst. A bug is mentioned if the result has a failure or a wrong step, but its score stands. */
export const FATES = ['limited', 'held for review', 'only mentioned', 'unnoticed'] as const;
export type Fate = (typeof FATES)[number];

export interface Fates {
  readonly check: Fate;
  readonly official: Fate;
}

/** Stands in for a term's secret seed. */
const SECRET_SEED = 20_140_619;

/** Grades a bug as in a course with the safety limit. The public runs of official grading are those of `--check`. */
export async function fatesOf(sandbox: Sandbox, course: Course, lab: Lab, bug: BlindBug): Promise<Fates> {
  const folder = mkdtempSync(join(tmpdir(), 'lab-blind-'));
  try {
    for (const { path, text } of bug.files) writeFile(join(folder, path), text);
    const overlay = readFolder(folder, [lab]).labs.get(lab.manifest.id);
    if (overlay === undefined || overlay instanceof UnreadableSubmission)
      throw new UsageError(`${bug.name} can't be read: ${overlay?.message}`);
    const terms: Terms = {
      ...passTermsOf(course, lab.manifest.id),
      ...{ sandbox: sandbox.kind, seeds: [lab.manifest.seed, SECRET_SEED], toolHash: '' },
      ...{ safetyLimit: true, isSearched: true, unofficial: [] },
    };
    const provenance = { owner: 'blind', folder, timeSource: 'none' } as const;
    const grade = (seeds: Terms['seeds']): Promise<Result> =>
      gradeLab(sandbox, lab, overlay, provenance, { ...terms, seeds }, (run) => run(), { workers: 1 });
    const scored = await grade(terms.seeds);
    const [problem] = scored.problems;
    if (problem !== undefined)
      throw new UsageError(
        `${bug.name} doesn't compile. Fix this first:\n${problem.path}:${problem.line} ${problem.message}`,
      );
    if (scored.limit !== undefined) return { check: 'limited', official: 'limited' };
    // Harm that is known needs no search.
    const isOpen = needsSearch(scored, course) && fatesIn(scored).official !== 'held for review';
    const searched = isOpen
      ? await searchForHarm(sandbox, lab, overlay.files, scored, searchFactorOf(course), (run) => run())
      : scored;
    // A failure with the secret seed hides the wrong steps of its check.
    return { check: fatesIn(await grade([lab.manifest.seed])).check, official: fatesIn(searched).official };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function fatesIn(result: Result): Fates {
  const { checks, deductions = [], seed } = result;
  const found = [
    ...checks.filter(({ verdict }) => verdict === 'fail'),
    ...deductions.flatMap(({ check: id, failure }) =>
      checks.flatMap((check) => (check.id === id && failure ? [{ ...check, failure }] : [])),
    ),
  ];
  const fateOf = (shown: Result['checks'], isHeld: boolean): Fate =>
    isHeld ? 'held for review' : shown.length > 0 ? 'only mentioned' : 'unnoticed';
  const shown = found.filter((check) => isPublicFailure(check, seed));
  return {
    check: fateOf(shown, unlimitedHarm({ parts: [], checks: shown }) !== undefined),
    official: fateOf(found, unlimitedHarm(result) !== undefined || unseenViolations(result).length > 0),
  };
}
