import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const root = join(import.meta.dirname, '..', '..', '..');

it.each([
  ['lab3 --chekc', /Unknown argument: chekc.*--help/],
  ['lab3 --check --impl /nowhere/at/all', /Folder not found: \/nowhere\/at\/all/],
  [`lab3 --check --impl ${join(root, '.github')}`, /\.github/],
  ['lab3 --check --seed x', /--seed .*whole number/],
  ['lab3 --check --seed', /seed/],
  ['lab3 --check --only zzz', /--only zzz/],
  // Inside the word "start".
  ['lab3 --check --only tart', /--only tart/],
  ['lab3 --check --solution --impl x', /--solution.*--impl|--impl.*--solution/],
  ['lab3 --check --runs 0', /--runs .*whole number/],
  ['lab3 --check --own-lab3', /own-lab3/],
  ['lab3 --json', /--json .*--check/],
  ['lab3 --replay .lab/none.json', /\.lab\/none\.json/],
  ['lab3 --check --replay x.json', /--check and --replay/],
  ['lab2 --serve http', /--serve http 8080/],
  ['lab3 --serve http 8080', /no servers/],
  ['lab5 --load', /^--load requires --cluster/],
  ['lab4 --check --explore', /--check and --explore/],
  ['lab4 --from x.json', /^--from requires --explore/],
  ['lab4 --explore --from .lab/none.json', /\.lab\/none\.json/],
  ['bench', /<what> is missing: all, sim, explore, linearizability/],
])('%s prints one error and exits with 2', async (line, message) => {
  const { stdout, stderr, exitCode } = await runCommand(scratchFolder(), ...line.split(' '));
  expect(stderr).toMatch(message);
  expect(stderr).not.toMatch(/^\s+at /m);
  expect(stdout).toBe('');
  expect(exitCode).toBe(2);
});
