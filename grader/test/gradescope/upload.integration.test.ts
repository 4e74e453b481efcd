import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeFiles } from '../../src/authoring/handout/repository.ts';
import { readLab, skeletonFolder } from '../../src/course/catalogue.ts';
import { readUpload } from '../../src/submissions/read-folder.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const FILE = 'leader-node.ts';
const starter = readFileSync(join(skeletonFolder(readLab(3)), FILE), 'utf8');

function read(files: Record<string, string>, lab = 3) {
  const folder = scratchFolder();
  writeFiles(folder, new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])));
  return readUpload(folder, readLab(lab));
}

it.each([
  '',
  'my lab (1)/',
  'a/b/',
  'skeletons/lab3-failure-detector/',
  'repo-main/skeletons/lab3-failure-detector/',
])('finds the lab in "%s"', (prefix) => {
  const found = read({
    [prefix + FILE]: 'mine',
    [`__MACOSX/${prefix}${FILE}`]: 'x',
    [`${prefix}._${FILE}`]: 'x',
  });
  expect(found).toMatchObject({ prefix, files: [{ path: FILE, text: 'mine' }] });
});

it('prefers work to starter code, and rejects two versions', () => {
  expect(read({ [`a/${FILE}`]: starter, [`b/${FILE}`]: 'mine' }).prefix).toBe('b/');
  expect(() => read({ [`a/${FILE}`]: 'old', [`b/${FILE}`]: 'new' })).toThrow('a/ and b/');
});

it('ignores files with the same name in other labs', () => {
  expect(() => read({ [`lab4-paxos/${FILE}`]: 'mine' })).toThrow('no files of this lab');
});

it('puts loose files back into their subfolders', () => {
  expect(read({ 'rot13.ts': 'a', 'mutex.ts': 'b' }, 1).files).toContainEqual({
    path: 'concurrency/mutex.ts',
    text: 'b',
  });
});

it.each([
  ['--gradescope --out a.zip', 'one lab'],
  ['--gradescope --lab 3,4 --out a.zip', 'one lab'],
  ['--gradescope --lab 3 --out folder', 'zip file'],
  ['--gradescope --lab 3 --out a.zip --timeout 600', 'minutes'],
  ['--gradescope --lab 3 --update clone', 'exclude'],
  ['--hidden --out folder', '--gradescope'],
])('handout rejects %s', async (args, message) => {
  const folder = scratchFolder();
  expect(await runCommand(folder, 'handout', ...args.split(' '))).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(message),
  });
  expect(readdirSync(folder)).toEqual([]);
});
