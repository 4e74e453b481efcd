import { readFileSync } from 'node:fs';
import { Chalk } from 'chalk';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { hintsOfStage } from '../../../src/course/stage-hints.ts';
import { explain } from '../../../src/feedback/explanation/explanation.ts';
import { explanationText } from '../../../src/feedback/terminal/explanation-text.ts';
import { run } from '../viewer/runs.ts';

function textOf(facts, width = 80, index = 1) {
  const failure = { kind: 'property', message: 'wrong', counterexample: [], ...facts };
  const terminal = { width, colour: new Chalk({ level: 0 }) };
  return explanationText(explain(failure, undefined, { lab: { id: 'lab99' } }), { terminal })[index];
}

const NODES = [
  { node: 0, isUp: true, timers: ['election'] },
  { node: 1, isUp: false, timers: [] },
  { node: 2, isUp: true, timers: [] },
];
const stallWith = (fields) => ({ run: { evidence: { steps: [], nodes: NODES, fields } } });

it('sets the live nodes side by side', () => {
  const fields = [
    { name: 'vote', values: ['0', 'null'] },
    { name: 'term', values: ['45'] },
  ];
  expect(textOf(stallWith(fields)).split('\n')).toEqual([
    '  At the end      node 0    node 2',
    '  vote            0         null',
    '  pending timers  election  none',
    '  equal: term = 45',
  ]);
});

it.each(['wrong', 'cause'])('has only the node of a step with the role %s', (role) => {
  const fields = [
    { name: 'vote', values: ['0', 'null'] },
    { name: 'term', values: ['45'] },
  ];
  const trace = run([{ node: 2, event: { type: 'timer', name: 'beat' } }], { nodes: [0, 1, 2] });
  const evidence = { steps: [{ step: 1, role }], nodes: NODES, fields };
  expect(textOf({ run: { trace, evidence } }, 80, 2).split('\n')).toEqual([
    '  At the end      node 2',
    '  pending timers  none',
    '  fields: vote = null, term = 45',
  ]);
});

it('keeps the node that broke a rule if the cause is a step of another node', () => {
  const trace = run([{ node: 2, event: { type: 'timer', name: 'beat' } }], { nodes: [0, 1, 2] });
  const fields = [{ name: 'vote', values: ['0', 'null'] }];
  const evidence = { steps: [{ step: 1, role: 'cause' }], nodes: NODES, fields };
  const firstViolation = { step: 1, node: 0, rule: 'a', text: 'slept', places: [] };
  expect(textOf({ run: { trace, evidence, firstViolation } }, 80, 2)).toMatch(/At the end +node 0 +node 2/);
});

it.each([
  [[9], undefined],
  [[], 'onTimer:9 → prepare (a.ts:20)'],
])('gives the calls only without an excerpt: lines %j', (lines, text) => {
  const callers = [
    { path: 'a.ts', line: 20, fn: 'A.prepare' },
    { path: 'a.ts', line: 9, fn: 'A.onTimer' },
  ];
  const chain = lines.map((line) => ({
    text: '',
    lines: [{ path: 'a.ts', line, code: 'f();', values: [], rank: 0 }],
  }));
  const failure = { kind: 'property', message: 'wrong', counterexample: [], callers, chain };
  expect(explain(failure, undefined, { lab: { id: 'lab99' } }).callers).toBe(text);
});

it('shows or counts each field, within the terminal', () => {
  const values = fc.array(
    fc.nat(35).map((length) => '7'.repeat(length + 1)),
    { minLength: 1, maxLength: 2 },
  );
  fc.assert(
    fc.property(
      fc.array(values, { maxLength: 40, size: 'max' }),
      fc.integer({ min: 40, max: 100 }),
      (all, width) => {
        const text = textOf(stallWith(all.map((one) => ({ name: 'x', values: one }))), width);
        expect(text.split('x').length - 1 + Number(/(\d+) more/.exec(text)?.[1] ?? 0)).toBe(all.length);
        for (const row of text.split('\n')) expect(row.length).toBeLessThanOrEqual(width);
      },
    ),
    { seed: 1, numRuns: 20 },
  );
});

it('gives the calls down to the effect, and each file once', () => {
  const callers = [
    { path: 'net.ts', line: 3, fn: 'post' },
    { path: 'a.ts', line: 20, fn: 'A.prepare' },
    { path: 'a.ts', line: 9, fn: 'A.onTimer' },
  ];
  expect(textOf({ callers })).toBe('  Calls: onTimer:9 → prepare (a.ts:20) → post (net.ts:3)');
});

it.each([3, 4, 5, 6, 7])('links each stage of Lab %i to its own hints', (number) => {
  const { id, stages } = readLab(number).manifest;
  for (const [i, { title }] of stages.entries()) {
    const { path, line } = hintsOfStage(id, title);
    const lines = readFileSync(path, 'utf8').split('\n').slice(0, line);
    expect(lines.at(-1)).toContain('Hint:');
    expect(lines.findLast((one) => one.startsWith('## '))).toContain(`Stage ${i + 1}:`);
  }
});
