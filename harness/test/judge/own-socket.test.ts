import fc from 'fast-check';
import { expect, it } from 'vitest';
import { property } from '../../src/checks/property.ts';
import { judgeTask } from '../../src/judge/judge-processes.ts';
import { OwnSocketError } from '../../src/sockets/errors.ts';

const error = new OwnSocketError(new Error('send EMSGSIZE'));
const fail = (): Promise<void> => Promise.reject(error);

it.each([
  ['an example', fail],
  ['a property', property([fc.nat()], fail)],
])('%s is inconclusive if its own socket fails', async (_kind, body) => {
  const task = { id: 'a', check: 'a', code: '' };
  const { outcome } = await judgeTask(task, body, { exports: {}, seeds: [1] }, '', 60_000);
  expect(outcome).toMatchObject({ verdict: 'inconclusive', cause: 'not-run', reason: error.message });
  expect(outcome.failure).toBeUndefined();
});
