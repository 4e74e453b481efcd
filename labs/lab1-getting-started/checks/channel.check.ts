import { checksOf, expect, expectFields, fc, Interleaving, interleavings, property } from 'harness/author';
import type { Lab1Async } from './interface.ts';
import { traffic } from './support/channel-traffic.ts';
import { failSharing } from './support/own-state.ts';
import { outcomesOf, promiseOf, rejectionOf, statesOf, thrownBy } from './support/promise-states.ts';

const check = checksOf<Lab1Async>('concurrency');

check(
  'channel-order',
  {
    title: 'Each value is received once, in the order of the calls of send',
    points: 7,
    requires: ['1.23'],
    hint: 'Waiting senders need a queue too.',
  },
  property(
    [
      fc.integer({ min: 1, max: 3 }),
      fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 3 }),
      interleavings(),
    ],
    async (student, capacity, counts, choices) => {
      const { sent, received } = await traffic(student, choices, { capacity, counts, receivers: 1 });
      expect(received, 'the received values').toEqual(sent);
    },
    { runs: 100 },
  ),
);

check(
  'channel-senders',
  {
    title: 'Waiting senders come before new ones',
    points: 2,
    requires: ['1.23'],
    hint: 'When receive makes room, move the value of a waiting sender to the buffer immediately.',
  },
  async (student) => {
    const channel = new student.Channel(1);
    const sends = [channel.send('a'), channel.send('b')];
    const first = channel.receive();
    sends.push(channel.send('c'));
    const due = ['a', 'b', 'c'].map((value) => ({ done: false, value }));
    const received: unknown[] = [];
    while (received.length < due.length) {
      received.push(await (received.length === 0 ? first : channel.receive()));
      expectFields(received, 'the results of receive, after sending "a", "b" and "c"').toEqual(
        due.slice(0, received.length),
      );
    }
    await Promise.all(sends);
    const other = new student.Channel(1);
    const otherSends = [other.send('x'), other.send('y')];
    const [, before] = await statesOf(otherSends);
    void channel.send('d');
    const next = await channel.receive();
    if (next.done === false && next.value === 'x')
      failSharing('Channel', 'one channel received a value that was sent to the other');
    if ((await statesOf(otherSends))[1] !== before)
      failSharing('Channel', 'receive on one channel woke a sender that waited for the other');
  },
);

check(
  'channel-bounded',
  {
    title: 'send waits while the buffer is full',
    points: 6,
    requires: ['1.24'],
    hint: 'Return a promise, and resolve it in a later call of receive.',
  },
  async (student) => {
    for (const capacity of [1, 2, 3]) {
      const channel = new student.Channel(capacity);
      const sends = Array.from({ length: capacity + 2 }, (_, i) => channel.send(i));
      const accepted = Array.from({ length: capacity }, () => 'fulfilled');
      expect(await statesOf(sends), `${capacity + 2} calls of send, with capacity ${capacity}`).toEqual([
        ...accepted,
        'pending',
        'pending',
      ]);
      expectFields(await channel.receive(), 'the first received value').toEqual({ done: false, value: 0 });
      expect(await statesOf(sends), 'the same calls, after receiving one value').toEqual([
        ...accepted,
        'fulfilled',
        'pending',
      ]);
    }
  },
);

check(
  'channel-capacity',
  { title: 'The capacity must be an integer and at least 1', points: 1, requires: ['1.25'] },
  async (student) => {
    for (const capacity of [0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY]) {
      expect(
        thrownBy(() => new student.Channel(capacity)),
        `the error of new Channel(${capacity})`,
      ).toBe('RangeError');
    }
  },
);

check(
  'channel-receivers',
  {
    title: 'Waiting receivers get values in the order of their calls',
    points: 2,
    requires: ['1.26', '1.27'],
    hint: 'If a receiver is waiting, send must pass the value to it instead of the buffer.',
  },
  async (student) => {
    const channel = new student.Channel(1);
    const receives = [channel.receive(), channel.receive()];
    expect(await statesOf(receives), 'two calls of receive on an empty channel').toEqual([
      'pending',
      'pending',
    ]);
    const sends = [channel.send('x'), channel.send('y')];
    receives.push(channel.receive());
    expectFields(
      (await outcomesOf(receives)).map(({ value }) => value),
      'the results of these calls and a third one, after sending "x" and "y"',
    ).toEqual([{ done: false, value: 'x' }, { done: false, value: 'y' }, undefined]);
    expect(await statesOf(sends), 'the calls of send').toEqual(['fulfilled', 'fulfilled']);
    void new student.Channel(1).send('z');
    if ((await outcomesOf(receives))[2]?.state === 'fulfilled')
      failSharing('Channel', 'send on one channel woke a receiver that waited for the other');
  },
);

check(
  'channel-values',
  { title: 'A channel must accept any value, even undefined', points: 1, requires: ['1.27'] },
  async (student) => {
    const values = [undefined, null, 0, '', false];
    for (const value of values) {
      const channel = new student.Channel(1);
      const waiting = channel.receive();
      await channel.send(value);
      expectFields(await waiting, `the result of a waiting receive, after sending ${value}`).toEqual({
        done: false,
        value,
      });
      await channel.send(value);
      expectFields(await channel.receive(), `the result of receive, with ${value} in the buffer`).toEqual({
        done: false,
        value,
      });
    }
  },
);

check(
  'channel-close-sends',
  { title: 'send rejects with ChannelClosed after close', points: 1, requires: ['1.28', '1.30'] },
  async (student) => {
    const channel = new student.Channel(1);
    const other = new student.Channel(1);
    await channel.send(1);
    const waiting = channel.send(2);
    channel.close();
    expect(await rejectionOf(waiting), 'the error of a send that was waiting').toBe('ChannelClosed');
    expect(
      await rejectionOf(promiseOf('send', () => channel.send(3))),
      'the error of a send after close',
    ).toBe('ChannelClosed');
    expect(
      thrownBy(() => channel.close()),
      'the error of a second close',
    ).toBe('no error');
    expectFields(await channel.receive(), 'the first received value').toEqual({ done: false, value: 1 });
    expectFields(await channel.receive(), 'the next result').toEqual({ done: true });
    if ((await rejectionOf(other.send(4))) === 'ChannelClosed')
      failSharing('Channel', 'close of one channel closed the other too');
  },
);

check(
  'channel-close-receives',
  {
    title: 'After close, receive returns the buffered values and then { done: true }',
    points: 1,
    requires: ['1.29'],
  },
  async (student) => {
    const full = new student.Channel(2);
    await full.send(1);
    await full.send(2);
    full.close();
    const due = [{ done: false, value: 1 }, { done: false, value: 2 }, { done: true }, { done: true }];
    const received: unknown[] = [];
    while (received.length < due.length) {
      received.push(await full.receive());
      expectFields(received, 'the results of receive on a closed channel with two values').toEqual(
        due.slice(0, received.length),
      );
    }
    const empty = new student.Channel(1);
    const receives = [empty.receive(), empty.receive()];
    await statesOf(receives);
    empty.close();
    expectFields(
      (await outcomesOf(receives)).map(({ value }) => value),
      'the results of two calls of receive that were waiting at close',
    ).toEqual([{ done: true }, { done: true }]);
  },
);

check(
  'channel-iterates',
  {
    title: 'for await receives values until the channel is closed',
    points: 1,
    requires: ['1.31', '1.27'],
    hint: 'Write an async generator (async *) that calls receive in a loop.',
  },
  async (student) => {
    const channel = new student.Channel(2);
    const seen: unknown[] = [];
    await new Interleaving([]).all([
      async () => {
        for await (const value of channel) {
          seen.push(value);
          if (value === 2) break;
        }
        seen.push('second loop');
        for await (const value of channel) seen.push(value);
      },
      async () => {
        for (const value of [1, 2, 0, undefined, 5]) await channel.send(value);
        channel.close();
      },
    ]);
    expect(seen, 'the values of two loops, the first of which ends after 2').toEqual([
      1,
      2,
      'second loop',
      0,
      undefined,
      5,
    ]);
  },
);
