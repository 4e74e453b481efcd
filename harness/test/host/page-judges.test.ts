/** The channel to a judge in a page, with a worker that the test plays. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { IDLE_MS, prepareJudges, SPARE_COUNT, startJudge } from '../../src/host/page/judges.ts';

let workers: PlayedWorker[];
let programCount = 0;

class PlayedWorker {
  isTerminated = false;
  onmessage;
  onerror;

  constructor() {
    workers.push(this);
  }
  postMessage() {}
  terminate() {
    this.isTerminated = true;
  }
  write(type) {
    this.onmessage({ data: { type: 'record', json: JSON.stringify({ type }) } });
  }
}

/** Each test has its own program, so that it gets no spare worker of another. */
const newProgram = () => `judge-${++programCount}.js`;

function watchedJudge() {
  const judge = startJudge({ program: newProgram(), heapMiB: 1 });
  const worker = workers[0];
  const records = [];
  judge.onRecord = (record) => records.push(record);
  judge.sendJob({});
  worker.onmessage({ data: { type: 'watch', limitMs: 2000 } });
  return { judge, worker, records };
}

beforeEach(() => {
  workers = [];
  vi.stubGlobal('Worker', PlayedWorker);
  vi.useFakeTimers();
});
afterEach(async () => {
  for (const worker of workers) worker.onerror(new Event('error'));
  await vi.runAllTimersAsync();
  vi.useRealTimers();
});

it('ends a worker that makes no progress, and reports a stall', () => {
  const { worker, records } = watchedJudge();
  vi.advanceTimersByTime(9000);
  worker.write('alive');
  vi.advanceTimersByTime(9000);
  expect(worker.isTerminated).toBe(false);
  vi.advanceTimersByTime(1000);
  expect(worker.isTerminated).toBe(true);
  expect(records.at(-1)).toEqual({ type: 'stalled', cause: 'loop', frames: [] });
});

it('lets a worker wait for its next job, and then watches it again', () => {
  const { judge, worker } = watchedJudge();
  worker.write('waiting');
  vi.advanceTimersByTime(600_000);
  expect(worker.isTerminated).toBe(false);
  judge.sendJob({});
  vi.advanceTimersByTime(10_000);
  expect(worker.isTerminated).toBe(true);
});

it('ends a worker at a signal, and leaves no timer', async () => {
  const { judge, worker } = watchedJudge();
  const controller = new AbortController();
  judge.stopOn(controller.signal);
  controller.abort();
  judge.guard(1000);
  expect(await judge.ended).toMatchObject({ ending: 'stopped' });
  vi.advanceTimersByTime(IDLE_MS);
  expect([worker.isTerminated, vi.getTimerCount()]).toEqual([true, 0]);
});

it('blames no submission for a worker that could not be downloaded', async () => {
  const { judge, worker } = watchedJudge();
  worker.onerror(new Event('error'));
  expect(await judge.ended).toMatchObject({ hasStarted: false, exit: expect.stringContaining('reload') });
});

it.each([
  ['uses the spare worker', false, 1],
  ['replaces a spare worker that could not be downloaded', true, 2],
])('%s', (_, hasFailed, workerCount) => {
  const program = newProgram();
  prepareJudges(program, 1);
  if (hasFailed) workers[0].onerror(new Event('error'));
  expect(startJudge({ program, heapMiB: 1 }).isListening).toBe(true);
  expect(workers).toHaveLength(workerCount);
});

it('loads spare workers only once no judge runs', async () => {
  const start = { program: newProgram(), heapMiB: 1 };
  for (const judge of [startJudge(start), startJudge(start)]) {
    await vi.advanceTimersByTimeAsync(2 * IDLE_MS);
    expect(workers).toHaveLength(2);
    judge.stop();
  }
  await vi.advanceTimersByTimeAsync(IDLE_MS);
  expect(workers).toHaveLength(2 + SPARE_COUNT);
  for (let i = 0; i < SPARE_COUNT; i++) startJudge(start);
  expect(workers).toHaveLength(2 + SPARE_COUNT);
});
