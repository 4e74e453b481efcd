import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { emittedBy, type Script, simulate, startAndRun, TEN_MS, traceOf } from '../scripted-node.ts';

describe('env.random()', () => {
  it('depends on the seed, the node and its number of restarts', () => {
    const draw = (seed: number, restarts: number) => {
      const node: Script = (env) => ({ onStart: () => env.emit({ type: 'random', value: env.random() }) });
      const run = simulate(2, node, { seed });
      for (let i = 0; i <= restarts; i++) {
        run.start(0);
        run.crash(0);
      }
      run.start(1);
      return [...emittedBy(0, run), ...emittedBy(1, run)];
    };
    expect(new Set([...draw(1, 3), ...draw(2, 3)]).size).toBe(10);
    expect(draw(1, 5).at(-1)).toBe(draw(1, 2).at(-1));
  });

  it('does not reveal to a restarted node how many numbers it drew before the crash', () => {
    const drawAfterCrash = (drawsBefore: number) => {
      const run = simulate(1, (env) => ({
        onStart: () => env.emit({ type: 'random', value: env.random() }),
        onRequest: () => void env.random(),
      }));
      run.start(0);
      for (let i = 0; i < drawsBefore; i++) run.request(9, 0, { type: 'draw' });
      run.crash(0);
      run.start(0);
      return emittedBy(0, run);
    };
    expect(drawAfterCrash(3)).toEqual(drawAfterCrash(0));
  });
});

it('env.now() follows the clock rate of the node', () => {
  const node: Script = (env) => ({ onRequest: () => env.emit({ type: 'now', value: env.now() }) });
  const run = startAndRun(simulate(3, node, { clockRates: { 1: 900, 2: 1100 } }), 1999);
  for (const id of run.ids) run.request(9, id, { type: 'time' });
  expect(run.ids.map((id) => emittedBy(id, run))).toEqual([[1999], [1799], [2198]]);
});

describe('a run', () => {
  /** Counts rounds in its storage and broadcasts them at random intervals. */
  const gossip: Script = (env) => ({
    onStart() {
      env.emit({ type: 'from', round: env.storage.get('round') });
      env.setTimer('beat', 20);
    },
    onTimer(name) {
      const round = Number(env.storage.get('round') ?? 0) + 1;
      env.storage.put('round', round);
      if (round % 2 === 0) env.storage.sync();
      env.broadcast({ type: 'round', round, at: env.now(), none: undefined, big: 2n ** 70n });
      env.setTimer(name, 10 + Math.floor(env.random() * 30));
    },
    onMessage(from, { type, round }) {
      if (type !== 'round') return;
      if (Number(round) % 3 === 0) env.send(from, { type: 'third', odd: Number.NaN, parts: [round, -0] });
      if (Number(round) > 8) env.cancelTimer('beat');
    },
  });

  const runWithAllFaults = () => {
    const run = simulate(4, gossip, {
      seed: 42,
      conditions: { delay: { min: 1, max: 40, shape: 'tail' }, loss: 100, duplication: 100 },
      clockRates: { 1: 930, 3: 1080 },
    });
    const groups = [
      [0, 1],
      [2, 3],
    ];
    for (const from of run.ids) {
      for (const to of run.ids) {
        if (from < 2 === to < 2) continue;
        run.at(60, () => run.network.cut(from, to));
        run.at(120, () => run.network.restore(from, to));
      }
    }
    run.at(60, () => run.recordNetworkChange({ type: 'partition', groups }));
    run.at(70, () => run.crash(3));
    run.at(90, () => run.pause(0));
    run.at(130, () => run.resume(0));
    run.at(140, () => run.start(3));
    run.at(150, () => run.crash(1, 2));
    run.at(200, () => run.start(1));
    run.at(210, () => run.network.slow(2, 0, 35));
    return traceOf(startAndRun(run, 400));
  };

  it('is identical if it is repeated', () => {
    expect(runWithAllFaults()).toEqual(runWithAllFaults());
  });

  it('is identical on all versions of Node', () => {
    const trace = runWithAllFaults();
    const effects = trace.steps.flatMap((step) => step.effects);
    const kinds = new Set(effects.map((effect) => (effect.type === 'send' ? effect.fate : effect.type)));
    expect([...kinds].sort()).toEqual([
      'cancelTimer',
      'cut',
      'down',
      'duplicated',
      'emit',
      'lost',
      'put',
      'sent',
      'setTimer',
      'sync',
    ]);
    expect(createHash('sha256').update(JSON.stringify(trace)).digest('hex')).toBe(
      '24d2448a54067e5577c69cfe3ef8829844bf12fdba8959eeb5e100a8f1561dc1',
    );
  });

  it('does not depend on tracing', () => {
    const conditions = { ...TEN_MS, loss: 200, duplication: 200 };
    const countsWith = (tracing: 'off' | 'steps' | 'places') => {
      const run = startAndRun(simulate(4, gossip, { conditions, tracing }), 300);
      return [run.steps, run.delivered, run.sent('round'), run.sent('third')];
    };
    expect(countsWith('off')).toEqual(countsWith('steps'));
    expect(countsWith('off')).toEqual(countsWith('places'));
  });
});
