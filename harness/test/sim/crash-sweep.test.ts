import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sweepCrashes } from '../../src/checks/crashes/crash-sweep.ts';
import { Findings } from '../../src/sim/findings.ts';
import { Scenario } from '../../src/sim/scenario.ts';
import { simulate } from './scripted-node.ts';

/** Each letter of a request is an effect. */
const node = (env) => ({
  onRequest: (_client, { letters }) => {
    const actions = {
      p: () => env.storage.put('key', 1),
      S: () => env.storage.sync(),
      m: () => env.send(1, { type: 'message' }),
      e: () => env.emit({ type: 'indication' }),
    };
    for (const letter of letters) actions[letter]();
  },
});

/** A step is a list of requests to node 0. Returns what each run carried out, with the id of a node where it crashed. */
function sweep(steps, options = { victims: [0] }) {
  const runs = [];
  const step = ({ node, event, done }) => {
    runs[runs.length - 1] += event.type === 'crash' ? node : (event.request?.letters.slice(0, done) ?? '');
  };
  sweepCrashes({
    start: () => {
      runs.push('');
      const simulation = simulate(2, node, { monitors: [{ step }] });
      const run = new Scenario(simulation, undefined, {}, 0, new Findings(simulation), () => true);
      run.start();
      return { run };
    },
    steps: steps.map((requests) => ({ run }) => {
      for (const letters of requests) run.request(100, 0, { type: 'request', letters });
    }),
    finish: ({ run }, victim) => {
      expect(run.up).toEqual([0, 1]);
      expect(runs.at(-1).replace(/\D/g, '')).toBe(String(victim ?? ''));
    },
    ...options,
  });
  return runs;
}

it('crashes each node at the end of each step and before each sync, and then goes on with the story', () => {
  expect(sweep([['pSm', 'pS'], ['e']], {})).toEqual([
    'pSmpSe',
    'pSmpS0e',
    'p0e',
    'pSmp0e',
    'pSmpS1e',
    'pSmpSe0',
    'pSmpSe1',
  ]);
});

it('can also crash a node between a sync and each send that follows it', () => {
  expect(sweep([['mSmpe', 'm']], { victims: [0], crashesBeforeSends: true }).slice(2)).toEqual([
    'm0',
    'mS0',
    'mSmp0',
  ]);
});

it('tries the first sync, the last one and evenly spaced ones, however many there are', () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 60 }), fc.integer({ min: 2, max: 12 }), (count, maxPoints) => {
      const runs = sweep([['S'.repeat(count)]], { victims: [0], maxPoints });
      const points = runs.slice(2).map((run) => run.indexOf('0'));
      const gaps = points.slice(1).map((point, i) => point - points[i]);
      expect([points[0], points.at(-1), new Set(points).size]).toEqual([
        0,
        count - 1,
        Math.min(count, maxPoints),
      ]);
      expect(Math.max(...gaps) - Math.min(...gaps)).toBeLessThanOrEqual(1);
    }),
  );
});

it('refuses a bound that leaves no room for the last point', () => {
  expect(() => sweep([], { maxPoints: 1 })).toThrow('maxPoints');
});
