import { existsSync, linkSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DEFAULT_DATE, writeRepository } from '../../src/authoring/handout/repository.ts';
import { updateLearner } from '../../src/authoring/learn/update.ts';
import { hashesOf, MANIFEST } from '../../src/course/assignment-manifest.ts';
import { git } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

const [CODE, GIVEN] = ['skeletons/a/code.ts', 'skeletons/a/given.ts'];
const PATHS = ['README.md', 'guide.md', 'tool.js', CODE, GIVEN];

function treeOf(text: string, paths = PATHS, version = '1.0.0') {
  const tree = new Map(paths.map((path) => [path, Buffer.from(text)]));
  const manifest = {
    schema: 'lab-handout/1',
    tool: { name: 'labs', version },
    isSelfStudy: true,
    labs: [],
    student: ['skeletons'],
    given: [GIVEN],
    files: hashesOf(tree),
  };
  return tree.set(MANIFEST, Buffer.from(JSON.stringify(manifest)));
}

function learner(tree = treeOf('old')) {
  const folder = scratchFolder();
  writeRepository(folder, tree, 'Add the labs');
  return {
    folder,
    read: (path: string) => readFileSync(join(folder, path), 'utf8'),
    write: (path: string) => writeFileSync(join(folder, path), 'hers'),
    update: (next = treeOf('new'), entries = []) => updateLearner(folder, next, DEFAULT_DATE, entries),
  };
}

it('leaves her committed, staged, edited and new files as they are', async () => {
  const { folder, read, write, update } = learner(treeOf('old', [...PATHS, 'gone.js']));
  write('README.md');
  await git(folder, 'commit', '-qam', 'My notes');
  for (const path of [CODE, 'guide.md', 'added.md']) write(path);
  await git(folder, 'add', CODE);
  const status = await git(folder, 'status', '--porcelain');
  const next = treeOf('new', [...PATHS, 'added.md', 'skeletons/a/more.ts']);

  const { changed, kept } = update(next);

  expect(kept.toSorted()).toEqual(['README.md', 'added.md', 'guide.md', CODE]);
  expect(changed.toSorted()).toEqual(['gone.js', GIVEN, 'skeletons/a/more.ts', 'tool.js']);
  expect(kept.map(read)).toEqual(['hers', 'hers', 'hers', 'hers']);
  expect([read('tool.js'), read(GIVEN), existsSync(join(folder, 'gone.js'))]).toEqual(['new', 'new', false]);
  expect(await git(folder, 'status', '--porcelain')).toBe(status);
  expect(await git(folder, 'log', '--format=%s')).toMatch(/^Update the labs.*\nMy notes\nAdd the labs$/);
  const head = await git(folder, 'rev-parse', 'HEAD');
  expect(update(next)).toEqual({ changed: [], kept: ['README.md', 'guide.md'], restored: [] });
  expect(await git(folder, 'rev-parse', 'HEAD')).toBe(head);
});

it('updates a kept file once she has undone her edit', async () => {
  const { folder, read, write, update } = learner();
  write('guide.md');
  update();
  await git(folder, 'checkout', 'guide.md');
  expect(update()).toEqual({ changed: ['guide.md'], kept: [], restored: [] });
  expect(read('guide.md')).toBe('new');
});

it('replaces a file in one step, and never writes into it', () => {
  const { folder, read, update } = learner();
  linkSync(join(folder, 'tool.js'), join(folder, 'same-file'));
  update();
  expect([read('tool.js'), read('same-file')]).toEqual(['new', 'old']);
});

it('restores a deleted tool, but no starter file that the labs can do without', () => {
  const { folder, read, update } = learner();
  for (const path of ['tool.js', CODE]) rmSync(join(folder, path));
  expect(update(treeOf('old')).changed).toEqual(['tool.js']);
  expect(read('tool.js')).toBe('old');
});

it.each(['old\n', 'old\r\n'])('updates the unchanged starter file %j', async (text) => {
  const { folder, read, update } = learner(treeOf('old\n'));
  writeFileSync(join(folder, CODE), text);
  expect(update(treeOf('old\n')).changed).toEqual([]);
  expect(update().kept).toEqual([]);
  expect([read(CODE), await git(folder, 'status', '--porcelain')]).toEqual(['new', '']);
});

it('updates a starter file that an earlier update has listed, but left in place', async () => {
  const { folder, read, update } = learner();
  for (const [path, content] of treeOf('new')) if (path !== CODE) writeFileSync(join(folder, path), content);
  await git(folder, 'commit', '-qam', 'Update the labs to version 11.0.0');
  expect(update().changed).toEqual([CODE]);
  expect(read(CODE)).toBe('new');
});

it.each([
  [['add', CODE], ':'],
  [['commit', '-qam', 'Mine'], 'HEAD:'],
])('keeps work that only git %j has, and restores it if the lab needs it', async (save, version) => {
  const { folder, read, write, update } = learner();
  write(CODE);
  await git(folder, ...save);
  writeFileSync(join(folder, CODE), 'old');
  expect(update().kept).toEqual([CODE]);
  rmSync(join(folder, CODE));
  expect(update(treeOf('new'), [CODE])).toEqual({ changed: [], kept: [], restored: [CODE] });
  expect([read(CODE), await git(folder, 'show', version + CODE)]).toEqual(['hers', 'hers']);
});

it('brings back the starter files that the checks load, and those that these import', async () => {
  const [imported, spare, link] = ['imported', 'spare', 'link'].map((name) => `skeletons/a/${name}.ts`);
  const tree = treeOf("import './imported.ts';", [...PATHS, imported, spare, link]);
  const { folder, read, update } = learner(tree);
  await git(folder, 'rm', '-q', CODE, imported, spare, link);
  await git(folder, 'commit', '-qm', 'Tidy up');
  symlinkSync(join(folder, 'unmounted'), join(folder, link), 'junction');
  expect(update(tree, [CODE, link]).changed).toEqual([CODE, imported]);
  expect([read(CODE), existsSync(join(folder, spare))]).toEqual([String(tree.get(CODE)), false]);
});

it('changes no file if git fails', () => {
  const { read, write, update } = learner();
  write('.git/index.lock');
  expect(update).toThrow('No file was changed');
  expect(read('tool.js')).toBe('old');
});

it('refuses to go back to an older version', () => {
  expect(learner(treeOf('old', PATHS, '999.0.0')).update).toThrow('has version 999.0.0');
});
