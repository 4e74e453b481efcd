import { expect, it, onTestFinished, vi } from 'vitest';
import { SkippedTests } from './skipped-tests.ts';

const reporter = new SkippedTests({
  linux: undefined,
  jail: { reason: 'A is missing', remedy: 'install A' },
  openssl: { reason: 'B is missing', remedy: 'install B' },
});

/** Ends a run with the tags of its skipped tests. */
function endRun(noSkips: string, ...skipped: string[][]) {
  vi.stubEnv('CI', 'true');
  vi.stubEnv('LAB_NO_SKIPS', noSkips);
  const print = vi.fn();
  vi.stubGlobal('console', { log: print, error: print });
  const before = process.exitCode;
  onTestFinished(() => {
    process.exitCode = before;
  });
  process.exitCode = 0;
  reporter.onTestRunEnd([{ children: { allTests: () => skipped.map((tags) => ({ tags })) } }]);
  return { lines: print.mock.calls.flat(), exitCode: process.exitCode };
}

it('skips only the tags with an obstacle', () => {
  expect(reporter.tags).toStrictEqual([
    { name: 'linux' },
    { name: 'jail', skip: true },
    { name: 'openssl', skip: true },
  ]);
});

it('gives the count, the reasons and the remedies in one line', () => {
  expect(endRun('', ['openssl', 'jail'], ['linux', 'jail'], [])).toEqual({
    lines: ['Skipped 2 tests, because A is missing and B is missing. To run them, install A and install B.'],
    exitCode: 0,
  });
});

it('fails the run with LAB_NO_SKIPS=1', () => {
  expect(endRun('1', ['jail'])).toEqual({ lines: [expect.stringContaining('Skipped 1 test,')], exitCode: 1 });
});

it('ignores tests that were skipped for other reasons', () => {
  expect(endRun('1', [], ['linux'])).toEqual({ lines: [], exitCode: 0 });
});
