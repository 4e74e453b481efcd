import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Adversary } from '../../../src/sim/faults/adversary.ts';
import { branchAt, DEFAULT_FAULTS } from '../../../src/sim/faults/adversary-plan.ts';
import { formattedTrace, simulate, startAll, traceOf } from '../scripted-node.ts';

/** Pings all the time, and sends one `rare` message at 500 ms. */
const pinger = (prints) => (env, print) => ({
  onStart: () => env.setTimer('beat', 20 - (env.now() % 20)),
  onTimer: () => {
    if (prints) print('beat');
    env.broadcast({ type: env.now() === 500 && env.id === 0 ? 'rare' : 'ping' });
    env.setTimer('beat', 20);
  },
  onMessage: () => {},
});

const planOf = (seed, faults = DEFAULT_FAULTS) => ({ faults, timeout: 50, seeds: [{ step: 0, seed }] });

function play(plan, { nodes = 3, prints = false, own = {}, ms = 200 } = {}) {
  const run = startAll(simulate(nodes, pinger(prints)));
  const adversary = new Adversary(plan, run, own);
  adversary.play(ms);
  return { run, moves: adversary.moves };
}

const forSeeds = (holds) => fc.assert(fc.property(fc.noBias(fc.nat()), holds), { numRuns: 25 });

describe('the adversary', () => {
  it('repeats a run from its recorded moves', () => {
    forSeeds((seed) => {
      const { run, moves } = play(planOf(seed));
      const saved = JSON.parse(JSON.stringify({ ...planOf(0), seeds: [], moves }));
      expect(formattedTrace(play(saved).run)).toEqual(formattedTrace(run));
    });
  });

  it('makes the same moves if the nodes print', () => {
    forSeeds((seed) => {
      expect(play(planOf(seed), { prints: true }).moves).toEqual(play(planOf(seed)).moves);
    });
  });

  it('keeps the steps before a branch', () => {
    const events = (plan) =>
      traceOf(play(plan).run).steps.map(({ node, time, event }) => ({ node, time, event }));
    forSeeds((seed) => {
      expect(events(branchAt(planOf(seed), 30, 7)).slice(0, 30)).toEqual(events(planOf(seed)).slice(0, 30));
    });
    expect(events(branchAt(planOf(1), 30, 7))).not.toEqual(events(planOf(1)));
  });

  it('isolates at most a minority', () => {
    let most = 0;
    forSeeds((seed) => {
      let count = 0;
      for (const { event } of traceOf(play(planOf(seed, ['isolate']), { nodes: 5 }).run).steps) {
        if (event.type === 'network') count += event.isOver ? -1 : 1;
        most = Math.max(most, count);
      }
    });
    expect(most).toBe(2);
  });

  it('uses exactly the allowed faults and the moves of the check, and leaves all nodes up', () => {
    const types = new Set();
    forSeeds((seed) => {
      const { run, moves } = play(planOf(seed, ['restart', 'delay']), {
        own: { poke: () => types.add('poke') },
      });
      for (const { action } of moves) types.add(action.type);
      expect(run.ids.filter((id) => run.isUp(id))).toEqual(run.ids);
    });
    expect([...types].sort()).toEqual(['delay', 'own', 'poke', 'restart']);
  });

  it('strikes a rare step twice as often as a common one', () => {
    const moves = Array.from(
      { length: 60 },
      (_, seed) => play(planOf(seed, ['delay', 'duplication']), { ms: 510 }).moves,
    ).flat();
    const struck = (type) => moves.filter(({ kind }) => kind === `timer: ${type} setTimer`).length;
    expect(struck('rare')).toBeGreaterThan((2 * struck('ping')) / 74);
  });

  it('delivers a lost message at a later step', () => {
    const beat = { node: 0, kind: 'timer: ping setTimer' };
    const moves = [
      { ...beat, count: 1, action: { type: 'loss', messages: 0b100 } },
      { ...beat, count: 2, action: { type: 'late', node: 2, message: `0 ${beat.kind} 1 2` } },
    ];
    const { steps } = traceOf(play({ ...planOf(0), moves }, { ms: 45 }).run);
    expect(steps.filter(({ node, event }) => node === 2 && event.from === 0)).toMatchObject([
      { time: 40, event: { send: 4 } },
    ]);
  });

  it('causes no storm if each of its moves causes many steps', () => {
    forSeeds((seed) => {
      const run = startAll(simulate(5, pinger(false), { tracing: 'off' }));
      const hurry = () => [...run.ids, ...run.ids].map((id) => run.fireTimer(id, 'beat'));
      new Adversary(planOf(seed), run, { hurry }).play(200);
      expect(run.steps).toBeLessThan(10_000);
    });
  });

  it.each([
    [{ type: 'loss' }, []],
    [{ type: 'delay', ms: 5 }, [35]],
    [{ type: 'duplication', ms: 5 }, [30, 35]],
  ])('applies %o to the selected messages', (action, times) => {
    const moves = [
      { node: 0, kind: 'timer: ping setTimer', count: 1, action: { ...action, messages: 0b100 } },
    ];
    const { steps } = traceOf(play({ ...planOf(0), moves }, { ms: 39 }).run);
    const arrivals = (to) =>
      steps.filter(({ node, event }) => node === to && event.from === 0).map(({ time }) => time);
    expect([arrivals(1), arrivals(2)]).toEqual([[30], times]);
  });
});
