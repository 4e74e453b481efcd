/** Laws of reports on generated mistakes. `MISTAKE_COUNT=1000 MISTAKE_SEED=7` tries others. */
import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PLAIN } from '../../src/checks/current-run.ts';
import { record } from '../../src/diagnose/graph/record.ts';
import { mutations } from '../../src/diagnose/mutations.ts';
import { Sites } from '../../src/diagnose/sites.ts';
import { Trials } from '../../src/diagnose/trials.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import { Subject } from '../../src/run/subject.ts';
import type { Simulation } from '../../src/sim/engine/simulation.ts';
import type { Monitor, ObservedStep } from '../../src/sim/monitors/monitor.ts';
import { bundle, diagnoseText, EXPORTS, load } from './diagnose-text.ts';
import { falseInChain, falseInRecording } from './false-statements.ts';
import { withProbes } from './probes.ts';
import { BANK, playBank, playRegister, REGISTER } from './programs.ts';

const COUNT = Number(process.env.MISTAKE_COUNT ?? 12);
const SEED = Number(process.env.MISTAKE_SEED ?? 1);

type Check = (student, onCall?: () => void) => void;

/** Runs a bundle as it is, without the recorder. */
async function runPlainly(code: string, check: Check) {
  const trials = new Trials();
  let run: Simulation | undefined;
  const onSimulation = (one: Simulation): void => {
    run = one;
  };
  const options = { tracing: 'steps', stopAtViolation: false, onSimulation } as const;
  const { verdict, failure } = await trials.run(load(code, trials.counter)(), check, 1000, options);
  return { verdict, failure, steps: run?.trace?.trace().steps ?? [] };
}

async function runWithProbes(text: string, check: Check) {
  let run: Simulation | undefined;
  // Loading the file is the first call.
  let calls = 1;
  let isEndless = false;
  const giveUp = (): never => {
    isEndless = true;
    throw new Error('endless');
  };
  const { A, seen } = withProbes(text, () => run?.steps ?? calls, giveUp);
  const onSimulation = (one: Simulation): void => {
    run = one;
  };
  await new Subject(() => () => A, EXPORTS, 'simulated')
    .run(() => check({ A }, () => calls++), { ...PLAIN, tracing: 'steps', onSimulation })
    .catch(() => {});
  return { seen, isEndless, steps: run?.trace?.trace().steps ?? [] };
}

/** The first step that sends or emits something else than in the correct run is wrong. Like a lab's rule, it says what is wrong. */
function comparedWith(correct: readonly ObservedStep[]): Monitor {
  const outputsOf = (step: ObservedStep | undefined) =>
    step?.effects.flatMap((one) => one.message ?? one.indication ?? []) ?? [];
  let count = 0;
  return {
    step: (step) => {
      const [got, expected] = [outputsOf(step), outputsOf(correct[count++])];
      if (isDeepStrictEqual(got, expected)) return undefined;
      const rule = { rule: 'same', text: 'did something else', handlers: [] };
      const i = got.findIndex((one, j) => !isDeepStrictEqual(one, expected[j]));
      if (i < 0) return { ...rule, due: expected[got.length].type };
      const effect = step.effects.findIndex((one) => (one.message ?? one.indication) === got[i]);
      const field = Object.keys(expected[i] ?? {}).find((key) => got[i][key] !== expected[i][key]);
      return { ...rule, effect, field };
    },
  };
}

/** The lines that `mutations` changes in a program, the most likely mistakes first. */
async function mistakesIn(text: string, check: Check) {
  const { code, map } = await bundle(text);
  const request = { map, paths: ['a.ts'], base: 'a', checks: ['check'], only: [], seed: SEED };
  const lines = text.split('\n');
  return (await mutations(request, code, new Map([['check', check]]), 1, load)).flatMap(({ line, edit }) => {
    const [before, after] = edit.replace('(nothing)', ';').split(' → ');
    const [head, tail, more] = lines[line - 1].split(before);
    if (edit.includes(', and ') || tail === undefined || more !== undefined) return [];
    const isShorthand =
      /[{,] $/.test(head) && /^(,| })/.test(tail) && /^\w+$/.test(before) && /{[^()]*$/.test(head);
    const code = /[;}]$/.test(after) ? after : `${isShorthand ? `${before}: ` : ''}(${after})`;
    return { line, code: head + code + tail };
  });
}

const correct: ObservedStep[] = [];
await runPlainly((await bundle(REGISTER)).code, () =>
  playRegister({ monitors: [{ step: (step) => void correct.push(step) }] }, false),
);
const withRules: Check = () => playRegister({ monitors: [comparedWith(correct)] }, true);
const withoutRules: Check = () => playRegister({}, false);

/** Returns the false statements, or `undefined` if the text fails no check within a bounded run. */
async function falseStatements(text: string, check: Check, kinds = new Set<string>()) {
  const { code, map } = await bundle(text);
  const plain = await runPlainly(code, check);
  if (plain.verdict !== 'fail') return undefined;
  const probed = await runWithProbes(text, check);
  if (probed.isEndless || plain.failure.cause !== undefined) return undefined;
  const recorded = await record({ id: '' }, check, new Sites(code, new SourceMap(map), ['a.ts']), load);
  expect(recorded.steps.map(({ down: _, ...step }) => step)).toEqual(plain.steps);
  expect(recorded.hasThrown).toBe(plain.failure.kind === 'thrown');
  expect(probed.steps).toEqual(plain.steps);
  const { chain, recording } = await diagnoseText(text, check, { isDrawn: true });
  return [...falseInChain(chain, probed, kinds), ...falseInRecording(recording, probed)];
}

describe('a report says only what happened, and recording changes no run', () => {
  it.each([
    ['nodes, with rules or without', REGISTER, [withRules, withoutRules]],
    ['direct calls', BANK, [playBank]],
  ])('for generated mistakes in %s', async (_, program, checks) => {
    const right = (await bundle(program)).code;
    for (const check of checks) expect((await runPlainly(right, check)).verdict).toBe('pass');
    const likely = fc.constantFrom(...(await mistakesIn(program, checks[0])).slice(0, 10 * COUNT));
    await fc.assert(
      fc.asyncProperty(
        fc.noBias(likely),
        fc.noBias(fc.constantFrom(...checks)),
        async ({ line, code }, check) => {
          const text = program
            .split('\n')
            .with(line - 1, code)
            .join('\n');
          const wrong = await falseStatements(text, check);
          fc.pre(wrong !== undefined);
          expect(wrong).toEqual([]);
        },
      ),
      { seed: SEED, numRuns: COUNT * checks.length, endOnFailure: true },
    );
  });

  it.each([
    ['ran', 'this.sum + value', 'this.sum + value + this.sum', withRules],
    ['notReached', 'round < this.stored', 'round <= this.stored + 1', withRules],
    [undefined, 'if (message.type === "ack") this.onAck(from, message.round);', '', withRules],
    [undefined, '=== "ack"', '=== "Ack"', withoutRules],
    [undefined, 'size * 2 <=', 'size <=', withoutRules],
    [undefined, 'this.propose();\n    this.env.setTimer("retry", 20);', 'this.propose();', withoutRules],
    ['ran', 'if (this.current) this.propose();', 'if (!this.round) this.propose();', withRules],
    ['wrote', 'Math.max(this.stored, round)', 'round;\nthis.restore({ round, stored: 7 })', withRules],
    ['threw', 'this.acks.clear();', 'this.none.clear();', withRules],
    [undefined, 'if (this.current) this.propose();', 'if ((this.current, false)) this.propose();', withRules],
    ['ran', 'this.round = round;', 'this.round = 0;', withRules],
    ['ran', 'this.env.storage.sync();', '', withRules],
  ])('for a statement of the kind %s, without `%s`', async (kind, right, wrong, check) => {
    const kinds = new Set<string>();
    expect(await falseStatements(REGISTER.replace(right, wrong), check, kinds)).toEqual([]);
    if (kind === undefined) expect([...kinds]).toEqual([]);
    else expect([...kinds]).toContain(kind);
  });
});
