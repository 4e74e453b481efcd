import type { Result } from './schema.ts';

/** Returns whether a result is final. If not, staff must review it. */
export function isFinal({ provisional, problems }: Result): boolean {
  return !provisional && problems.every(({ kind }) => kind !== 'submission');
}

/** Returns whether any check ran. Otherwise the submission can't be read, or the files of all checks have errors. */
export function wasJudged({ checks, problems }: Pick<Result, 'checks' | 'problems'>): boolean {
  if (problems.length === 0) return true;
  return checks.some(({ verdict, failure }) => verdict !== 'not-run' && failure?.kind !== 'blocked');
}
