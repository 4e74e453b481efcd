import { checksOf, expect, formatCount, RELIABLE } from 'harness/author';
import type {
  Lab2Check,
  Lab2Process,
  WrittenSocket,
} from '../../../labs/lab2-networking/checks/interface.ts';
import { attemptsEnded, recordAttempts } from '../../../labs/lab2-networking/checks/support/attempts.ts';
import { startFrame } from '../../../labs/lab2-networking/checks/support/cuts.ts';
import { frame, nextFrame } from '../../../labs/lab2-networking/checks/support/frames.ts';
import {
  connectAs,
  type Group,
  interrupt,
  numbered,
  outcomes,
  receive,
  receiveUntil,
  send,
  startGroup,
  startNode,
  startSending,
} from '../../../labs/lab2-networking/checks/support/transport.ts';

const check = checksOf<Lab2Check>('transport');

check(
  'tp-newer-connection',
  {
    title: 'A new connection of a peer replaces the older one',
    points: 1,
    requires: ['2.36'],
    hint: 'A peer that connects again has lost its older connection. That can happen many times, and affects no other peer.',
  },
  async (student) => {
    const { port } = await student.listen();
    const node = await startNode(student, 0, [0, port, port]);
    const other = await connectAs(student, 2, node);
    const finishOther = await startFrame(other, node.process, { type: 'message', message: 'still here' });
    student.tell('node 2 sends the beginning of a message');
    let older = await connectAs(student, 1, node);
    for (const message of numbered(3)) {
      await startFrame(older, node.process, { type: 'message', message: 'cut off' });
      student.tell('node 1 loses its connection inside a message, and node 0 does not notice');
      const newer = await connectAs(student, 1, node);
      await older.closed('node 0 did not close the older connection');
      await newer.write(frame({ type: 'message', message }));
      expect(await receive(node.process, 1), 'what node 0 receives').toEqual([{ from: 1, message }]);
      older = newer;
    }
    await finishOther();
    student.tell('node 2 sends the rest of its message');
    expect(await receive(node.process, 1), 'what node 0 receives').toEqual([
      { from: 2, message: 'still here' },
    ]);
  },
);

check(
  'tp-backoff',
  {
    title: 'The waits between attempts double up to a limit',
    points: 2,
    requires: ['2.38'],
    hint: 'Use backoffMs, 2 * backoffMs, 4 * backoffMs and so on, but never more than maxBackoffMs.',
  },
  async (student) => {
    const listener = await student.listen();
    const { process: a } = await startNode(student, 0, [0, listener.port], {
      backoffMs: 10,
      maxBackoffMs: 80,
    });
    // A wait is measured in the student's process, from the end of a socket, so that it includes no delay of the check.
    await a.run(({ require, emit }) => {
      const { prototype } = Reflect.get(Object(require('node:net')), 'Socket');
      const { connect, destroy } = prototype;
      let since = performance.now();
      Reflect.set(prototype, 'destroy', function (this: WrittenSocket, ...args: unknown[]) {
        if (!this.destroyed) since = performance.now();
        return Reflect.apply(destroy, this, args);
      });
      Reflect.set(prototype, 'connect', function (this: unknown, ...args: unknown[]) {
        emit(performance.now() - since);
        return Reflect.apply(connect, this, args);
      });
    });
    await startSending(student, a, 1, ['to node 1']);
    student.tell('node 1 resets each connection after the hello; backoffMs is 10 and maxBackoffMs is 80');
    await a.next('node 0 did not connect');
    // Without a limit, the last wait would take more than 20 s, which is too long even on a busy machine.
    for (const [i, delay] of [10, 20, 40, ...Array(10).fill(80)].entries()) {
      const peer = await listener.accept('node 0 did not connect');
      await nextFrame(peer, 'node 0 sent no hello');
      peer.reset();
      const waited = Number(await a.next(`attempt ${i + 2} to connect was not made`));
      // Node drops the fractions of both a timer's start and its delay.
      expect(waited >= delay / 2 - 2, `wait ${i + 1} takes at least half of ${delay} ms`).toBe(true);
    }
  },
);

check(
  'tp-backoff-resets',
  {
    title: 'A welcome resets the waits between attempts',
    points: 1,
    requires: ['2.39'],
    hint: 'After a welcome, the next wait is backoffMs again.',
  },
  async (student) => {
    const { nodes, link } = await startGroup(student, 2, { backoffMs: 20, maxBackoffMs: 60_000 });
    const [a, b] = nodes;
    if (a === undefined || b === undefined) throw new Error('two nodes');
    // If the waits were not reset, the last one would take more than 20 s, which is too long even on a busy machine.
    for (let round = 1; round <= 12; round++) {
      student.tell(
        `break ${round}: node 1 refuses connections for a moment, while node 0 sends it 6 messages`,
      );
      await interrupt({ tell: () => {} }, a, 1, { link: link(0, 1), name: `${round}-`, failures: 1 });
      await receiveUntil(b, `${round}-5`);
    }
  },
);

const MAX_MESSAGES = 600;

/**
 * Sends messages of 50 kB over a link that stalls, until some of them wait for a full socket. Returns the number of messages, or
 * undefined if none had to wait.
 */
async function fillLink(
  student: Lab2Check,
  { nodes: [sender, receiver], link }: Group,
): Promise<number | undefined> {
  if (sender === undefined || receiver === undefined) throw new Error('two nodes');
  link(0, 1).conditions = {
    ...RELIABLE,
    breaks: [{ connection: 0, direction: 'to-server', afterBytes: 100_000, kind: 'stall' }],
  };
  await send(student, sender, 1, ['hi']);
  await receive(receiver, 1);
  await watchSockets(sender);
  student.tell('node 0 sends messages of 50 kB to node 1, which stops reading after 100 kB');
  for (let count = 100; count <= MAX_MESSAGES; count += 100) {
    await sender.run(({ state }, total) => {
      const text = 'x'.repeat(50_000);
      while (state.pending.length < total) {
        const sent = state.transport.send(1, { number: state.pending.length, text }).then(() => {
          state.resolvedCount++;
        });
        state.pending.push(sent);
      }
    }, count);
    let progress: Progress;
    do progress = await nextProgress(sender);
    while (progress === 'some-accepted');
    if (progress === 'blocked') return count;
  }
  return undefined;
}

/** Collects the sockets that a node writes to in `state.written`. */
function watchSockets(node: Lab2Process): Promise<void> {
  return node.run(({ state, require }) => {
    const { Socket } = require('node:net') as { readonly Socket: { readonly prototype: object } };
    state.written = new Set();
    // Unlike `write`, the submission can't have bound these earlier.
    for (const name of ['_write', '_writev']) {
      const write = Reflect.get(Socket.prototype, name) as (...args: unknown[]) => unknown;
      Reflect.set(Socket.prototype, name, function (this: WrittenSocket, ...args: unknown[]) {
        state.written.add(this);
        return Reflect.apply(write, this, args);
      });
    }
  });
}

type Progress = 'all-accepted' | 'some-accepted' | 'blocked';

/** Waits until a send resolves, or until sends wait while a socket stays full. A pause alone may have any other cause. */
function nextProgress(sender: Lab2Process): Promise<Progress> {
  return sender.run(
    async ({ state }): Promise<Progress> => {
      const before = state.resolvedCount;
      // Code that ignores a full socket may need a few timers to show it.
      for (let fullCount = 0; fullCount < 10; ) {
        await new Promise((resolve) => setTimeout(resolve, 10));
        if (state.resolvedCount === state.pending.length) return 'all-accepted';
        if (state.resolvedCount > before) return 'some-accepted';
        const isFull = [...state.written].some(
          (socket) => !socket.connecting && !socket.destroyed && socket.writableLength > 0,
        );
        fullCount = isFull ? fullCount + 1 : 0;
      }
      return 'blocked';
    },
    undefined,
    'its socket has room, but no further send resolved',
  );
}

/** Returns the numbers of the messages from `fillLink` that arrive, up to the last one. */
async function receiveNumbers(node: Lab2Process | undefined, count: number): Promise<number[]> {
  const numbers: number[] = [];
  while (numbers.at(-1) !== count - 1) {
    const received = await node?.next(
      `only ${formatCount(numbers.length, 'message')} arrived, and no other one`,
    );
    numbers.push(Number(Reflect.get(Object(Reflect.get(Object(received), 'message')), 'number')));
  }
  return numbers;
}

check(
  'tp-slow-peer',
  {
    title: 'Senders must wait for a slow peer',
    points: 2,
    requires: ['2.41'],
    hint: 'When write returns false, wait for the drain event before you write more.',
  },
  async (student) => {
    const group = await startGroup(student, 2, { queue: 4 });
    const count = await fillLink(student, group);
    expect(count !== undefined, `some of ${MAX_MESSAGES} messages wait while node 1 does not read`).toBe(
      true,
    );
    if (count === undefined) return;
    group.link(0, 1).resume();
    student.tell('node 1 reads again');
    const numbers = await receiveNumbers(group.nodes[1], count);
    const isComplete = numbers.length === count && numbers.every((number, i) => number === i);
    expect(isComplete, 'all messages arrive in order').toBe(true);
  },
);

check(
  'tp-full-socket-breaks',
  {
    title: 'A node also connects again when a full socket breaks',
    points: 1,
    requires: ['2.37'],
    hint: 'The new socket is not full. The old one never emits drain.',
  },
  async (student) => {
    const group = await startGroup(student, 2, { queue: 4 });
    const count = await fillLink(student, group);
    group.link(0, 1).reset();
    student.tell('the connection breaks');
    const numbers = await receiveNumbers(group.nodes[1], count ?? MAX_MESSAGES);
    const isInOrder = numbers.every((number, i) => i === 0 || number > (numbers[i - 1] ?? number));
    expect(isInOrder, 'the messages that arrive are in order').toBe(true);
  },
);

check(
  'tp-closes',
  {
    title: 'close() rejects the messages that wait, and all later ones',
    points: 3,
    requires: ['2.2', '2.44'],
    hint: 'Close the connections of both directions, and stop the timers.',
  },
  async (student) => {
    const options = { queue: 2, backoffMs: 20_000, maxBackoffMs: 20_000 };
    const { nodes, link } = await startGroup(student, 3, options);
    const [a, b] = nodes;
    if (a === undefined || b === undefined) throw new Error('three nodes');
    await send(student, a, 1, numbered(3));
    await send(student, b, 0, numbered(3));
    await receive(b, 3);
    await receive(a, 3);
    await recordAttempts(a);
    await link(0, 2).refuseDuring(async () => {
      student.tell('node 2 refuses connections; there is room for 2 messages');
      await startSending(student, a, 2, numbered(4));
      await attemptsEnded(a, 1, 'no attempt to connect to node 2 was made');
      student.about('Transport.close');
      await a.run(({ state }) => state.transport.close(), undefined, 'close() did not resolve');
    });
    student.tell('node 0 closes its transport');
    await startSending(student, a, 1, ['late']);
    expect(await outcomes(a), 'the outcomes of four messages to node 2, and of one after close()').toEqual([
      'accepted',
      'accepted',
      'closed',
      'closed',
      'closed',
    ]);
    await a.idle('sockets or timers are still open after close()');
  },
);
