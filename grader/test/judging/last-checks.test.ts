import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { LastChecks } from '../../src/judging/remember/last-checks.ts';
import { versionFile } from '../../src/judging/remember/version-file.ts';
import { failed } from '../reports/results.ts';
import { scratchFolder } from '../scratch-folder.ts';

let root: string;
beforeEach(() => {
  root = scratchFolder();
});

const open = (text: string, folder = 'impl', hash = 'h') =>
  new LastChecks(versionFile(root, { id: 'lab3', hash }, folder), [{ path: 'a.ts', text }]);
const checksOf = (...passing: boolean[]) =>
  passing.map((passes, i) => failed(i, 1, passes ? { verdict: 'pass', earned: 1, failure: undefined } : {}));

it('names the checks that the last edit broke, also when the check is repeated', () => {
  open('a').save(checksOf(true, false));
  for (let i = 0; i < 2; i++) {
    const last = open('b');
    expect(last.brokenByEdit(checksOf(false, false))).toEqual(['check-0']);
    last.save(checksOf(false, false));
  }
  expect(open('c').brokenByEdit(checksOf(false, false))).toEqual([]);
});

it('finds the lines that changed since a check last passed, or else in the last edit', () => {
  open('a\nb\nc\nd\ne').save(checksOf(true, false));
  open('A\nb\nc\nd\ne').save(checksOf(false, false));
  open('A\nB\nc\nd\ne').save(checksOf(false, false));
  const last = open('A\nB\n  c\r\ne');
  expect(last.changedFor('check-0')).toEqual({ 'a.ts': [1, 2, 3, 4] });
  expect(last.changedFor('check-1')).toEqual({ 'a.ts': [3, 4] });
});

it('keeps only the versions that it needs', () => {
  for (let i = 0; i < 10; i++) open(`${i}`).save(checksOf(true, i === 3));
  const { versions } = JSON.parse(readFileSync(join(root, 'last-checks', 'lab3.json'), 'utf8'));
  expect(versions.map(({ files }) => files['a.ts'])).toEqual(['9', '8', '3']);
});

it('ignores the checks of another folder', () => {
  open('a', 'other').save(checksOf(true));
  expect(open('b').changedFor('check-0')).toEqual({});
});

it("doesn't blame an edit after the checks have changed", () => {
  open('a', 'impl', 'old').save(checksOf(true));
  expect(open('b').brokenByEdit(checksOf(false))).toEqual([]);
});

it('says so if its file is damaged, and replaces it', () => {
  mkdirSync(join(root, 'last-checks'));
  writeFileSync(join(root, 'last-checks', 'lab3.json'), '{');
  const damaged = open('a');
  expect(damaged.notes).toEqual([expect.stringContaining('lab3.json')]);
  damaged.save(checksOf(true));
  expect(open('b').brokenByEdit(checksOf(false))).toEqual(['check-0']);
  expect(open('b').notes).toEqual([]);
});
