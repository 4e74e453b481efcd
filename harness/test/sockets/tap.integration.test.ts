import { expect, it } from 'vitest';
import { judgeTask } from '../../src/judge/judge-processes.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import { bundleProgram } from './student.ts';

it('explains a crash by the traffic and the line that threw, and prints no stack', async () => {
  const { code, files, runner, map } = await bundleProgram(
    `import { createSocket } from 'node:dgram';
    export const start = () => new Promise((done) => {
      const socket = createSocket('udp4').bind(0, '127.0.0.1', () => done(socket.address().port));
      socket.on('message', () => { console.log(new Error('mine')); socket.close().close(); });
    });`,
    'start',
  );
  const body = async (student) => {
    const port = await (await student.start()).run(({ lab }) => lab.start());
    const peer = await student.udp();
    await peer.send(port, 'ping');
    await peer.next('no reply');
  };
  const { outcome } = await judgeTask(
    { id: 'a', check: 'a', code },
    body,
    { exports: files },
    runner,
    20_000,
  );
  const { wire, sites } = outcome.failure;
  expect(wire).toEqual([{ ends: ['the check', 'your process'], actor: 0, text: '"ping"' }]);
  expect(new SourceMap(map).place(sites[0].frames).line).toBe(4);
  expect(outcome.failure.message).toMatch(/\. The socket was already closed\.$/);
  expect(outcome.output.trim()).toBe('Error: mine');
});

it('shows what `end` writes, in its encoding, before the connection closes', async () => {
  const { code, files, runner } = await bundleProgram(
    `import { connect } from 'node:net';
    export const greet = (port) => new Promise((done) => {
      const socket = connect(port, '127.0.0.1', () => socket.end('68656c6c6f', 'hex', () => done(true)));
    });`,
    'greet',
  );
  const body = async (student) => {
    const { port } = await student.listen();
    await (await student.start()).run(({ lab }, port) => lab.greet(port), port);
    throw new Error('failed');
  };
  const task = { id: 'a', check: 'a', code };
  const { outcome } = await judgeTask(task, body, { exports: files }, runner, 20_000);
  expect(outcome.failure.wire.map(({ text }) => text)).toEqual([
    'connects',
    '"hello"',
    'closes the connection',
  ]);
});

it('shows a datagram from an unbound socket once', async () => {
  const { code, files, runner } = await bundleProgram(
    `import { createSocket } from 'node:dgram';
    export const greet = (port) => new Promise((done) => createSocket('udp4').send('hi', port, '127.0.0.1', () => done(true)));`,
    'greet',
  );
  const body = async (student) => {
    const { port } = await student.udp();
    await (await student.start()).run(({ lab }, port) => lab.greet(port), port);
    throw new Error('failed');
  };
  const { outcome } = await judgeTask(
    { id: 'a', check: 'a', code },
    body,
    { exports: files },
    runner,
    20_000,
  );
  expect(outcome.failure.wire.map(({ text }) => text)).toEqual(['"hi"']);
});
