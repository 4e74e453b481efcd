import { fc } from 'harness/author';

/** An event that a process tries: a local event, sending a message, or receiving one. */
interface Step {
  readonly process: number;
  readonly type: 'local' | 'send' | 'receive';
  /** Selects one of the messages in transit. */
  readonly message: number;
}

/** Processes that exchange messages. The steps are in the order of real time. */
export interface Execution {
  readonly processes: number;
  readonly steps: readonly Step[];
}

export interface ExecutionEvent {
  /** Such as `b2` for the second event of process 1. */
  readonly name: string;
  readonly process: number;
  readonly type: Step['type'];
  /** For a received message: the index of the event that sent it. */
  readonly sentAt?: number;
}

export const executions: fc.Arbitrary<Execution> = fc.record({
  processes: fc.integer({ min: 1, max: 4 }),
  steps: fc.array(
    fc.record({
      process: fc.nat(3),
      type: fc.constantFrom<Step['type']>('local', 'send', 'receive'),
      message: fc.nat(5),
    }),
    { maxLength: 12, size: 'max' },
  ),
});

/** Returns the events of an execution. Without a message in transit, a process can't receive one, so the event is local. */
export function eventsOf({ processes, steps }: Execution): readonly ExecutionEvent[] {
  const inTransit: number[] = [];
  const counts = new Map<number, number>();
  return steps.map((step, index): ExecutionEvent => {
    const process = step.process % processes;
    const count = (counts.get(process) ?? 0) + 1;
    counts.set(process, count);
    const name = `${'abcd'[process]}${count}`;
    if (step.type === 'send') inTransit.push(index);
    if (step.type !== 'receive') return { name, process, type: step.type };
    const [sentAt] = inTransit.splice(step.message % Math.max(1, inTransit.length), 1);
    return sentAt === undefined
      ? { name, process, type: 'local' }
      : { name, process, type: 'receive', sentAt };
  });
}

/** Returns, for each event, the indexes of all events that happened before it. */
export function causesOf(events: readonly ExecutionEvent[]): readonly ReadonlySet<number>[] {
  const all: Set<number>[] = [];
  for (const [index, { process, sentAt = -1 }] of events.entries()) {
    const previous = events.findLastIndex((event, i) => i < index && event.process === process);
    const direct = [previous, sentAt].filter((cause) => cause >= 0);
    all.push(new Set(direct.flatMap((cause) => [cause, ...(all[cause] ?? [])])));
  }
  return all;
}

/** Formats an event, such as `b2 (receives from a1)`. */
export function formatEvent(events: readonly ExecutionEvent[], index: number): string {
  const event = events[index];
  if (event === undefined) return '';
  const { name, type, sentAt } = event;
  if (sentAt !== undefined) return `${name} (receives from ${events[sentAt]?.name})`;
  return `${name} (${type === 'send' ? 'sends' : 'local'})`;
}
