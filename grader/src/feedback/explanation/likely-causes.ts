import type { CheckFailure, ResultProblem } from '../../judging/result/schema.ts';
import { byRank } from '../../judging/result/warning-rank.ts';

/** The warnings that add something to a failure, its likeliest cause first: by rank, and then by nearness. */
export function likelyCauses(
  warnings: readonly ResultProblem[],
  failure: CheckFailure | undefined,
): readonly ResultProblem[] {
  return warnings
    .filter((warning) => !isRepeatedBy(failure, warning))
    .toSorted((a, b) => byRank(a, b) || nearness(b, failure) - nearness(a, failure));
}

/** A line that uses something unavailable throws its own advice when it runs. */
function isRepeatedBy(failure: CheckFailure | undefined, warning: ResultProblem): boolean {
  const { path, line } = failure?.place ?? {};
  return (
    failure?.kind === 'thrown' &&
    warning.kind === 'structure' &&
    warning.path === path &&
    warning.line === line
  );
}

/** 2 for a warning on a line that the failure shows, 1 for one in the same file. */
function nearness({ path, line }: ResultProblem, failure: CheckFailure | undefined): number {
  const shown = [failure?.place ?? [], (failure?.chain ?? []).flatMap(({ lines }) => lines)].flat();
  const inFile = shown.filter((place) => place.path === path);
  return Number(inFile.length > 0) + Number(inFile.some((place) => place.line === line));
}
