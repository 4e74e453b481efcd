/** How likely a warning is the cause of a failure. Lower ranks are shown first. */
export const RANKS = { typo: 0, other: 1, onlyTypes: 2 } as const;

/** The compiler's numbers for a name that isn't declared, or only as a type. */
export const UNKNOWN_NAME: readonly number[] = [1361, 2304, 2552, 2662, 2663, 2693, 18004];
export const UNKNOWN_FIELD: readonly number[] = [2339, 2550, 2551, 2561, 2576, 4117];
const ARGUMENT_COUNT: readonly number[] = [2554, 2555, 2575];
const TYPOS: readonly number[] = [...UNKNOWN_NAME, ...UNKNOWN_FIELD, ...ARGUMENT_COUNT];
const IMPLICIT_ANY: readonly number[] = [7005, 7006, 7008, 7019, 7022, 7023, 7031, 7034];

interface Ranked {
  readonly code?: number | undefined;
  readonly rank?: number | undefined;
}

/** The rank that reading the code gave a warning, or else that of the compiler's number. */
export function rankOf({ rank, code = 0 }: Ranked): number {
  if (rank !== undefined) return rank;
  if (TYPOS.includes(code)) return RANKS.typo;
  return IMPLICIT_ANY.includes(code) ? RANKS.onlyTypes : RANKS.other;
}

export function byRank(a: Ranked, b: Ranked): number {
  return rankOf(a) - rankOf(b);
}
