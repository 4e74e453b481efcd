import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CheckerError } from '../../../src/playground/checking/checked.ts';
import { Checker } from '../../../src/playground/checking/checker.ts';
import { MAX_SILENCE_MS, MAX_STOP_MS } from '../../../src/playground/checking/connection.ts';

let workers: FakeWorker[];

class FakeWorker {
  readonly received = [];
  isTerminated = false;
  onmessage;
  onerror;
  constructor() {
    workers.push(this);
  }
  postMessage(message) {
    this.received.push(message);
  }
  terminate() {
    this.isTerminated = true;
  }
  async send(data) {
    this.onmessage?.({ data });
    await pass(0);
  }
  get types() {
    return this.received.map(({ type }) => type);
  }
}

const pass = (ms) => vi.advanceTimersByTimeAsync(ms);
const urls = { checkWorker: 'w.js', checks: 'a/lab.json', judgeWorker: 'j.js', bundler: 'b', types: 't' };
const checked = { result: { flags: [] }, passedBefore: [], page: undefined };
const CHECKED = { type: 'end', end: { type: 'checked', checked } };
const EXPLAINED = { type: 'event', event: { type: 'explained', checked } };

let checker: Checker;
beforeEach(() => {
  workers = [];
  vi.useFakeTimers();
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('location', { href: 'http://127.0.0.1/solve/lab1.html' });
  checker = new Checker({ urls });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** `outcome` is the value or the error of the check, once there is one. */
async function start() {
  const stop = new AbortController();
  const check = { events: [], outcome: undefined, stop: () => stop.abort() };
  const settle = (outcome) => Object.assign(check, { outcome });
  checker.check([], {}, ({ type }) => check.events.push(type), stop.signal).then(settle, settle);
  await pass(0);
  return check;
}

it('loads its lab before the first check, and keeps its worker', async () => {
  expect(workers[0].received).toMatchObject([{ urls: { checks: 'http://127.0.0.1/solve/a/lab.json' } }]);
  for (let i = 0; i < 2; i++) {
    const check = await start();
    await workers[0].send(CHECKED);
    expect(check.outcome).toBe(checked);
  }
  await pass(2 * MAX_SILENCE_MS);
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([false]);
});

it.each([
  ['has loaded', false, [{ type: 'loaded' }]],
  ['has loaded, and ended the check that waited', true, [{ type: 'loaded' }, CHECKED]],
  ['could not load', true, [{ type: 'unavailable', message: 'offline' }]],
])('is warmed up once its worker %s', async (_, isChecking, messages) => {
  const onWarm = vi.fn();
  void checker.warmedUp.then(onWarm);
  if (isChecking) await start();
  for (const message of messages) {
    expect(onWarm).not.toHaveBeenCalled();
    await workers[0].send(message);
  }
  expect(onWarm).toHaveBeenCalled();
});

it('stops at once, and gives the next check nothing of the stopped one', async () => {
  const first = await start();
  first.stop();
  const second = await start();
  expect(first.outcome.name).toBe('AbortError');
  await workers[0].send(EXPLAINED);
  expect(workers[0].types).toEqual(['load', 'check', 'stop']);
  await workers[0].send(CHECKED);
  expect(workers[0].types).toEqual(['load', 'check', 'stop', 'check']);
  expect([first.events, second.events, second.outcome]).toEqual([['loading'], [], undefined]);
});

it('lets a new check replace one that runs or waits', async () => {
  const checks = [await start(), await start(), await start()];
  await workers[0].send({ type: 'end', end: { type: 'stopped' } });
  await workers[0].send(CHECKED);
  expect(checks.map(({ outcome }) => outcome.name ?? outcome)).toEqual(['AbortError', 'AbortError', checked]);
  expect(workers[0].types).toEqual(['load', 'check', 'stop', 'check']);
});

it('replaces a worker that ignores a stop', async () => {
  (await start()).stop();
  const next = await start();
  await pass(MAX_STOP_MS / 2);
  await workers[0].send({ type: 'alive' });
  await pass(MAX_STOP_MS / 2);
  expect(workers[0].isTerminated).toBe(true);
  await workers[1].send(CHECKED);
  expect(next.outcome).toBe(checked);
});

it('waits for a slow download and a long check, but ends a silent worker', async () => {
  const check = await start();
  await pass(3 * MAX_SILENCE_MS);
  for (let i = 0; i < 4; i++) {
    await workers[0].send({ type: 'alive' });
    await pass(MAX_SILENCE_MS / 2);
  }
  expect(check.outcome).toBeUndefined();
  await pass(MAX_SILENCE_MS / 2);
  expect(check.outcome).toBeInstanceOf(CheckerError);
  expect(check.outcome.message).toContain("didn't respond for 30 seconds");
  expect(workers[0].isTerminated).toBe(true);
});

it('keeps the result if the compiler then hangs, and shows its runs with a new worker', async () => {
  const check = await start();
  await workers[0].send(EXPLAINED);
  await pass(MAX_SILENCE_MS);
  expect(check.outcome.result.flags).toEqual([
    expect.stringContaining('Type warnings and hints are not shown'),
  ]);
  void checker.runOf('a-check', new AbortController().signal);
  await pass(0);
  expect(workers[1].received[1]).toEqual({
    type: 'run',
    name: 'a-check',
    order: workers[0].received[1].order,
  });
});

it.each([
  ['whose script is gone', (worker) => worker.onerror({}), 'reload the page'],
  ['that throws', (worker) => worker.onerror({ message: 'oops' }), 'Internal error: oops'],
  ['without its lab', (worker) => worker.send({ type: 'unavailable', message: 'no lab' }), 'no lab'],
])('reports a worker %s, and starts another for the next check', async (_what, breakIt, text) => {
  // Before a check, there is nothing to report yet.
  await breakIt(workers[0]);
  const check = await start();
  await breakIt(workers[1]);
  await pass(0);
  expect(check.outcome.message).toContain(text);
  await start();
  expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, false]);
});
