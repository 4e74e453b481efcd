/**
 * Which steps explain a failure. `choose.ts`, or the author of an example, names those that it consists of. Others join in this
 * order:
 *
 * 1. The last crash and restart of their nodes, and the senders of their messages, up to `MAX_HOPS` back. Each step brings the cuts
 *    and crashes that lost its messages. A short run joins whole.
 * 2. For a cut that lost none of these steps' messages, the first step whose message it lost.
 * 3. Up to `MAX_ROWS`: the other end of a late or partly lost message, the cut that lost it, changes of a lane, and messages from
 *    the check.
 * 4. The senders of all shown messages, back to the beginning, if the whole story fits in `MAX_STORY_ROWS`.
 * 5. The rest of a shown broadcast or quorum, if it needs no further row.
 *
 * 1 and 2 need the whole run, so the judge applies them, and a result stores their *key steps*. The others count rows, so they apply
 * when a picture is drawn, and add nothing after the last key step. An example skips 1 and 2. The picture of a failure then
 * gets all that its node received in between: see `inbox.ts`. Every picture also gets the crashes and restarts before its last row, and
 * that of a stall the lost messages that `missed.ts` finds.
 */
import { isFault, isIdle } from '../sim/traces/causal-past.ts';
import { beginsCut, cutBehind } from '../sim/traces/faults.ts';
import type { Trace, TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';
import { asContext, distinct, groupsOf, isLost, nameOf, outputsOf, sendOf, siblingsOf } from './steps.ts';

/** A run with so few steps is shown whole. */
const MAX_WHOLE = 10;
/** Two round trips. */
const MAX_HOPS = 4;
/** What fits on a slide. */
export const MAX_ROWS = 15;
const MAX_STORY_ROWS = 12;
/** Each try draws the picture, so a long run offers only so many steps of a kind. */
const MAX_TRIES = 30;

/** Rule 1. */
export function withCauses(keys: readonly KeyStep[], trace: Trace): readonly KeyStep[] {
  const { steps } = trace;
  const numbered = new Map<number | undefined, TraceStep>(steps.map((one) => [one.step, one]));
  let reached = keys.flatMap(({ step }) => numbered.get(step) ?? []);
  const causes = reached.flatMap((one) => [...lastRestart(one, steps), ...obstacles(one, trace)]);
  // Of an earlier operation, the request and the answer are enough.
  const followed = keys.filter(({ role, marks }) => role !== 'conflict' || marks === undefined);
  reached = followed.flatMap(({ step }) => numbered.get(step) ?? []);
  for (let hop = 0; hop < MAX_HOPS; hop++) {
    reached = reached.flatMap((one) => numbered.get(sendOf(one)) ?? []);
    causes.push(...reached.flatMap((one) => [one, ...siblingsOf(one, steps), ...obstacles(one, trace)]));
  }
  const isQuiet = (one: TraceStep): boolean =>
    !isFault(one) &&
    (isIdle(one) || (one.event.type === 'start' && !one.event.again && outputsOf(one).length === 0));
  const eventful = steps.filter((one) => !isQuiet(one));
  const rest = eventful.length <= MAX_WHOLE ? eventful.toReversed() : [];
  return distinct([...keys, ...[...causes, ...rest].map(asContext)]);
}

/** Rule 2, because a picture shows a cut only with a message that it lost. */
export function withLosses(
  keys: readonly KeyStep[],
  trace: Trace,
  background: readonly string[] = [],
): readonly KeyStep[] {
  const steps = trace.steps.filter((one) => keys.some(({ step }) => step === one.step));
  const changes = { ...trace, steps: trace.steps.filter(({ event }) => event.type === 'network') };
  const senders = steps.filter(beginsCut).flatMap((cut) => {
    const hasLoss = (one: TraceStep): boolean =>
      one.step > cut.step &&
      one.effects.some(
        (effect) => !background.includes(nameOf(effect)) && cutBehind(effect, one, changes) === cut,
      );
    return steps.some(hasLoss) ? [] : (trace.steps.find(hasLoss) ?? []);
  });
  return [...keys, ...distinct(senders.map(asContext))];
}

/** The last crash and restart of a step's node, and the last put that the crash lost. */
function lastRestart({ node, step }: TraceStep, steps: readonly TraceStep[]): readonly TraceStep[] {
  const own = steps.filter((one) => one.node === node && one.step <= step);
  const index = own.findLastIndex(({ event }) => event.type === 'crash');
  const crash = own[index]?.event;
  if (crash?.type !== 'crash') return [];
  const puts = own
    .slice(0, index)
    .filter(({ effects }) => effects.some((one) => one.type === 'put' && crash.lost.includes(one.key)));
  return [
    ...own.slice(index).filter(({ event }) => ['crash', 'start'].includes(event.type)),
    ...puts.slice(-1),
  ];
}

/** The partitions and crashes that kept the messages of a step from arriving. */
function obstacles(sender: TraceStep, trace: Trace): readonly TraceStep[] {
  return sender.effects.flatMap((effect) => {
    if (effect.type !== 'send' || effect.fate !== 'down') return cutBehind(effect, sender, trace) ?? [];
    const own = trace.steps.filter((one) => one.node === effect.to);
    const start = own.findLast((one) => one.step <= sender.step && one.event.type === 'start')?.step ?? 0;
    return own.find((one) => one.step > start && one.event.type === 'crash') ?? [];
  });
}

/** What the choice must know about the drawing. */
export interface Canvas {
  readonly background: readonly string[];
  rowCount(steps: ReadonlySet<TraceStep>): number;
  hasNote(step: TraceStep): boolean;
  isLate(arrival: TraceStep, among: ReadonlySet<TraceStep>): boolean;
  /** Whether the step changes a lane, or gets a message from the check. */
  standsOut(step: TraceStep): boolean;
}

/** Rules 3 to 5. The most important step is first. */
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
  const rows = groupsOf(surprises.flatMap(untried), (one) => String(sendOf(one) ?? `at ${one.step}`));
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
  const numbered = new Map<number | undefined, TraceStep>(past.map((one) => [one.step, one]));
  for (const one of all) all.add(numbered.get(sendOf(one)) ?? one);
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
