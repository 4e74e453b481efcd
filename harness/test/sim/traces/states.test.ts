import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { statesOfPath } from '../../../src/explore/path-states.ts';
import { facade } from '../../../src/node/harden.ts';
import { hideClass } from '../../../src/node/state/hidden-classes.ts';
import { treeOf } from '../../../src/node/state/read-tree.ts';
import { formatTree } from '../../../src/node/state/tree.ts';
import { StateRecorder } from '../../../src/sim/traces/state-recorder.ts';
import { mapSections, type States, unpackStates } from '../../../src/sim/traces/states.ts';
import { simulate, startAndRun, traceOf } from '../scripted-node.ts';

const textsAt = (states: States, step: number) =>
  unpackStates(states)
    .get(step)
    ?.map((node) => mapSections(node, (tree) => formatTree(tree, 100)));

function recorded(values: readonly unknown[]): States {
  const recorder = new StateRecorder();
  for (const [i, value] of values.entries())
    recorder.add(i + 1, ['a'], (name) => ({ name, fields: treeOf(value) }));
  return JSON.parse(JSON.stringify(recorder.states));
}

describe('packed states', () => {
  it('give back each tree, and equal trees as one object', () => {
    fc.assert(
      fc.property(fc.array(fc.anything({ withMap: true, withSet: true, maxDepth: 2 })), (values) => {
        const trees = [...unpackStates(recorded([...values, ...values])).values()].map(([one]) => one.fields);
        for (const [i, value] of values.entries()) {
          expect(trees[i]).toEqual(treeOf(value));
          expect(trees[i + values.length]).toBe(trees[i]);
        }
      }),
      { seed: 1, numRuns: 30 },
    );
  });

  it('store an unchanged part once', () => {
    const states = recorded([1, 2, 3].map((round) => ({ round, log: [{ value: 'deposit' }] })));
    expect(states.trees.filter(([kind]) => kind === 'list')).toHaveLength(1);
  });

  it('stay below half a page', () => {
    const texts = (step: number) => Array.from({ length: 60 }, (_, i) => `${step} ${i}`.padEnd(120));
    const states = recorded(Array.from({ length: 220 }, (_, step) => texts(step)));
    expect(JSON.stringify(states).length).toBeLessThan(1_500_000);
  });
});

describe('the states of a simulation', () => {
  const ticker = (more: object) => (env) => ({
    count: 0,
    ...more,
    onStart: () => env.setTimer('tick', 10),
    onTimer() {
      env.storage.sync();
      env.storage.put('count', ++this.count);
      env.setTimer('tick', 10);
    },
  });

  it('have the fields, timers and storage of all nodes, also after a fault', () => {
    const run = startAndRun(simulate(2, ticker({}), { tracing: 'places' }), 20);
    run.pause(0);
    run.crash(1);
    expect(textsAt(run.stateRecorder.states, run.steps)).toEqual([
      {
        name: 'node 0',
        status: 'paused',
        timers: '{tick: due at 30 ms}',
        fields: '{count: 2}',
        disk: '{count: 1}',
        unsynced: '{count: 2}',
      },
      { name: 'node 1', status: 'down', timers: '{}', disk: '{count: 1}', unsynced: '{}' },
    ]);
  });

  it('leave out hidden classes wherever a node keeps them, and the timers of the background', () => {
    class Election {
      leader = 1;
    }
    hideClass(Election);
    const plain = new (class extends Election {})();
    const given = { plain, parts: { wrapped: facade(plain, []), n: 1 }, code: facade({ f() {} }, ['f']) };
    const monitors = [{ view: { background: ['tick'] }, step: () => undefined }];
    const run = startAndRun(simulate(1, ticker(given), { tracing: 'places', monitors }), 10);
    expect(textsAt(run.stateRecorder.states, run.steps)).toMatchObject([
      { fields: '{count: 1, parts: {n: 1}}', timers: '{}' },
    ]);
  });

  it('have what is behind a facade, as it was after each step', () => {
    const saver = (env) => ({
      bank: facade(
        {
          balance: 0,
          deposit() {
            this.balance++;
          },
        },
        ['deposit'],
      ),
      onStart: () => env.setTimer('tick', 10),
      onTimer() {
        this.bank.deposit();
      },
    });
    const run = startAndRun(simulate(1, saver, { tracing: 'places' }), 20);
    expect([1, 2].map((step) => textsAt(run.stateRecorder.states, step)[0].fields)).toEqual([
      '{bank: {balance: 0}}',
      '{bank: {balance: 1}}',
    ]);
  });

  it('keep the shown and the last steps of a long run, and none is stale', () => {
    const large = ticker({ log: new Set(Array(5000).keys()) });
    const options = { tracing: 'places', detailedSteps: new Set([50, 202]) } as const;
    const run = startAndRun(simulate(2, large, options), 1000);
    const byStep = unpackStates(run.stateRecorder.states);
    expect([49, 50, 100, 195, 202].filter((step) => !byStep.has(step))).toEqual([100]);
    const counts = [0, 0];
    for (const { step, node, event } of traceOf(run).steps) {
      if (event.type === 'timer') counts[node]++;
      const shown = byStep.get(step)?.map(({ fields }) => Number(fields?.entries[0][1] ?? 0));
      if (shown) expect(shown).toEqual(counts);
    }
  });
});

it('a path has a state before and after a crash within a handler, and none once fields are unknown', () => {
  const effects = [
    { type: 'setTimer', name: 'tick', ms: 10 },
    { type: 'put', key: 'round', value: 1 },
  ];
  const start = { node: 0, event: { type: 'start' }, effects };
  const cut = { ...start, undone: [{ type: 'sync' }], details: { fields: treeOf({ round: 1 }) } };
  const states = statesOfPath([cut, start], [0]);
  expect([1, 2, 3].map((step) => textsAt(states, step)?.[0])).toEqual([
    {
      name: 'node 0',
      timers: '{tick: set to 10 ms}',
      fields: '{round: 1}',
      disk: '{}',
      unsynced: '{round: 1}',
    },
    { name: 'node 0', status: 'down', timers: '{}', disk: '{}', unsynced: '{}' },
    undefined,
  ]);
});
