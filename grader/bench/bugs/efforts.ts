/** The handler calls of a search. If it gave up, the bug takes more than these. */
export interface Effort {
  readonly calls: number;
  readonly isFound: boolean;
}

/** The efforts for one bug. */
export interface Comparison {
  readonly random: Effort;
  readonly adversary: Effort;
}

/** The upper median. It is only a lower bound if a search gave up at or below it. */
export function median(efforts: readonly Effort[]): Effort {
  const lower = efforts
    .toSorted((a, b) => a.calls - b.calls || Number(b.isFound) - Number(a.isFound))
    .slice(0, (efforts.length >> 1) + 1);
  return { calls: lower.at(-1)?.calls ?? 0, isFound: lower.every(({ isFound }) => isFound) };
}

/** The totals of the quarter that is hardest for random schedules. Ties go against the adversary. */
export function hardestQuarter(bugs: readonly Comparison[]): Comparison & { readonly count: number } {
  const hardest = bugs
    .toSorted((a, b) => b.random.calls - a.random.calls || b.adversary.calls - a.adversary.calls)
    .slice(0, Math.ceil(bugs.length / 4));
  const total = (side: keyof Comparison): Effort => ({
    calls: hardest.reduce((sum, bug) => sum + bug[side].calls, 0),
    isFound: hardest.every((bug) => bug[side].isFound),
  });
  return { count: hardest.length, random: total('random'), adversary: total('adversary') };
}

export function formatEffort({ calls, isFound }: Effort): string {
  return `${isFound ? '' : '> '}${calls.toLocaleString('en-US')}`;
}

/** The adversary's calls as a share of those of random schedules, or the bound that is known. */
export function formatRatio({ random, adversary }: Comparison): string {
  if (random.calls === 0 || (!random.isFound && !adversary.isFound)) return 'unknown';
  const bound = random.isFound ? (adversary.isFound ? '' : '> ') : '< ';
  return `${bound}${Number((adversary.calls / random.calls).toPrecision(2))}`;
}
