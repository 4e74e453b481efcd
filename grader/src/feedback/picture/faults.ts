/**
 * The faults that a picture must have to be a run that can happen: each crash and restart before its last row, and the lost messages
 * behind a stall. A restart that gets no row is counted in a gap.
 */
import { groupsOf, isCrashOrRestart, isLost, nameOf, type TraceStep } from 'harness/trace';
import type { Facts, Sent } from './facts.ts';
import type { Group } from './groups.ts';

/** Without room for all, a node with a marked step still gets rows for so many of its last crashes. */
const MAX_DRAWN_CRASHES = 3;

/** A crash, and the restart after it, if any. */
type Downtime = readonly [TraceStep, ...TraceStep[]];

/** The faults up to the last of the `shown` steps: `all`, and those that are `needed` even if room is short. */
export function faultsBefore(
  shown: readonly TraceStep[],
  { trace, keyOf }: Facts,
): Record<'all' | 'needed', readonly TraceStep[]> {
  const end = Math.max(...shown.map(({ step }) => step));
  const past = trace.steps.filter(({ step }) => step <= end);
  const marked = shown.filter((one) => keyOf(one)?.note).map(({ node }) => node);
  const needed = groupsOf(past.filter(isCrashOrRestart), ({ node }) => `${node}`).flatMap((own) =>
    downtimesOf(own).filter(
      (downtime, i, all) =>
        downtime.length === 1 ||
        downtime.some((one) => shown.includes(one)) ||
        (marked.includes(own[0].node) && i >= all.length - MAX_DRAWN_CRASHES),
    ),
  );
  // Only the model checker loses a message in a step of its own, and its shortest path has no needless one.
  const losses = past.filter(({ event }) => event.type === 'lose');
  return { all: [...past.filter(isCrashOrRestart), ...losses], needed: [...needed.flat(), ...losses] };
}

function downtimesOf(own: readonly TraceStep[]): readonly Downtime[] {
  let crashCount = 0;
  return groupsOf(own, ({ event }) => `${event.type === 'crash' ? ++crashCount : crashCount}`);
}

/** The messages of these steps that a stalled node missed, with those of the same type that the other steps lost. */
export function missedIn(group: Group, { keyOf, sentBy }: Facts): readonly Sent[] {
  const types = group
    .flatMap((step) => step.effects.filter(({ type }) => type !== 'log')[keyOf(step)?.missed ?? -1] ?? [])
    .map(nameOf);
  if (types.length === 0) return [];
  return group
    .flatMap((step) => sentBy(step))
    .filter(({ copies }) => copies.some((one) => isLost(one) && types.includes(nameOf(one))));
}
