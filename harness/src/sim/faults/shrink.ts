import type { Loss } from '../network/network.ts';
import type { Trace } from '../traces/trace.ts';
import type { Schedule } from './schedule.ts';

/** The delivery of a message, which can be lost instead. */
interface Delivery {
  readonly step: number;
  readonly loss: Loss;
}

/**
 * The last `count` deliveries before a step, the latest first. The messages were sent before `until` (ms): afterwards, a stable network
 * delivers everything. Messages of a node to itself stay, because only an adversary or a check can lose them.
 */
export function lastDeliveries(
  { nodes, steps }: Trace,
  beforeStep: number,
  until: number,
  count: number,
): readonly Delivery[] {
  const found: Delivery[] = [];
  for (const { step, node, event } of steps.toReversed()) {
    if (found.length === count) break;
    if (step >= beforeStep || event.type !== 'deliver' || event.send === undefined || node === undefined)
      continue;
    if (event.from === node) continue;
    const sender = steps.find((other) => other.step === event.send && other.time < until);
    const message = JSON.stringify(event.message);
    const effect = sender?.effects.find(
      (sent) => sent.type === 'send' && sent.to === node && JSON.stringify(sent.message) === message,
    );
    if (effect?.type !== 'send') continue;
    const loss = { from: nodes.indexOf(event.from), to: nodes.indexOf(node), count: effect.count };
    found.push({ step, loss });
  }
  return found;
}

export function isSchedule(value: unknown): value is Schedule {
  return typeof value === 'object' && value !== null && Reflect.get(value, 'kind') === 'schedule';
}

export function hasAdversary(values: readonly unknown[]): boolean {
  return values.find(isSchedule)?.adversary !== undefined;
}

/** The values of a run, with changes to its schedule. */
export function withSchedule(
  values: readonly unknown[],
  change: (schedule: Schedule) => Partial<Schedule>,
): readonly unknown[] {
  const schedule = values.find(isSchedule);
  return values.map((value) =>
    schedule !== undefined && value === schedule ? { ...schedule, ...change(schedule) } : value,
  );
}
