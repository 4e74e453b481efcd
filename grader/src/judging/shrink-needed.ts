/** Shrinking takes most of the time of a failing lab, so a plain `--check` puts it off and then shrinks only what it needs. */
import type { Outcome } from 'harness/runtime';
import type { Judged } from './judges.ts';
import { isUnsafe } from './points/limit.ts';
import { nextFailure } from './points/next-failure.ts';
import type { Score } from './points/score.ts';
import type { ReportedOutcome } from './result/judging-records.ts';

type Scoring = (outcomes: readonly ReportedOutcome[]) => Score;

const MAX_AT_ONCE = 2;

/** Shrinks the failure that the report explains, and those whose shrunk runs could change the points. */
export async function shrinkNeeded(
  judged: Judged,
  report: (outcome: Outcome) => ReportedOutcome,
  score: Scoring,
): Promise<{ readonly judged: Judged; readonly scored: Score }> {
  const outcomes = [...judged.outcomes];
  const reported = outcomes.map(report);
  const tried = new Set<string>();
  const shrink = async (id: string): Promise<void> => {
    tried.add(id);
    const index = outcomes.findLastIndex((one) => one.id === id);
    const shrunk = await judged.rerun?.(id);
    // A busy machine must not cost a verdict that is already known.
    if (shrunk === undefined || shrunk.verdict !== outcomes[index]?.verdict) return;
    outcomes[index] = shrunk;
    reported[index] = report(shrunk);
  };
  for (;;) {
    const scored = score(reported);
    const next = nextFailure(scored);
    const shown = next?.failure.run?.isUnshrunk ? [next.check.id] : [];
    const ids = [...new Set([...shown, ...undecided(reported, score)])].filter((id) => !tried.has(id));
    if (ids.length === 0) return { judged: { ...judged, outcomes }, scored };
    await Promise.all(ids.slice(0, MAX_AT_ONCE).map(shrink));
  }
}

/**
 * Shrinking an unsafe run can change its first wrong step, and a requirement that did harm gets no deduction. Returns the unsafe
 * checks that aren't shrunk yet, as long as any deduction is possible. Those that will probably rule it out come first.
 */
function undecided(outcomes: readonly ReportedOutcome[], score: Scoring): readonly string[] {
  const open = outcomes.filter((one) => isUnsafe(one) && one.failure?.run?.isUnshrunk);
  if (open.length === 0) return [];
  const noneHarmful = outcomes.map((one) =>
    one.failure && open.includes(one) ? { ...one, failure: { ...one.failure, requirement: undefined } } : one,
  );
  // A failure that turns out to be harmful no longer pays for the wrong steps of all requirements of its check.
  const allHarmful = noneHarmful.map(
    (one): ReportedOutcome => (one.failure ? { ...one, failure: { ...one.failure, kind: 'thrown' } } : one),
  );
  const possible = [noneHarmful, allHarmful].flatMap((assumed) => score(assumed).deductions ?? []);
  if (possible.length === 0) return [];
  const isRelated = ({ failure }: ReportedOutcome): boolean =>
    possible.some(({ requirement }) => requirement === failure?.requirement);
  return open
    .sort((a, b) => Number(isRelated(b)) - Number(isRelated(a)) || (a.steps ?? 0) - (b.steps ?? 0))
    .map(({ id }) => id);
}
