import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LanguageClient, MAX_ANSWER_MS } from '../../../src/playground/editor/language/client.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function start() {
  const worker = { postMessage: vi.fn(), terminate: vi.fn() };
  const statuses = [];
  const client = new LanguageClient(worker, 'types.json', (status) => statuses.push(status));
  const reply = (data) => worker.onmessage({ data });
  return { worker, statuses, reply, ask: () => client.ask('errors', undefined, []) };
}

it('has no answer, and sets no limit, while the compiler is on its way', async () => {
  const { ask, statuses } = start();
  expect(await ask()).toBeUndefined();
  vi.advanceTimersByTime(10 * MAX_ANSWER_MS);
  expect(statuses).toEqual([]);
});

it('gives each question its own answer and its own time', async () => {
  const { ask, reply, statuses } = start();
  reply({ type: 'ready' });
  const answers = Promise.all([ask(), ask()]);
  for (const answer of ['first', 'second']) {
    vi.advanceTimersByTime(MAX_ANSWER_MS - 1);
    reply({ type: 'answer', answer });
  }
  vi.advanceTimersByTime(10 * MAX_ANSWER_MS);
  expect(await answers).toEqual(['first', 'second']);
  expect(statuses).toEqual([{ type: 'ready' }]);
});

it.each([
  ['hangs', () => vi.advanceTimersByTime(1), /took over 20 seconds/],
  ['throws', ({ reply }) => reply({ type: 'failed', reason: 'out of stack' }), /out of stack/],
  ['fails to load', ({ worker }) => worker.onerror({}), /couldn't be downloaded/],
])('ends a worker that %s, says why, and settles all questions', async (_what, fail, reason) => {
  const started = start();
  const { ask, reply, statuses, worker } = started;
  reply({ type: 'ready' });
  const first = ask();
  vi.advanceTimersByTime(MAX_ANSWER_MS - 1);
  const second = ask();
  fail(started);
  expect(worker.terminate).toHaveBeenCalled();
  expect(statuses.at(-1)).toEqual({ type: 'stopped', reason: expect.stringMatching(reason) });
  expect(await Promise.all([first, second, ask()])).toEqual([undefined, undefined, undefined]);
});
