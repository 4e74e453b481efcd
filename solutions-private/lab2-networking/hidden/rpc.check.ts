import { checksOf, expect } from 'harness/author';
import type { Lab2Check } from '../../../labs/lab2-networking/checks/interface.ts';
import { attemptsEnded, recordAttempts } from '../../../labs/lab2-networking/checks/support/attempts.ts';
import { CUTS, cutFrame, startFrame } from '../../../labs/lab2-networking/checks/support/cuts.ts';
import { frame, frameOf, nextFrame } from '../../../labs/lab2-networking/checks/support/frames.ts';
import {
  call,
  settled,
  startRpcClient,
  startRpcServer,
} from '../../../labs/lab2-networking/checks/support/rpc.ts';

const check = checksOf<Lab2Check>('rpc');

check(
  'rpc-store-bounded',
  {
    title: 'The server must forget old replies',
    points: 3,
    requires: ['2.23'],
    hint: 'When you delete a reply, remember the highest id that you have deleted. Calls can finish in any order.',
  },
  async (student) => {
    const server = await startRpcServer(student, { remember: 5 });
    const peer = await student.connect(server.port);
    const ask = async (id: number) => {
      await peer.write(frame({ type: 'call', client: 'c', id, method: 'count', argument: null }));
      const { result, error } = await nextFrame(peer, `no reply to call ${id} arrived`);
      return result ?? Reflect.get(Object(error), 'code');
    };
    // This call is not repeated, so a server may also keep the highest ids and forget it while it runs. That is safe too.
    await peer.write(frame({ type: 'call', client: 'c', id: 1, method: 'wait', argument: null }));
    await server.process.next('the method wait was not executed');
    for (let id = 2; id <= 15; id++) await ask(id);
    await server.process.run(({ state }) => state.release());
    await nextFrame(peer, 'no reply to call 1 arrived');
    student.tell('a client makes 15 calls to a server with room for 5 replies; call 1 finishes last');
    expect(await ask(10), 'the reply to call 10, which arrives again').toBe('forgotten');
    const result = await ask(16);
    for (let id = 17; id <= 20; id++) await ask(id);
    student.tell('the client makes 5 more calls');
    expect(await ask(16), 'the reply to call 16, which arrives again').toBe(result);
    expect(await ask(15), 'the reply to call 15, which arrives again').toBe('forgotten');
    expect(await ask(2), 'the reply to call 2, which arrives again').toBe('forgotten');
    const executed = await server.process.run(({ state }) => state.executed.count);
    expect(executed, 'the executions of count').toBe(19);
  },
);

check(
  'rpc-client-vanishes',
  {
    title: 'A bad client disturbs no other client',
    points: 3,
    requires: ['2.24'],
    hint: 'Clients can disappear in the middle of a frame, or send anything.',
  },
  async (student) => {
    const server = await startRpcServer(student);
    const good = await student.connect(server.port);
    const goodCall = { type: 'call', client: 'g', id: 1, method: 'echo', argument: 'still here' };
    const finishGoodCall = await startFrame(good, server.process, goodCall);
    student.tell('a client sends the beginning of a call');
    for (const [i, cut] of CUTS.entries()) {
      const peer = await student.connect(server.port);
      const message = { type: 'call', client: 'h', id: i + 1, method: 'echo', argument: i };
      await peer.write(frame(message));
      const { result } = await nextFrame(peer, 'no reply arrived on a new connection');
      expect(result, 'the result on a new connection').toBe(i);
      await cutFrame(student, peer, server.process, { ...message, id: message.id + 1 }, cut);
    }
    const waiting = await student.connect(server.port);
    await waiting.write(frame({ type: 'call', client: 'w', id: 1, method: 'wait', argument: 1 }));
    await server.process.next('the method wait was not executed');
    waiting.reset();
    student.tell('a client disappears during the execution of its call');
    await server.process.drainInput();
    await server.process.run(({ state }) => state.release());
    for (const [name, bytes] of [
      ['the header of a frame of 4 GiB', Buffer.from([255, 255, 255, 255])],
      ['a frame without JSON', frameOf(Buffer.from('?'))],
      ['a message that is not a call', frame({ type: 'hello' })],
      ['null', frame(null)],
    ] as const) {
      const bad = await student.connect(server.port);
      await bad.write(bytes);
      student.tell(`a client sends ${name}`);
      await bad.closed('the server did not close the connection');
    }
    await finishGoodCall();
    student.tell('the first client sends the rest of its call');
    const reply = await nextFrame(good, 'no reply to another client arrived');
    expect(reply.result, 'the result of another client').toBe('still here');
  },
);

check(
  'rpc-server-restarts',
  {
    title: 'A call survives a restart of the server',
    points: 3,
    requires: ['2.29'],
    hint: 'The client may have to connect many times until the server is back.',
  },
  async (student) => {
    const first = await startRpcServer(student);
    const proxy = await student.tcpProxy(first.port);
    const client = await startRpcClient(student, proxy.port, { timeoutMs: 100, attempts: 10_000 });
    expect(await call(student, client, 'echo', 'before'), 'the first outcome').toEqual({ result: 'before' });
    await client.run(({ state }) => {
      state.pending = [state.client.call('wait', 'during')];
    });
    await first.process.next('the method wait was not executed');
    await recordAttempts(client);
    await proxy.refuseDuring(async () => {
      await first.process.kill();
      student.tell('the server crashes during a call of wait');
      await attemptsEnded(client, 2, 'attempt 2 to connect again was not made');
      const second = await startRpcServer(student);
      await second.process.run(({ state }) => state.release());
      proxy.target = second.port;
    });
    student.tell('the server is running again');
    expect(await settled(client), 'the results of wait').toEqual(['during']);
  },
);
