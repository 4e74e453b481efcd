/** What `--check` and official grading make of bugs that the checks weren't written for. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FULL_POINTS, type Lab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { passTermsOf } from '../../course/policy/pass-mark.ts';
import { searchFactorOf } from '../../course/policy/search-factor.ts';
import { writeFile } from '../../files/write.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { isWarning } from '../../judging/points/deductions.ts';
import { unlimitedHarm } from '../../judging/points/limit.ts';
import type { Result } from '../../judging/result/schema.ts';
import { readFolder } from '../../submissions/read-folder.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { needsSearch, unseenViolations } from '../../term/gradebook/gradebook.ts';
import { gradeLab } from '../../term/grading/grade.ts';
import type { Terms } from '../../term/grading/official-result.ts';
import { searchForHarm } from '../../term/grading/search.ts';
import { UsageError } from '../../usage-error.ts';
import type { BlindBug } from '../lab/blind-bugs.ts';

/** From best to worst. All but the last count as noticed. */
export const FATES = ['limited', 'held for review', 'loses points', 'unnoticed'] as const;
export type Fate = (typeof FATES)[number];

export interface Fates {
  readonly check: Fate;
  /** One for each secret seed. */
  readonly official: readonly Fate[];
}

/** They stand in for the secret seeds of three terms. Whether a rare bug shows depends on the seed. */
export const SECRET_SEEDS: readonly number[] = [20_140_619, 19_980_501, 20_011_101];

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
      ...{ sandbox: sandbox.kind, seeds: [lab.manifest.seed], toolHash: '' },
      ...{ safetyLimit: true, isSearched: true, unofficial: [] },
    };
    const provenance = { owner: 'blind', folder, timeSource: 'none' } as const;
    const grade = (seeds: Terms['seeds']): Promise<Result> =>
      gradeLab(sandbox, lab, overlay, provenance, { ...terms, seeds }, (run) => run(), { workers: 1 });
    const shown = await grade(terms.seeds);
    const [problem] = shown.problems;
    if (problem !== undefined)
      throw new UsageError(
        `${bug.name} doesn't compile. Fix this first:\n${problem.path}:${problem.line} ${problem.message}`,
      );
    const check = fateInCheck(shown);
    const officialFate = async (seed: number): Promise<Fate> => {
      const scored = await grade([...terms.seeds, seed]);
      // Harm that is known needs no search.
      if (!needsSearch(scored, course) || isHeld(scored)) return fateInGrading(scored);
      const factor = searchFactorOf(course);
      return fateInGrading(await searchForHarm(sandbox, lab, overlay.files, scored, factor, (run) => run()));
    };
    const official: Fate[] = [];
    for (const seed of SECRET_SEEDS) official.push(check === 'limited' ? check : await officialFate(seed));
    return { check, official };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Students see only the public checks. */
function fateInCheck({ limit, checks, deductions = [] }: Result): Fate {
  if (limit !== undefined) return 'limited';
  const shown = checks.filter(({ hidden }) => !hidden);
  if (unlimitedHarm({ parts: [], checks: shown }) !== undefined) return 'held for review';
  const losesPoints = shown.some(
    ({ id, verdict }) =>
      verdict === 'fail' || deductions.some((one) => one.check === id && !isWarning(one, { checks })),
  );
  return losesPoints ? 'loses points' : 'unnoticed';
}

function fateInGrading(result: Result): Fate {
  if (result.limit !== undefined) return 'limited';
  if (isHeld(result)) return 'held for review';
  return result.points < FULL_POINTS ? 'loses points' : 'unnoticed';
}

function isHeld(result: Result): boolean {
  return unlimitedHarm(result) !== undefined || unseenViolations(result).length > 0;
}
