import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findLeaksInRepository } from '../../src/authoring/handout/leak-scan.ts';
import { writeRepository } from '../../src/authoring/handout/repository.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { git, root } from './handout.ts';

const space = scratchFolder();

it('writes no assignment repository that contains a secret', async () => {
  const people = join(space, 'private');
  mkdirSync(people);
  // The handout of Lab 3 contains this name.
  writeFileSync(join(people, 'roster.csv'), 'name\nfailure detector\n');
  const out = join(space, 'leaking');
  const { stderr, exitCode } = await runCommand(
    root,
    ...['handout', '--lab', '3', '--out', out, '--private', people],
  );
  expect(stderr).toContain('labs/lab3-failure-detector/README.md: name in roster.csv');
  expect(exitCode).toBe(2);
  expect(existsSync(out)).toBe(false);
});

it("finds leaks in git's history, even in unreachable commits", async () => {
  const secrets = { sequences: new Map(), phrases: new Map([['a secret', 'the secret']]), files: new Map() };
  const repository = join(space, 'history');
  mkdirSync(repository);
  writeRepository(repository, new Map([['README.md', Buffer.from('Hello\n')]]), 'First');
  expect(findLeaksInRepository(repository, secrets)).toEqual([]);

  writeFileSync(join(repository, 'notes.md'), 'a secret');
  await git(repository, 'add', '.');
  await git(repository, 'commit', '-qm', 'Add notes');
  await git(repository, 'reset', '-q', '--hard', 'HEAD~1');
  expect(findLeaksInRepository(repository, secrets)).toEqual([
    { where: expect.stringMatching(/^blob /), what: 'the secret' },
  ]);

  await git(repository, 'commit', '-q', '--allow-empty', '-m', 'Tell a secret');
  expect(findLeaksInRepository(repository, secrets).map(({ where }) => where.split(' ')[0])).toContain(
    'commit',
  );
});
