import type { Result } from '../../judging/result/schema.ts';

/** Why a result may say more about the grader's machine than about the submission. The worst comes first. */
const DEFECTS: readonly ((result: Result) => string | undefined)[] = [
  ({ problems }) => problems.find(({ kind }) => kind === 'submission')?.message,
  ({ unofficial: [reason] }) => reason && `the new one is unofficial: ${reason}`,
  ({ provisional }) => (provisional ? 'the new one is not final' : undefined),
];

/** Why `next` must not replace `current`, which has the same path. Undefined if it may. */
export function reasonToKeep(current: Result, next: Result): string | undefined {
  const { commit, submittedAt } = next.grading ?? {};
  // With another time, a plain folder is another submission.
  if (commit === undefined && submittedAt !== current.grading?.submittedAt) return undefined;
  for (const defectOf of DEFECTS) {
    const [old, found] = [defectOf(current), defectOf(next)];
    if ((old === undefined) !== (found === undefined)) return found;
  }
  const lost = commit === undefined ? lostFile(current, next) : undefined;
  return lost && `${lost} is gone from the folder; restore it, or enter the time of the new submission`;
}

/** A file that disappeared while all others stayed the same, as in an incomplete copy. */
function lostFile({ submission: before }: Result, { submission: after }: Result): string | undefined {
  const hashes = new Map(before.files.map(({ path, sha256 }) => [path, sha256]));
  if (after.files.some(({ path, sha256 }) => hashes.get(path) !== sha256)) return undefined;
  return [...hashes.keys()].find((path) => !after.files.some((one) => one.path === path));
}

export function formatKept(reason: string): string {
  return `the earlier score stays: ${reason}`;
}
