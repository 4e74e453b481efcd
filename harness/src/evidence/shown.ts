/**
 * Which steps a picture shows. It has all key steps, which come from `choose.ts` or from the author of an example, and ends with the
 * last of them. Other steps join in this order, as long as they fit:
 *
 * 1. Surprises, up to `MAX_ROWS`: the other end of a key step's late or partly lost message, then the cut that lost it,
 *    then changes of a lane and messages from the check.
 * 2. The senders of all shown messages, back to the beginning, if the whole story fits in `MAX_STORY_ROWS`.
 * 3. The rest of a shown broadcast or quorum, if it needs no further row.
 */
import { cutBehind } from '../sim/traces/faults.ts';
import type { Trace, TraceStep } from '../sim/traces/trace.ts';
import { groupBy, isLost, nameOf, sendOf } from './steps.ts';

/** What fits on a slide. */
export const MAX_ROWS = 15;
const MAX_STORY_ROWS = 12;
/** Each try draws the picture, so a long run offers only so many steps of a kind. */
const MAX_TRIES = 30;

/** What the choice must know about the drawing. */
export interface Canvas {
  readonly background: readonly string[];
  rowCount(steps: ReadonlySet<TraceStep>): number;
  hasNote(step: TraceStep): boolean;
  isLate(arrival: TraceStep, among: ReadonlySet<TraceStep>): boolean;
  /** Whether the step changes a lane, or gets a message from the check. */
  standsOut(step: TraceStep): boolean;
}

/** The most important first. */
export function stepsToShow(
  keys: readonly TraceStep[],
  trace: Trace,
  canvas: Canvas,
): ReadonlySet<TraceStep> {
  const end = Math.max(...keys.map(({ step }) => step));
  const past = trace.steps.filter(({ step }) => step <= end).reverse();
  let shown = new Set(keys);
  let rowCount = canvas.rowCount(shown);
  const offer = (others: Iterable<TraceStep>, maxRows: number): void => {
    const more = new Set([...shown, ...others]);
    const count = canvas.rowCount(more);
    if (count <= Math.max(maxRows, rowCount)) [shown, rowCount] = [more, count];
  };
  const untried = (some: readonly TraceStep[]): readonly TraceStep[] =>
    [...new Set(some)].filter((one) => !shown.has(one)).slice(0, MAX_TRIES);

  const cuts = keys.flatMap((key) => key.effects.flatMap((one) => cutBehind(one, key, trace) ?? []));
  const surprises = [otherEnds(keys, past, canvas), cuts, past.filter(canvas.standsOut)];
  // The receivers of one broadcast share a row, so they join together.
  const rows = groupBy(surprises.flatMap(untried), (one) => String(sendOf(one) ?? `at ${one.step}`));
  for (const row of rows) offer(row, MAX_ROWS);
  offer(withSenders(shown, past), MAX_STORY_ROWS);
  for (const step of untried([...shown].flatMap((one) => companionsOf(one, past, canvas))))
    offer([step], rowCount);
  return shown;
}

/** The senders of the key steps' late messages, and the receivers of their partly lost ones. A note can also be about a late one. */
function otherEnds(
  keys: readonly TraceStep[],
  past: readonly TraceStep[],
  canvas: Canvas,
): readonly TraceStep[] {
  const among = new Set(keys);
  return keys.flatMap((key) => {
    const sender = past.filter(({ step }) => step === sendOf(key) && canvas.isLate(key, among));
    const receivers = past.filter(
      (one) => sendOf(one) === key.step && !canvas.background.includes(nameOf(one.event)),
    );
    // A lost answer is routine.
    const hasLoss = key.event.type !== 'deliver' && key.effects.some(isLost);
    const isFollowed = receivers.some((one) => among.has(one));
    return [
      ...sender,
      ...receivers.filter(
        (one) => (hasLoss && !isFollowed) || (canvas.hasNote(key) && canvas.isLate(one, among)),
      ),
    ];
  });
}

function withSenders(steps: Iterable<TraceStep>, past: readonly TraceStep[]): ReadonlySet<TraceStep> {
  const all = new Set(steps);
  for (const one of all) all.add(past.find(({ step }) => step === sendOf(one)) ?? one);
  return all;
}

/** The messages of the same type that a node got right before this one, and the other receivers of this one. */
function companionsOf(one: TraceStep, past: readonly TraceStep[], { hasNote }: Canvas): readonly TraceStep[] {
  if (sendOf(one) === undefined) return [];
  const quorum = past
    .filter(({ node, step }) => node === one.node && step < one.step)
    .slice(0, one.clock.length);
  const broadcast = past.filter((other) => sendOf(other) === sendOf(one)).reverse();
  // A note about a receiver must not seem to be about the sender.
  const sender = broadcast.some(hasNote) && 'from' in one.event ? one.event.from : undefined;
  return [...quorum, ...broadcast.filter(({ node }) => node !== sender)].filter(
    ({ event }) => nameOf(event) === nameOf(one.event),
  );
}
