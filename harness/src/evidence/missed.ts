/** Finds the lost messages behind a stall: those that a node never got afterwards. */
import { withoutPrints } from '../node/effect.ts';
import type { TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';
import { asContext, groupsOf, isLost, nameOf, siblingsOf } from './steps.ts';

interface Loss {
  readonly sender: TraceStep;
  /** Its index, without counting prints. */
  readonly effect: number;
  readonly type: string;
  /** The node got no message of this type afterwards. */
  readonly isForGood: boolean;
}

/**
 * Marks a step that sent a missed message, and makes it a key step. A node that was cut off has missed many types, so the type that
 * began last stands for all.
 */
export function withMissed(
  keys: readonly KeyStep[],
  steps: readonly TraceStep[],
  background: readonly string[] = [],
): readonly KeyStep[] {
  const losses = lossesOf(steps).filter(({ type }) => !background.includes(type));
  const forGood = losses.filter(({ isForGood }) => isForGood);
  const ofType = groupsOf(forGood.length > 0 ? forGood : losses, ({ type }) => type).at(-1);
  if (ofType === undefined) return keys;
  const isKey = ({ step }: TraceStep): boolean => keys.some((key) => key.step === step);
  const { sender, effect } = ofType.find((one) => isKey(one.sender)) ?? ofType[0];
  const added = [sender, ...siblingsOf(sender, steps)].filter((one) => !isKey(one)).map(asContext);
  const marked = (key: KeyStep): KeyStep => (key.step === sender.step ? { ...key, missed: effect } : key);
  // A report may drop the last keys, so the marked one moves up.
  const all = [...keys, ...added].map(marked);
  const isFirst = ({ role, missed }: KeyStep, i: number): boolean =>
    i === 0 || role !== 'context' || missed !== undefined;
  return [...all.filter(isFirst), ...all.filter((key, i) => !isFirst(key, i))];
}

/** The lost messages of which no copy ever arrived, in their order. A node that is down in the end misses nothing. */
function lossesOf(steps: readonly TraceStep[]): readonly Loss[] {
  const up = new Set<number | undefined>();
  const arrived = new Set<string>();
  const lastArrivals = new Map<string, number>();
  const lastOfType = new Map<string, number>();
  for (const { step, node, event } of steps) {
    if (event.type === 'crash') up.delete(node);
    else up.add(node);
    if (event.type !== 'deliver') continue;
    arrived.add(JSON.stringify([event.from, node, event.message]));
    lastArrivals.set(`${node} ${nameOf(event)}`, step);
    lastOfType.set(nameOf(event), step);
  }
  return steps.flatMap((sender) =>
    withoutPrints(sender.effects).flatMap((one, effect) => {
      if (one.type !== 'send' || !isLost(one) || !up.has(one.to)) return [];
      if (arrived.has(JSON.stringify([sender.node, one.to, one.message]))) return [];
      const type = nameOf(one);
      // A timer's message that still goes around later is routine.
      if (sender.event.type === 'timer' && (lastOfType.get(type) ?? 0) > sender.step) return [];
      return { sender, effect, type, isForGood: (lastArrivals.get(`${one.to} ${type}`) ?? 0) <= sender.step };
    }),
  );
}
