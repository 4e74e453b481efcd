import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Adversary } from '../../../src/sim/faults/adversary.ts';
import { adversaries } from '../../../src/sim/faults/random-adversaries.ts';
import { type Script, simulate, startAll } from '../scripted-node.ts';

const relay: Script = (env) => ({
  onRequest: () => env.broadcast({ type: 'ping' }),
  onMessage(from, { type }) {
    if (type === 'ping') env.send(from, { type: 'pong' });
  },
});

it('makes the moves of release 9 with the default faults, because points and saved failures depend on them', () => {
  const schedules = adversaries({ nodes: [3, 3], duration: 200, timeout: 50 });
  const runs = fc.sample(schedules, { seed: 1, numRuns: 20 }).map(({ adversary: plan, conditions }) => {
    const run = startAll(simulate(3, relay, { conditions }));
    for (let seq = 0; seq < 9; seq++) run.at(20 * seq, () => run.request(100, seq % 3, { type: 'ask', seq }));
    const adversary = plan && new Adversary(plan, run, {});
    adversary?.play(200);
    return [adversary?.moves, run.steps];
  });
  expect(createHash('sha256').update(JSON.stringify(runs)).digest('hex').slice(0, 16)).toMatchInlineSnapshot(
    `"9b11cf4bbddc901b"`,
  );
});
