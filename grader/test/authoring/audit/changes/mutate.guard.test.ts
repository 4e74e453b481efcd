import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCommand } from '../../../run-command.ts';
import { scratchFolder } from '../../../scratch-folder.ts';

const audit = (...args) =>
  runCommand(join(import.meta.dirname, '..', '..', '..', '..', '..'), 'audit', ...args);

it('samples changes of a real lab, and judges the saved ones again', async () => {
  const [first, second] = ['first.json', 'second.json'].map((name) => join(scratchFolder(), name));
  const read = (file) => JSON.parse(readFileSync(file, 'utf8')).changes;
  const quick = ['--effort', '0', '--jobs', '1'];
  const { stdout } = await audit('lab4', '--mutate', '8', '--only', 'reference', ...quick, '--save', first);
  expect(stdout).toMatch(/changes to lab4 +8\ndon't compile +0\n/);
  const changes = read(first);
  expect(new Set(changes.map(({ name }) => name)).size).toBe(8);
  const stopped = changes.find(({ verdict }) => verdict === 'caught' || verdict === 'stuck');
  expect(stopped).toMatchObject({ base: 'reference', edit: expect.stringContaining(' → ') });

  const again = await audit(
    'lab4',
    '--mutate',
    '--sample',
    first,
    '--only',
    stopped.name,
    ...quick,
    '--save',
    second,
  );
  expect(again.exitCode).toBe(0);
  expect(read(second)).toEqual([stopped]);

  // Without its insertions, the change is the reference, which passes.
  const escaping = { ...stopped, insertions: [], harm: { check: 'pn-other', seed: 7 } };
  writeFileSync(second, JSON.stringify({ ...JSON.parse(readFileSync(first, 'utf8')), changes: [escaping] }));
  const found = await audit('lab4', '--mutate', '--sample', second, ...quick);
  expect(found.exitCode).toBe(1);
  expect(found.stdout).toContain(`✗ ${stopped.name} ${stopped.path}:${stopped.line} gets 100 points`);
  expect(found.stdout).toContain(`${stopped.edit}\n    pn-other shows harm with the seed 7`);
  expect(found.stdout).toContain('Harmful changes that pass: 1 of 1 (100.0 %)');

  expect(await audit('lab5', '--mutate', '--sample', first)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('has changes of lab4'),
  });
});

it.each([
  ['lab4 --mutate 0', /--mutate requires a whole number/],
  ['lab4 --effort 3', /--effort requires --mutate/],
  ['lab4 --mutate --vary 2', /either --mutate or --vary/],
  ['lab4 --mutate --class unsafe', /--only, not --class/],
  ['4,5 --mutate --save x.json', /only one lab/],
  ['lab4 --mutate --only nobody', /No change of lab4 matches/],
  ['lab1 --mutate', /requires a lab with guarantees/],
])('audit %s exits with 2', async (line, message) => {
  expect(await audit(...line.split(' '))).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(message),
  });
});
