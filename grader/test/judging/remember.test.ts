import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Outcome } from 'harness/runtime';
import { beforeEach, expect, it, vi } from 'vitest';
import { rememberFailures } from '../../src/judging/remember/failures.ts';
import { isViolation } from '../../src/judging/result/failure-record.ts';
import { SavedFailures } from '../../src/judging/result/saved-failures.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { broken, type Row, scored, UNSAFE } from './scored-lab.ts';

let memory: SavedFailures;
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'remember-'));
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
  memory = new SavedFailures('lab3', folder);
  cwd.mockRestore();
  return () => rmSync(folder, { recursive: true });
});

/** Returns what is saved after a check. `tries`: the verdicts of the replay and of the new search. */
function check(row: Omit<Row, 'points'>, ...tries: Outcome['verdict'][]) {
  const outcomes = tries.map((verdict) => ({
    saved: true,
    outcome: { id: 'c0', verdict, runs: 1, ms: 0, output: '' },
  }));
  rememberFailures(
    memory,
    scored([{ points: 9, ...row }]),
    { seeds: 0, replayed: 1, outcomes },
    memory.read(['c0']).saved,
  );
  return memory.read(['c0']).saved;
}

it('keeps a violation until a new search has passed', () => {
  check({ failure: UNSAFE });
  expect(check({}, 'pass', 'inconclusive')).toHaveLength(1);
  expect(check({}, 'pass', 'pass')).toEqual([]);
});

it('keeps a violation whose search is postponed', () => {
  check({ failure: UNSAFE });
  const extra = { seeds: 0, replayed: 1, outcomes: [], postponed: ['c0'] };
  rememberFailures(memory, scored([{ points: 9 }]), extra, memory.read(['c0']).saved);
  expect(memory.read(['c0']).saved).toHaveLength(1);
});

it('remembers a violation that another failure hides', () => {
  expect(check({ failure: broken() }).map(isViolation)).toEqual([false]);
  check({ failure: UNSAFE });
  expect(check({ failure: broken() }).map(isViolation)).toEqual([true]);
});

it('saves each wrong step of a check until it is fixed', () => {
  expect(check({ wrongSteps: [broken('3.1'), broken('3.2')] })).toHaveLength(2);
  expect(check({ wrongSteps: [broken('3.2')] })).toEqual([memory.find('requirement-3-2')]);
});

it('gives failures and wrong steps only to their own folder, however it is named', () => {
  const home = scratchFolder();
  mkdirSync(join(home, 'a'));
  symlinkSync(join(home, 'a'), join(home, 'link'), 'junction');
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(home);
  const [own, linked, other] = ['a', 'link/', 'b'].map((name) => new SavedFailures('lab3', join(home, name)));
  cwd.mockRestore();
  own.save('c0', false, UNSAFE);
  own.saveWrongStep('3.1', 'c0', UNSAFE);
  other.forget('c0');
  expect([other.has('c0'), other.read(['c0']).saved]).toEqual([false, []]);
  expect(linked.read(['c0']).saved).toMatchObject([{ folder: 'a' }, { folder: 'a' }]);

  other.save('c0', true, UNSAFE);
  expect([own.find('c0'), other.find('c0')]).toMatchObject([{ folder: 'a' }, { folder: 'b' }]);
  expect(other.pictureOf('c0')).not.toBe(own.pictureOf('c0'));
  own.forget('c0');
  expect([own.has('c0'), other.has('c0'), other.read(['c0']).saved.length]).toEqual([false, true, 1]);
  other.forget('c0');
  expect(other.has('c0')).toBe(false);
});
