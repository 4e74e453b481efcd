/** What a decision was made for. It is part of the row's id, because git can't merge copies of a file with different columns. */
import type { Adjustment, AdjustmentKind } from '../../../course/policy/adjustments.ts';
import { sha256 } from '../../../files/hash.ts';
import type { Graded } from '../results/results.ts';
import { isAttempt } from '../tables/adjustment-rows.ts';

/** Rows that are typed, or from releases before 4, have no basis. */
interface Basis {
  /** How many decisions on the same matter its author knew, itself included. */
  readonly turn: number;
  /** For points: the result that counted, as `resultName` gives it. */
  readonly result: string | undefined;
}

/** Kinds whose rows add up. Repeating one of the others changes nothing. */
const CUMULATIVE: readonly AdjustmentKind[] = [
  'points',
  'late-registration',
  'resit',
  'carried-over',
  'approved',
  'not-approved',
  'oral-passed',
  'oral-not-passed',
];

export function isSameMatter(a: Pick<Adjustment, 'login' | 'lab' | 'kind'>, b: Adjustment): boolean {
  return (
    a.login === b.login &&
    a.lab === b.lab &&
    (a.kind === b.kind ||
      [a, b].every(({ kind }) => isAttempt(kind)) ||
      [a, b].every(({ kind }) => /^oral-.*passed$/.test(kind)))
  );
}

/** The points, and a checksum of the code and of what each check earned. Grading again with the same outcome keeps it. */
export function resultName({ result, grading: { hashes } }: Graded): string {
  const earned = result.checks.map(({ id, earned }) => `${id} ${earned}`).sort();
  return `${result.points}x${sha256(JSON.stringify([hashes.syntax ?? hashes.files, earned])).slice(0, 6)}`;
}

/** Points that stand in for a released result must come up again if work counts again. */
export const NO_RESULT = '0x000000';

/** The part of a new id, such as `-n2-for59x3fa9c1`. */
export function formatBasis(
  row: Pick<Adjustment, 'login' | 'lab' | 'kind'>,
  earlier: readonly Adjustment[],
  result: string | undefined,
): string {
  if (!CUMULATIVE.includes(row.kind)) return '';
  const turn = earlier.filter((other) => isSameMatter(row, other)).length + 1;
  return `-n${turn}${result ? `-for${result}` : ''}`;
}

export function basisOf({ id }: Adjustment): Basis | undefined {
  const [, turn, result] = /-n(\d+)(?:-for(\d+x[0-9a-f]{6}))?-[0-9a-f]{8}$/.exec(id) ?? [];
  return turn === undefined ? undefined : { turn: Number(turn), result };
}
