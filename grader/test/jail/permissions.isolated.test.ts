// @module-tag unix
import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { checkPermissions, findUnreadable, unreadablePartOf } from '../../src/jail/permissions.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** Called after a folder was listed. */
let onList = () => {};
vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  const readdirSync = (path: string) => {
    const names = fs.readdirSync(path);
    onList();
    return names;
  };
  return { ...fs, readdirSync };
});

let folder = '';
beforeEach(() => {
  onList = () => {};
  folder = scratchFolder();
  // This doesn't matter: the jail mounts the repositories in the folder.
  chmodSync(folder, 0o700);
});

/** Creates a bare repository, without content. */
function repository(name: string): string {
  const path = join(folder, name);
  mkdirSync(join(path, 'objects', 'ab'), { recursive: true });
  for (const file of ['HEAD', 'description', 'objects/ab/c'])
    writeFileSync(join(path, file), '', { mode: 0o644 });
  for (const part of ['', 'objects', 'objects/ab']) chmodSync(join(path, part), 0o755);
  return path;
}

function lock(path: string): string {
  chmodSync(path, 0);
  return path;
}

it('finds an unreadable part of a repository that git needs', () => {
  const path = repository('ada.git');
  lock(join(path, 'description'));
  expect(unreadablePartOf(path)).toBeUndefined();
  const object = lock(join(path, 'objects', 'ab', 'c'));
  expect(unreadablePartOf(path)).toBe(object);
});

it('stops grading if most repositories are unreadable, and says how to fix it', () => {
  const [ada, bob, cleo] = ['ada.git', 'bob.git', 'cleo.git'].map(repository) as [string, string, string];
  lock(join(ada, 'HEAD'));
  checkPermissions([ada, bob, cleo, join(folder, 'missing')]);
  lock(join(cleo, 'HEAD'));
  const check = () => checkPermissions([ada, bob, cleo]);
  expect(check).toThrow(`2 of 3 repositories, such as ${join(ada, 'HEAD')}`);
  expect(check).toThrow(`chmod -R a+rX ${folder}`);
});

it('ignores files that disappear meanwhile', () => {
  chmodSync(folder, 0o755);
  const file = join(folder, 'temporary');
  writeFileSync(file, '');
  onList = () => rmSync(file, { force: true });
  expect(findUnreadable(folder)).toBeUndefined();
});

it("ignores Node's code cache among the packages", () => {
  const path = repository('node_modules');
  mkdirSync(join(path, '.cache'));
  lock(join(path, '.cache'));
  expect(findUnreadable(path)).toBeUndefined();
});
