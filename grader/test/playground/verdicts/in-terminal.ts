/** Checks files with `--check --json`, in the folder that `learn` makes. */
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { learnerTree } from '../../../src/authoring/learn/contents.ts';
import { command, root } from '../../handout/handout.ts';
import { scratchFolder } from '../../scratch-folder.ts';

function write(path: string, content: string | Buffer): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

export function makeLearnersFolder(): string {
  const folder = scratchFolder();
  for (const [path, content] of learnerTree(root, '../labs')) write(join(folder, path), content);
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}

export async function checkInTerminal(folder: string, { lab, files, only }) {
  const own = join(folder, 'skeletons', lab.manifest.folder);
  // Without the failures and files of the check before.
  for (const path of [own, join(folder, '.lab')]) rmSync(path, { recursive: true, force: true });
  for (const { path, text } of files) write(join(own, path), text);
  const options = ['--check', '--json', ...(only === undefined ? [] : ['--only', only])];
  const { stdout, stderr } = await command(folder, lab.manifest.id, ...options);
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout);
}
