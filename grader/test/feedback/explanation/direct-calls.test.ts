import { differenceOf, formatBoth, formatLoggedValue } from 'harness/runtime';
import { expect, it } from 'vitest';
import { explain } from '../../../src/feedback/explanation/explanation.ts';

const val = (clientSeq: number) => ({
  clientId: 702,
  clientSeq,
  noop: false,
  account: 'a',
  transaction: { type: 'deposit', amount: 2 },
});
const accept = (slot: number, from = 0) => ({ from, slot, rnd: 6, val: val(slot) });
const promise = { to: 0, from: 2, rnd: 6, slots: [{ slot: 1, vrnd: 1, vval: val(1) }] };

function explained(expected: unknown, received: unknown, result: unknown = received) {
  const difference = differenceOf(expected, received);
  const counterexample = [
    'const proposer = new Proposer(0, 3, 0)',
    `proposer.handlePromise(${formatLoggedValue(promise)}) // → ${formatLoggedValue(result)}`,
  ];
  const compared = { ...formatBoth(expected, received, difference), difference };
  const failure = { kind: 'expectation', message: 'the accepts', counterexample, ...compared } as const;
  return explain(failure, undefined, { lab: { id: 'lab5' } });
}

it('shows calls with the labels of the pictures, and marks the wrong result', () => {
  expect(explained([], [accept(1)]).calls).toEqual([
    'const proposer = new Proposer(0, 3, 0)',
    'promise(round 6, slot 1 in round 1: a + 2 (702/1)) from 2  →  [accept(round 6, slot 1, a + 2 (702/1))]  ← wrong',
  ]);
});

it('names an item that is missing at the end of a long list', () => {
  const accepts = [1, 2, 3, 4, 5].map((slot) => accept(slot));
  expect(explained(accepts, accepts.slice(0, -1)).sentence).toBe(
    'The accepts: accept(round 6, slot 5, a + 2 (702/5)) is missing.',
  );
});

it('shows a message whole if its label would hide the wrong field', () => {
  const { calls, sentence } = explained([accept(1)], [accept(1, 2)]);
  expect(calls.at(-1)).toContain('→  [{from: 2, rnd: 6, slot: 1, val: a + 2 (702/1)}]');
  expect(sentence).toBe('The accepts: item 1 has from 2; expected 0.');
});

it('shows a message whole if its label would hide several wrong fields', () => {
  const { calls } = explained([{ ...accept(1), to: 1 }], [{ ...accept(1, 2), to: 0 }]);
  expect(calls.at(-1)).toContain('→  [{from: 2, rnd: 6, slot: 1, to: 0, val: a + 2 (702/1)}]');
});

it('marks a wrong result that has a further field', () => {
  const { calls } = explained([accept(1)], [accept(2)], [{ ...accept(2), note: 'mine' }]);
  expect(calls.at(-1)).toMatch(/← wrong$/);
});
