/** Which steps a short picture shows besides the key steps. */
import type { TraceStep } from 'harness/trace';
import { isBackground, lostBy } from './effects.ts';
import { type Facts, isLate, isMadeUp, receivedBy } from './facts.ts';
import { groupsOf } from './groups.ts';
import { isLost, sendOf } from './run.ts';

/** What fits on a slide. */
export const MAX_ROWS = 15;
/** A run is shown from its beginning if that takes no more. */
const MAX_ROWS_WITH_CAUSES = 12;

/** The most important first. */
export function selectSteps(facts: Facts): ReadonlySet<TraceStep> {
  const { trace, numbered, sentBy, keyOf, lanes } = facts;
  const keys = facts.keys.flatMap(({ step }) => numbered(step) ?? []);
  const end = Math.max(...keys.map(({ step }) => step));
  const past = trace.steps.filter(({ step }) => step <= end).reverse();
  let shown = new Set(keys);
  const rowCount = (steps: ReadonlySet<TraceStep>): number => {
    const groups = groupsOf(steps, facts);
    return groups.length + groups.flatMap((group) => lostBy(group, facts)).length;
  };
  const add = (steps: Iterable<TraceStep>, maxRows: number): void => {
    const more = new Set([...shown, ...steps]);
    const count = rowCount(more);
    if (count <= maxRows || count <= rowCount(shown)) shown = more;
  };
  const addEach = (steps: readonly TraceStep[], maxRows = MAX_ROWS): void => {
    const others = [...new Set(steps)].filter((one) => !shown.has(one) && one.step <= end);
    for (const step of others.slice(0, 2 * MAX_ROWS)) add([step], maxRows);
  };
  const late = (steps: readonly TraceStep[]): readonly TraceStep[] =>
    steps.filter((one) => isLate(one, shown, facts));

  addEach(late(keys).flatMap((one) => numbered(sendOf(one)) ?? []));
  addEach(keys.flatMap((key) => partitionAt(key, past) ?? []));
  const noted = keys.filter((one) => keyOf(one)?.note).flatMap(sentBy);
  addEach(late(noted.flatMap(({ arrivals }) => arrivals)).filter(({ event }) => !isBackground(event, facts)));
  addEach(past.filter((one) => lanes.changing.has(one) || isMadeUp(one, facts)));
  addEach(past.filter(({ event }) => event.type === 'crash' || (event.type === 'start' && event.again)));
  add(withSenders(shown, facts), MAX_ROWS_WITH_CAUSES);
  // Crosses show a partial loss better than words.
  for (const { step, copies, arrivals } of keys.flatMap(sentBy)) {
    if (step.event.type === 'deliver' || arrivals.some((one) => shown.has(one))) continue;
    const arrived = arrivals.filter((one) => one.step <= end);
    if (copies.some(isLost) && !isBackground(copies[0], facts)) add(arrived, MAX_ROWS);
  }
  // These only complete rows.
  addEach(
    [...shown].flatMap((one) => companionsOf(one, past, facts)),
    0,
  );
  return shown;
}

/** The change of the network that cut off a message of the step. */
function partitionAt({ step, effects }: TraceStep, latestFirst: readonly TraceStep[]): TraceStep | undefined {
  if (!effects.some((one) => one.type === 'send' && one.fate === 'cut')) return undefined;
  const cuts = ['partition', 'cut', 'isolate', 'bridge', 'ring'];
  return latestFirst.find(
    ({ step: number, event }) =>
      number < step && event.type === 'network' && !event.isOver && cuts.includes(event.change.type),
  );
}

function withSenders(steps: Iterable<TraceStep>, { numbered }: Facts): ReadonlySet<TraceStep> {
  const all = new Set(steps);
  for (const step of all) all.add(numbered(sendOf(step)) ?? step);
  return all;
}

/** The other receivers of a step's message, and the equal messages that its node got right before it. */
function companionsOf(
  step: TraceStep,
  latestFirst: readonly TraceStep[],
  facts: Facts,
): readonly TraceStep[] {
  const message = receivedBy(step, facts);
  if (message === undefined) return [];
  const quorum = latestFirst
    .filter((one) => one.node === step.node && one.step < step.step)
    .slice(0, facts.trace.nodes.length)
    .filter((one) => receivedBy(one, facts)?.text === message.text);
  // A note about a receiver must not seem to be about the sender.
  const hasNote = message.arrivals.some((one) => facts.keyOf(one)?.note);
  return [...quorum, ...message.arrivals.filter(({ node }) => !hasNote || node !== message.step.node)];
}
