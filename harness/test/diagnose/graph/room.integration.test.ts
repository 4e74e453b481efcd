import { expect, it } from 'vitest';
import { restartCopy } from '../../../src/checks/crashes/copy.ts';
import { answers, chainOf, nodeWith, start } from '../diagnose-text.ts';

/** The request 1 takes about a fifth of the evaluations that a recording can hold. */
const text = nodeWith(`onRequest(client, { n }) {
  for (let i = 0; n === 1 && i < 5000; i++);
  this.env.emit({ type: 'is', value: n + 40 });
}`);
const HEAVY = { type: 'n', n: 1 };
const disk = { node: 0, ids: [0], values: new Map(), time: 0 };

it.each([
  ['earlier simulations', () => start().request(9, 0, HEAVY)],
  ['copies', () => restartCopy(disk, (student, env) => new student.A(env)).request(9, HEAVY)],
])('shows the code of a failure, however much %s have run', async (_, work) => {
  const chain = await chainOf(text, () => {
    start();
    for (let i = 0; i < 12; i++) work();
    answers([2], 0)();
  });
  expect(chain).toContain('n + 40');
});
