/** What a picture keeps and leaves out around its marked steps. */
import { Chalk } from 'chalk';
import fc from 'fast-check';
import { formatMessage } from 'harness/trace';
import { expect, it } from 'vitest';
import { failurePicture } from '../../../src/feedback/explanation/failure-run.ts';
import { pictureLines } from '../../../src/feedback/picture/draw/text.ts';
import { run, send } from '../viewer/runs.ts';
import { runs } from './random-runs.ts';

const nodes = [0, 1, 2];
const ASK = { type: 'ask' };
const TIMER = { type: 'timer', name: 'retry' };
const REQUEST = { type: 'request', client: 100, request: ASK };
const NOTES = { write: 'last write', contradicted: 'contradicted below' };

function pictureOf(trace, steps, background = []) {
  return failurePicture({ run: { trace, evidence: { steps, background } } }, formatMessage);
}

function linesOf(picture) {
  return pictureLines(picture, { width: 80, colour: new Chalk({ level: 0 }) }).slice(1);
}

it.each(['write', 'contradicted'])('keeps a step with the role %s, and its note, in any run', (role) => {
  const backgrounds = fc.subarray(['vote', '界 tick']);
  fc.assert(
    fc.property(runs, fc.nat(), fc.nat(), backgrounds, ({ trace }, first, second, background) => {
      const [step, wrong] = [first, second].map((number) => 1 + (number % trace.steps.length));
      const context = trace.steps.map((one) => ({ step: one.step, role: 'context' }));
      const keys = [{ step: wrong, role: 'wrong' }, ...context, { step, role }];
      const { rows } = pictureOf(trace, keys, background);
      const own = rows.filter(({ steps }) => steps.some((one) => one.step === step));
      expect(own.map(({ note }) => note)).toEqual([expect.stringContaining(NOTES[role])]);
    }),
    { seed: 1, numRuns: 40 },
  );
});

it('gives a write one line of its own, without the routine of its step', () => {
  const effects = [{ type: 'setTimer', name: 'retry', ms: 100 }, send(2, ASK), send(2, { type: 'tell' })];
  const timers = [0, 1].map((node) => ({ node, time: 5, event: TIMER, effects }));
  const trace = run([...timers, { node: 1, event: REQUEST }], { nodes });
  const keys = [
    { step: 3, role: 'wrong' },
    { step: 2, role: 'write' },
    { step: 1, role: 'context' },
  ];
  const lines = linesOf(pictureOf(trace, keys));
  expect(lines.at(-2)).toMatch(/5 ms {2}│ {4}● {4}│ {2}timer "retry" +← last write$/);
});

it.each([
  ['a request, after 999 ms', REQUEST, 999, false],
  ['a request, after 1000 ms', REQUEST, 1000, true],
  ['a timer', TIMER, 1, true],
])('shows times for a marked timer or a long time: %s', (_what, event, time, hasTimes) => {
  const trace = run(
    [
      { node: 0, time: 0, event: TIMER },
      { node: 0, time, event },
    ],
    { nodes },
  );
  const keys = [
    { step: 2, role: 'wrong' },
    { step: 1, role: 'context' },
  ];
  expect(linesOf(pictureOf(trace, keys)).at(-1).includes(`${time} ms`)).toBe(hasTimes);
});

it('leaves out the way from the wrong step to the harm, if the picture is long', () => {
  const stepsOf = (length) => {
    const drafts = Array.from({ length }, (_, i) => ({
      node: i === 1 || i === 2 ? 0 : 1,
      event: i === 4 ? { type: 'crash', lost: [] } : i === 5 ? { type: 'start', again: true } : REQUEST,
    }));
    const keys = [
      { step: 2, role: 'wrong' },
      { step: length, role: 'harm' },
      { step: 8, role: 'conflict' },
    ];
    const others = drafts.map((_, i) => ({ step: i + 1, role: 'context' }));
    const { rows } = pictureOf(run(drafts, { nodes }), [...keys, ...others]);
    return rows.map(({ steps, text }) => steps[0]?.step ?? text);
  };
  expect(stepsOf(10)).toHaveLength(10);
  expect(stepsOf(11)).toEqual([1, 2, 5, 6, 8, '… node 0 also got 1 ask', 11]);
});

it('tells what a request sent only if it is marked, or if the message was lost', () => {
  const textOf = (role, fate) => {
    const trace = run([{ node: 0, event: REQUEST, effects: [send(1, { type: 'tell' }, fate)] }], { nodes });
    return linesOf(pictureOf(trace, [{ step: 1, role }])).join('\n');
  };
  expect(textOf('context', 'sent')).not.toContain('tell');
  expect(textOf('context', 'lost')).toContain('tell');
  expect(textOf('unanswered', 'sent')).toContain('tell');
});
