import { groupsOf, type JsonValue, sendOf, type TraceStep } from 'harness/trace';
import { type Lanes, lanesOf } from './lanes.ts';
import { madeUpIn } from './made-up.ts';
import type { Key, Run, Send } from './run.ts';

/** How much the rows say. `brief`: what matters. `whole`: every message, once. `question`: each step lists all that it sent. */
type Detail = 'brief' | 'whole' | 'question';

/** A message of one step, with all its copies. */
export interface Sent {
  readonly step: TraceStep;
  readonly text: string;
  readonly copies: readonly [Send, ...Send[]];
  readonly arrivals: readonly TraceStep[];
}

/** A run, with indexes for the questions that its picture asks. */
export interface Facts extends Run {
  readonly detail: Detail;
  readonly lanes: Lanes;
  readonly numbered: (step: number | undefined) => TraceStep | undefined;
  readonly keyOf: (step: TraceStep) => Key | undefined;
  readonly sentBy: (step: TraceStep) => readonly Sent[];
  readonly crashes: readonly TraceStep[];
  /** The deliveries that the check sent in the name of a node. */
  readonly madeUp: ReadonlySet<TraceStep>;
}

export function factsOf(run: Run, detail: Detail): Facts {
  const { steps } = run.trace;
  const byNumber = new Map(steps.map((one) => [one.step, one]));
  const keys = new Map(run.keys.toReversed().map((key) => [key.step, key]));
  const bySend = new Map(groupsOf(steps, (one) => `${sendOf(one)}`).map((same) => [sendOf(same[0]), same]));
  const format = cached<JsonValue, string>(run.format);
  const sentBy = (step: TraceStep): readonly Sent[] =>
    groupsOf(
      step.effects.filter((one) => one.type === 'send'),
      ({ message }) => format(message),
    ).map((copies) => {
      const text = format(copies[0].message);
      const arrivals = bySend
        .get(step.step)
        ?.filter(({ event }) => 'message' in event && format(event.message) === text);
      return { step, text, copies, arrivals: arrivals ?? [] };
    });
  return {
    ...run,
    format,
    detail,
    lanes: lanesOf(run),
    numbered: (step) => byNumber.get(step ?? -1),
    keyOf: ({ step }) => keys.get(step),
    sentBy: cached(sentBy),
    crashes: steps.filter(({ event }) => event.type === 'crash'),
    madeUp: madeUpIn(run.trace),
  };
}

/** The message that a step received, if the trace has the step that sent it. */
export function receivedBy(step: TraceStep, { numbered, sentBy }: Facts): Sent | undefined {
  const sender = numbered(sendOf(step));
  return sender && sentBy(sender).find(({ arrivals }) => arrivals.includes(step));
}

/** Whether a delay matters: on its way, the message was overtaken, something happened to its receiver, or its sender crashed. */
export function isLate(arrival: TraceStep, shown: ReadonlySet<TraceStep>, facts: Facts): boolean {
  const sent = receivedBy(arrival, facts);
  if (sent === undefined) return false;
  const isAfterSend = (one: TraceStep | undefined): boolean =>
    one !== undefined && (facts.trace.untimed ? one.step > sent.step.step : one.time > sent.step.time);
  for (let number = sent.step.step + 1; number < arrival.step; number++) {
    const other = facts.numbered(number);
    if (other === undefined || !shown.has(other)) continue;
    if (other.event.type === 'crash' && other.node === sent.step.node) return true;
    if (other.node !== arrival.node) continue;
    const rival = receivedBy(other, facts);
    if (rival?.text !== sent.text && isAfterSend('message' in other.event ? rival?.step : other)) return true;
  }
  return false;
}

function cached<K, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => {
    const value = known.get(key) ?? compute(key);
    known.set(key, value);
    return value;
  };
}
