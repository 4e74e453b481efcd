import { expect, it } from 'vitest';
import { simulate, startAll } from '../scripted-node.ts';

const writer = (env) => ({
  onStart() {},
  onRequest(_client, { count, length }) {
    for (let i = 0; i < count; i++) env.storage.put(`${i}`, 'x'.repeat(length));
  },
});

function start(options = {}) {
  const run = startAll(simulate(1, writer, { tracing: 'off', ...options }));
  return (count, length) => run.request(100, 0, { type: 'write', count, length });
}

it('allows a handler to go through all that a long run has written', () => {
  expect(() => start()(12_000, 1)).toThrow();
  const write = start();
  for (let i = 0; i < 6000; i++) write(2, 1);
  expect(() => write(12_000, 1)).not.toThrow();
  expect(() => write(100_000, 1)).toThrow();
});

it('limits values to 64 KiB only if the check says so', () => {
  expect(() => start()(1, 70_000)).not.toThrow();
  expect(() => start({ maxBytes: 65_536 })(1, 70_000)).toThrow();
});
