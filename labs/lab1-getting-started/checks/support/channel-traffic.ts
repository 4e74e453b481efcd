import { type Choices, expect, formatCount, Interleaving } from 'harness/author';
import type { Lab1Async } from '../interface.ts';
import { errorName } from './promise-states.ts';

const NAMES = ['A', 'B', 'C', 'D'];

export interface TrafficOptions {
  readonly capacity: number;
  /** How many values each sender sends. */
  readonly counts: readonly number[];
  readonly receivers: number;
  /** Close the channel after this many pauses of another task, instead of after the last value. */
  readonly closeAfter?: number;
}

export interface Traffic {
  /** The values whose `send` succeeded, in the order of the calls. */
  readonly sent: readonly string[];
  readonly received: readonly unknown[];
}

/** Sends values through a channel until it is closed, with several senders and receivers. */
export async function traffic(
  student: Lab1Async,
  choices: Choices,
  { capacity, counts, receivers, closeAfter }: TrafficOptions,
): Promise<Traffic> {
  const channel = new student.Channel(capacity);
  const interleaving = new Interleaving(choices);
  const called: string[] = [];
  const rejected = new Set<string>();
  const received: unknown[] = [];
  let accepted = 0;
  let receiveCalls = 0;
  let activeSenders = counts.length;
  const sendAll = async (name: string, count: number) => {
    for (let i = 1; i <= count; i++) {
      await interleaving.pause(name);
      const value = `${name}${i}`;
      called.push(value);
      try {
        await interleaving.call(name, () => channel.send(value));
        accepted++;
      } catch (error) {
        expect(errorName(error), 'the error of send').toBe('ChannelClosed');
        rejected.add(value);
      }
      expect(
        accepted,
        `the number of accepted values, with capacity ${capacity} and after ${formatCount(receiveCalls, 'call')} of receive`,
      ).toBeLessThanOrEqual(receiveCalls + capacity);
    }
    activeSenders--;
    if (activeSenders === 0 && closeAfter === undefined) interleaving.call(name, () => channel.close());
  };
  const receiveAll = async (name: string) => {
    for (;;) {
      await interleaving.pause(name);
      receiveCalls++;
      const next = await interleaving.call(name, () => channel.receive());
      if (next.done) return;
      received.push(next.value);
    }
  };
  const closeLater = async () => {
    for (let i = 1; i <= (closeAfter ?? 0); i++) await interleaving.pause('the closing task');
    if (closeAfter !== undefined) interleaving.call('the closing task', () => channel.close());
  };
  await interleaving.all([
    ...counts.map((count, i) => () => sendAll(NAMES[i] ?? '', count)),
    ...Array.from({ length: receivers }, (_, i) => () => receiveAll(`receiver ${i + 1}`)),
    closeLater,
  ]);
  return { sent: called.filter((value) => !rejected.has(value)), received };
}
