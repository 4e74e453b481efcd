import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { linkPath, makeLink } from '../../src/authoring/learn/link.ts';
import { isInside } from '../../src/files/real-path.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('knows what is inside a folder, however it is spelled', () => {
  const home = scratchFolder();
  const root = join(home, 'clone');
  mkdirSync(root);
  symlinkSync(root, join(home, 'link'), 'junction');
  const paths = ['clone', 'clone/..site', 'link/new/deep', 'clone-2', 'other/new'];
  expect(paths.filter((path) => isInside(join(home, path), root))).toEqual(paths.slice(0, 3));
});

it('gives two folders of one name their own links', () => {
  const root = scratchFolder();
  const folders = [join(scratchFolder(), 'labs'), join(scratchFolder(), 'labs')];
  for (const folder of folders) {
    mkdirSync(folder);
    makeLink(join(root, linkPath(root, folder)), folder);
  }
  expect(folders.map((folder) => linkPath(root, folder))).toEqual(['.lab/learn/labs', '.lab/learn/labs-2']);
});
