import { formatMessage } from 'harness/trace';
import { expect, it } from 'vitest';
import { sentenceOf } from '../../src/feedback/explanation/explanation.ts';
import { stepRows } from '../../src/feedback/explanation/step-rows.ts';
import { STUCK, UNSAFE } from '../judging/scored-lab.ts';

const send = (to, message) => ({ type: 'send', to, message, fate: 'sent', count: 0 });
const deliver = (from, message, sentIn) => ({ type: 'deliver', from, message, send: sentIn });
const [ASK, NO] = [{ type: 'ask' }, { type: 'no' }];

/** Each step is its time, node, event, effects and evidence. */
function rowsOf(failure, ...all) {
  const steps = all.map(([time, node, event, effects], i) => ({
    step: i + 1,
    time,
    node,
    event,
    effects,
    clock: [],
  }));
  const evidence = {
    steps: all.map(([, , , , key], i) => ({ step: i + 1, role: 'context', ...key })),
    background: ['beat'],
  };
  const run = {
    steps: steps.length,
    trace: { schema: 'trace/1', nodes: [0, 1, 2], length: steps.length, steps },
    evidence,
  };
  return stepRows({ ...failure, run }, formatMessage, false).map(
    ({ at, text, note }) => `${at}|${text}|${note}`,
  );
}

it('folds a broadcast and its answers into one row each', () => {
  expect(
    rowsOf(
      STUCK,
      [
        100,
        0,
        { type: 'timer', name: 'retry' },
        [send(1, ASK), send(2, ASK), send(1, { type: 'beat' })],
        { role: 'repeated', count: 62 },
      ],
      [101, 1, deliver(0, ASK, 1), [send(0, NO)]],
      [102, 0, deliver(1, NO, 2), []],
      [103, 2, deliver(0, ASK, 1), [send(0, NO)]],
      [104, 0, deliver(2, NO, 4), []],
    ),
  ).toEqual([
    '100 ms|node 0\'s timer "retry" fires → ask to 1, 2|repeats 62 times',
    '101–103 ms|nodes 1 and 2 get ask from 0 → no to 0|',
    '102–104 ms|node 0 gets no from 1 and 2|',
  ]);
});

it("doesn't fold steps that did different things", () => {
  const rows = rowsOf(STUCK, [1, 1, deliver(0, ASK, 9), [send(0, NO)]], [2, 2, deliver(0, ASK, 9), []]);
  expect(rows).toHaveLength(2);
});

it('shows the one effect that is in conflict, however many the step has', () => {
  const effects = [1, 2, 3, 4, 5].map((slot) => ({ type: 'emit', indication: { type: 'apply', slot } }));
  const step = (key) => [7, 0, deliver(1, ASK), [{ type: 'log', text: 'hi' }, ...effects], key];
  expect(rowsOf(UNSAFE, step({ role: 'harm', effect: 3 }))).toEqual([
    '7 ms|node 0 gets ask from 1 → prints "hi"; apply(slot: 4)|breaks the guarantee',
  ]);
  expect(rowsOf(UNSAFE, step())[0]).toContain('apply(slot: 1); apply(slot: 2); and 3 more');
});

it('shows the order of storing and sending in a wrong step, without long values', () => {
  const put = { type: 'put', key: 'log', value: 'x'.repeat(99) };
  const [row] = rowsOf(STUCK, [
    7,
    0,
    deliver(1, ASK),
    [put, send(1, NO), { type: 'sync' }],
    { role: 'wrong' },
  ]);
  expect(row).toContain('→ put log; no to 1; sync|');
});

it('puts the handler that did nothing among the steps, with its condition', () => {
  const step = { step: 500, time: 5, node: 2, event: deliver(1, ASK), effects: [], clock: [] };
  const rows = rowsOf(
    { ...STUCK, ignored: { step, text: 'a.ts:9 returned' } },
    [1, 0, deliver(1, NO), []],
    [9, 1, deliver(0, ASK), []],
  );
  expect(rows[1]).toBe('5 ms|node 2 gets ask from 1|a.ts:9 returned');
});

it('names several lost copies of a message together', () => {
  const effects = [0, 1, 2].map((to) => ({ ...send(to, ASK), fate: to === 2 ? 'sent' : 'lost' }));
  expect(rowsOf(STUCK, [7, 0, deliver(1, NO), effects])[0]).toContain('ask to 0, 1, 2 (lost to 0, 1)|');
});

it("doesn't fold two messages of the same sender", () => {
  expect(rowsOf(STUCK, [1, 0, deliver(1, NO, 8), []], [2, 0, deliver(1, NO, 9), []])).toHaveLength(2);
});

it('keeps the whole text of an exception, also without the title of its check', () => {
  expect(sentenceOf({ kind: 'thrown', message: 'threw TypeError: x', counterexample: [] })).toBe(
    'Threw TypeError: x.',
  );
});

it("doesn't fold answers across a key step", () => {
  const key = [5, 1, { type: 'timer', name: 'retry' }, [], { role: 'repeated', count: 2 }];
  expect(rowsOf(STUCK, [1, 0, deliver(1, NO, 8), []], key, [9, 0, deliver(2, NO, 9), []])).toHaveLength(3);
});
