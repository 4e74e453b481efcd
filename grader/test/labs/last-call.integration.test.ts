import { expect, it } from 'vitest';
import { outcomeAfter } from './outcome-after.ts';

it.each([
  ['changes-notified', 1, 'suspect(2)'],
  ['changes-notified', 0, 'suspect(1)'],
  ['changes-notified', -1, 'suspect(2)'],
  ['no-change-no-call', 2, 'suspect(3)'],
  ['every-change-notified', -1, 'suspect('],
])('%s ends with the call that does not announce %i', async (id, lost, wrongCall) => {
  const { failure } = await outcomeAfter(3, id, ['observer.onTrust(', `if (leader !== ${lost}) $&`]);
  expect(failure.message).toMatch(/notifi/);
  expect(failure.counterexample.at(-1)).toContain(wrongCall);
});

it.each([
  [1, 'fib-recurrence', 'return current;', 'return n === 0 ? 1n : n > 2 ? -1n : current;', /^fibonacci\(0\)/],
  [2, 'frame-splits', 'this.onMessage(this.parse(text));', '', /push\(/],
  [2, 'frame-error-stays', 'if (this.error !== undefined) throw this.error;', '', /push\(.*late/],
  [4, 'ac-report', 'accept.rnd < this.rnd', 'false', /handleAccept.*"rnd": 7/],
  [4, 'le-once', 'this.accepted.size < this.quorum', 'false', /handleLearn.*"from": 0/],
  [5, 'bk-amounts', 'this.add(account, amount);', '', /execute.*"amount": 6/],
])('Lab %i: %s ends with the wrong call', async (lab, id, find, replacement, wrongCall) => {
  const { failure } = await outcomeAfter(lab, id, [find, replacement]);
  expect(failure.counterexample.at(-1)).toMatch(wrongCall);
});

it.each([
  ['write', 'count < bytes.length', 'false'],
  ['all', '[...this.errors]', 'this.errors.slice(1)'],
])('multi-failures ends with %s if that loses an error', async (method, find, replacement) => {
  const { failure } = await outcomeAfter(1, 'multi-failures', [find, replacement]);
  expect(failure.counterexample.findLast((line) => !line.startsWith(' '))).toContain(`.${method}(`);
});

it('passes a check in which only a setup call has a wrong answer', async () => {
  const { verdict } = await outcomeAfter(4, 'ac-report', [
    'rnd: this.vrnd, val: this.vval',
    "rnd: 0, val: ''",
  ]);
  expect(verdict).toBe('pass');
});
