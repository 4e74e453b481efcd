import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { noteLearner } from '../../src/authoring/learn/learners.ts';
import { isInside, realPath } from '../../src/files/real-path.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('knows what is inside a folder, however it is spelled', () => {
  const home = scratchFolder();
  const root = join(home, 'clone');
  mkdirSync(root);
  symlinkSync(root, join(home, 'link'), 'junction');
  const paths = ['clone', 'clone/..site', 'link/new/deep', 'clone-2', 'other/new'];
  expect(paths.filter((path) => isInside(join(home, path), root))).toEqual(paths.slice(0, 3));
});

it('notes two folders of one name, and replaces the link of an earlier version', () => {
  const root = scratchFolder();
  const notes = join(root, '.lab/learn');
  const folders = [join(scratchFolder(), 'labs'), join(scratchFolder(), 'labs')];
  for (const folder of [notes, ...folders]) mkdirSync(folder, { recursive: true });
  symlinkSync(folders[0], join(notes, 'labs'), 'junction');
  for (const folder of folders) noteLearner(root, folder);
  const noted = readdirSync(notes).map((name) => readFileSync(join(notes, name), 'utf8'));
  expect(noted.sort()).toEqual(folders.map(realPath).sort());
});
