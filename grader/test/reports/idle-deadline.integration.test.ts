import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { deadlineCommand } from '../../src/cli/staff/term/deadline.ts';
import { listFiles } from '../../src/files/list.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { watchInputs } from '../../src/term/gradebook/folder/version.ts';
import { writeInto } from '../gradebook/folders.ts';
import { adjustments, NOW, result, roster, termWith } from '../remedies/cases.ts';
import { runCommand } from '../run-command.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const reportIn = (folder) =>
  listFiles(join(folder, 'report')).map((path) => [path, readFileSync(join(folder, 'report', path), 'utf8')]);

it.each([
  ['nothing', {}],
  ['the roster', roster('Ida Alder,1,ada,,')],
  ['a new table', adjustments('a1,points,-5')],
  ['a result', result({ points: 64 })],
])('an idle deadline leaves what `report` writes, if someone edits %s while it runs', async (_, edit) => {
  vi.setSystemTime(NOW);
  const folder = termWith(result({ points: 100 }));
  await runCommand(folder, 'deadline', '--yes', '--by', 'ta', '--private', folder);
  const log = vi.spyOn(console, 'log').mockImplementation((text) => {
    if (text === '\nNothing new to release.') writeInto(folder, edit);
  });
  await deadlineCommand(readPolicy(folder), { yes: true, by: 'ta', private: folder, sandbox: 'none' });
  expect(log).toHaveBeenCalledWith('\nNothing new to release.');
  const left = reportIn(folder);
  await runCommand(folder, 'report', '--private', folder);
  expect(left).toEqual(reportIn(folder));
});

it('output is no input of a term, but a deleted file is', () => {
  const folder = termWith(result());
  const isCurrent = watchInputs(folder);
  writeInto(folder, { 'report/index.html': '', 'deadline.log': '', 'github-answers/a': '' });
  expect(isCurrent()).toBe(true);
  rmSync(join(folder, Object.keys(result())[0]));
  expect(isCurrent()).toBe(false);
});

it('a folder that can’t be looked through never counts as unchanged', () => {
  const folder = termWith({});
  symlinkSync(join(folder, 'missing'), join(folder, 'link'), 'junction');
  expect(watchInputs(folder)()).toBe(false);
});
