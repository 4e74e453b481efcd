import { Console } from 'node:console';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { CapturedConsole } from '../../src/run/captured-console.ts';
import { Transcript } from '../../src/run/transcript.ts';
import { isIdle } from '../../src/sim/traces/causal-past.ts';
import { simulate, startAll, traceOf } from './scripted-node.ts';

it('records the output of nodes with one console in their traces, and keeps the rest', () => {
  const captured = new CapturedConsole();
  const console = captured.endowment as Console;
  const run = simulate(2, (env) => {
    console.log('made', env.id);
    return { onStart: () => console.log('starts', env.id) };
  });
  startAll(run);
  console.log('done');

  const logs = traceOf(run).steps.map(({ effects }) =>
    effects.flatMap((effect) => (effect.type === 'log' ? effect.text : [])),
  );
  expect(logs).toEqual([
    ['made 0', 'starts 0'],
    ['made 1', 'starts 1'],
  ]);
  expect(captured.take().text).toBe('done\n');
});

it('crashes at the same effect wherever a node prints', () => {
  const console = new CapturedConsole().endowment;
  const play = (prints, afterEffects) => {
    const run = simulate(2, (env) => ({
      onRequest: () => {
        for (const i of [0, 1, 2, 3]) {
          if (prints.includes(i)) console.log(i);
          if (i < 3) env.send(1, { type: 'm', i });
        }
      },
    }));
    startAll(run);
    run.crash(0, afterEffects);
    run.request(9, 0, { type: 'go' });
    return traceOf(run).steps.map((step) => ({
      ...step,
      effects: step.effects.filter(({ type }) => type !== 'log'),
    }));
  };
  fc.assert(
    fc.property(fc.subarray([0, 1, 2, 3]), fc.nat(4), (prints, count) => {
      expect(play(prints, count)).toEqual(play([], count));
    }),
    { seed: 1, numRuns: 30 },
  );
});

it('leaves out an idle timer even if it prints', () => {
  const effects = [
    { type: 'log', text: '' },
    { type: 'setTimer', name: 't', ms: 1 },
  ];
  expect(isIdle({ event: { type: 'timer', name: 't' }, effects })).toBe(true);
});

it('transcribes whole prints with their time and node', async () => {
  const captured = new CapturedConsole();
  const transcript = new Transcript(10_000);
  const long = Array.from({ length: 200 }, (_, i) => i);
  await captured.transcribe(transcript, async () => {
    const run = simulate(2, () => ({ onRequest: () => captured.endowment.log('"%d"\nand', 4, long) }));
    startAll(run);
    run.runUntil(70);
    run.request(9, 1, { type: 'go' });
  });
  expect(transcript.text).toBe(`   70 ms  node 1  "4"\n                  and [${long.join(', ')}]\n`);
});

it("has all methods of Node's console, and none of them returns anything", () => {
  const { endowment } = new CapturedConsole();
  for (const name of Object.keys(new Console(process.stdout))) {
    expect(endowment[name]('a'), name).toBeUndefined();
    expect(Object.isFrozen(endowment[name])).toBe(true);
  }
});

it('counts, groups and measures simulated time for each node', async () => {
  const captured = new CapturedConsole();
  const console = captured.endowment;
  const transcript = new Transcript(10_000);
  await captured.transcribe(transcript, async () => {
    const run = simulate(2, () => ({
      onStart: () => {
        console.time('up');
        console.count();
        console.group();
      },
      onRequest: () => {
        console.count();
        console.groupEnd();
        console.timeEnd('up');
      },
    }));
    startAll(run);
    run.runUntil(70);
    run.request(9, 1, { type: 'go' });
  });
  expect(transcript.text.match(/node.*/g)).toEqual([
    'node 0  default: 1',
    'node 1  default: 1',
    'node 1    default: 2',
    'node 1  up: 70 ms',
  ]);
});

it('starts each run without counts and groups', () => {
  const captured = new CapturedConsole();
  for (const _ of [1, 2]) {
    captured.startRun();
    captured.endowment.count('a');
    captured.endowment.group();
    captured.endowment.assert(false, '%d votes', 2);
    expect(captured.take().text).toBe('a: 1\n  Assertion failed: 2 votes\n');
  }
});
