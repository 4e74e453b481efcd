/** The steps that led to some key steps, as far as the messages and faults tell. */
import { isFault, isIdle } from '../sim/traces/causal-past.ts';
import { beginsCut, cutBehind } from '../sim/traces/faults.ts';
import type { Trace, TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';
import { asContext, distinct, nameOf, outputsOf, siblingsOf } from './steps.ts';

/** A run with so few steps is shown whole. */
const MAX_WHOLE = 10;
/** Two round trips. */
const MAX_HOPS = 4;

/** The key steps, and then the steps that sent their messages, the nearest first. Each comes with the faults that it met. */
export function withCauses(keys: readonly KeyStep[], steps: readonly TraceStep[]): readonly KeyStep[] {
  const numbered = new Map<number | undefined, TraceStep>(steps.map((one) => [one.step, one]));
  let reached = keys.flatMap(({ step }) => numbered.get(step) ?? []);
  const causes = reached.flatMap((one) => [...lastRestart(one, steps), ...obstacles(one, steps)]);
  for (let hop = 0; hop < MAX_HOPS; hop++) {
    reached = reached.flatMap(({ event }) => ('send' in event && numbered.get(event.send)) || []);
    causes.push(...reached.flatMap((one) => [one, ...siblingsOf(one, steps), ...obstacles(one, steps)]));
  }
  const isQuiet = (one: TraceStep): boolean =>
    !isFault(one) &&
    (isIdle(one) || (one.event.type === 'start' && !one.event.again && outputsOf(one).length === 0));
  const eventful = steps.filter((one) => !isQuiet(one));
  const rest = eventful.length <= MAX_WHOLE ? eventful.toReversed() : [];
  return distinct([...keys, ...[...causes, ...rest].map(asContext)]);
}

/** A picture shows a cut only with a message that it lost. So a cut that lost none of the key steps' messages brings its first one. */
export function withLosses(
  keys: readonly KeyStep[],
  trace: Trace,
  background: readonly string[] = [],
): readonly KeyStep[] {
  const steps = trace.steps.filter((one) => keys.some(({ step }) => step === one.step));
  const senders = steps.filter(beginsCut).flatMap((cut) => {
    const hasLoss = (one: TraceStep): boolean =>
      one.step > cut.step &&
      one.effects.some(
        (effect) => !background.includes(nameOf(effect)) && cutBehind(effect, one, trace) === cut,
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
function obstacles({ node, step, effects }: TraceStep, steps: readonly TraceStep[]): readonly TraceStep[] {
  return effects.flatMap((effect) => {
    if (effect.type !== 'send') return [];
    if (effect.fate === 'cut')
      return steps.findLast((one) => one.step < step && mayCut(one, node, effect.to)) ?? [];
    if (effect.fate !== 'down') return [];
    const own = steps.filter((one) => one.node === effect.to);
    const start = own.findLast((one) => one.step <= step && one.event.type === 'start')?.step ?? 0;
    return own.find((one) => one.step > start && one.event.type === 'crash') ?? [];
  });
}

/** Only a candidate: a picture asks `cutBehind`. Shrinking counts these steps, so a stricter test would change its results. */
function mayCut({ event }: TraceStep, from: number | undefined, to: number): boolean {
  if (event.type !== 'network' || event.isOver) return false;
  const { change } = event;
  if (change.type === 'cut') return change.from === from && change.to === to;
  if (change.type === 'isolate') return change.node === from || change.node === to;
  return ['partition', 'bridge', 'ring'].includes(change.type);
}
