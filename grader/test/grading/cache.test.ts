import { rmSync, writeFileSync } from 'node:fs';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Cache } from '../../src/term/grading/cache.ts';
import { reusedResult } from '../../src/term/grading/official-result.ts';
import { scratchFolder } from '../scratch-folder.ts';
import {
  lab,
  outcome,
  overlay,
  provenance,
  result,
  terms,
  withGrading,
  writeResult,
} from './sample-results.ts';

const COMMIT = 'a'.repeat(40);
const finished = result([
  outcome('highest-leads', { steps: 40, worlds: 7 }),
  outcome('leader-always-right', { verdict: 'fail' }),
]);

let folder = '';
beforeEach(() => {
  folder = scratchFolder();
});

describe('the cache', () => {
  it('finds a result by commit', () => {
    writeResult(folder, finished);
    const cache = new Cache(folder);
    expect(cache.ofCommit(lab, 'group-1', COMMIT, terms)?.checks).toEqual(finished.checks);

    const sameFileName = `${COMMIT.slice(0, 12)}${'b'.repeat(28)}`;
    expect(cache.ofCommit(lab, 'group-1', sameFileName, terms)).toBeUndefined();
    expect(cache.ofCommit(lab, 'group-2', COMMIT, terms)).toBeUndefined();
  });

  it('ignores results of another lab version or Node version', () => {
    writeResult(folder, finished);
    const cache = new Cache(folder);
    expect(cache.ofCommit({ ...lab, checks: [] }, 'group-1', COMMIT, terms)).toBeUndefined();
    writeResult(folder, { ...finished, tool: { ...finished.tool, node: 'v1.2.3' } });
    expect(cache.ofCommit(lab, 'group-1', COMMIT, terms)).toBeUndefined();
  });

  it.each([
    { toolHash: 'x' },
    { seeds: [3, 4] },
    { seeds: [3] },
    { sandbox: 'none' as const },
    { passAbove: 50 },
    { passAt: 61 },
    { needsApproval: true },
  ])('ignores results if the terms change to %j', (change) => {
    writeResult(folder, finished);
    expect(new Cache(folder).ofCommit(lab, 'group-1', COMMIT, { ...terms, ...change })).toBeUndefined();
  });

  it('finds a result of the same files, also by another owner', () => {
    const path = writeResult(folder, finished);
    const cache = new Cache(folder);
    expect(cache.ofFiles(lab, overlay.hash, terms)).toEqual(finished);
    expect(cache.ofFiles(lab, 'e'.repeat(64), terms)).toBeUndefined();
    expect(cache.ofFiles(lab, overlay.hash, { ...terms, seeds: [3, 4] })).toBeUndefined();

    rmSync(path);
    expect(cache.ofFiles(lab, overlay.hash, terms)).toBeUndefined();
    const other = withGrading(finished, { owner: 'group-2' });
    cache.wrote(other, writeResult(folder, other));
    expect(cache.ofFiles(lab, overlay.hash, terms)?.grading?.owner).toBe('group-2');
  });

  it('parses as little for a row if more owners have the same files', () => {
    const parseCount = (ownerCount) => {
      for (let i = 0; i < ownerCount; i++)
        writeResult(folder, withGrading(finished, { owner: `group-${i}` }));
      const cache = new Cache(folder);
      cache.ofFiles(lab, overlay.hash, terms);
      const parse = vi.spyOn(JSON, 'parse');
      expect(cache.ofFiles(lab, overlay.hash, terms)).toBeDefined();
      const count = parse.mock.calls.length;
      parse.mockRestore();
      return count;
    };
    expect(parseCount(2)).toBe(parseCount(8));
  });

  it('ignores results that are provisional, of an unreadable submission, or malformed', () => {
    const cache = new Cache(folder);
    const path = writeResult(folder, result([outcome('highest-leads', { verdict: 'inconclusive' })]));
    expect(cache.ofCommit(lab, 'group-1', COMMIT, terms)).toBeUndefined();
    const problem = { kind: 'submission' as const, path: '', line: 0, column: 0, message: 'gone' };
    writeResult(folder, { ...finished, problems: [problem] });
    expect(cache.ofCommit(lab, 'group-1', COMMIT, terms)).toBeUndefined();
    writeFileSync(path, '{"schema":"lab-result/1"');
    expect(cache.ofCommit(lab, 'group-1', COMMIT, terms)).toBeUndefined();
  });
});

it('a reused result has the score of the original, and its own owner and flags', () => {
  const limited = { ...finished, limit: { points: 60, check: 'highest-leads', text: 'two leaders' } };
  const copy = reusedResult(
    lab,
    { ...overlay, flags: ['a link'] },
    limited,
    { ...provenance, owner: 'other' },
    terms,
  );
  expect(copy).toMatchObject({ limit: limited.limit, flags: ['a link'], grading: { owner: 'other' } });
  expect(reusedResult(lab, overlay, copy, provenance, terms)).toEqual(limited);
});

it('a change of safetyLimit outdates only the results that depend on it', () => {
  const isValid = (safetyLimit, now) => {
    writeResult(folder, { ...finished, safetyLimit });
    return new Cache(folder).ofCommit(lab, 'group-1', COMMIT, { ...terms, safetyLimit: now }) !== undefined;
  };
  expect([isValid(true, true), isValid(false, undefined), isValid(undefined, true)]).not.toContain(false);
  expect([isValid(true, undefined), isValid(false, true)]).not.toContain(true);
});

it('the run of a deduction is loaded only with the complete result', () => {
  const failure = { kind: 'property', message: 'wrong', counterexample: ['a step'] };
  const deductions = [{ requirement: '3.1', points: 2, check: 'highest-leads', failure }];
  writeResult(folder, { ...finished, deductions });
  const cache = new Cache(folder);
  expect(cache.ofCommit(lab, 'group-1', COMMIT, terms)?.deductions[0].failure.counterexample).toEqual([]);
  expect(cache.ofFiles(lab, overlay.hash, terms)?.deductions).toEqual(deductions);
});
