import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { writeFile } from '../../src/files/write.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** No system has process ids this large. */
const DEAD_PROCESS = 2 ** 30;

let folder = '';
beforeEach(() => {
  folder = scratchFolder();
});

it('writes files that only their owner can read', () => {
  writeFile(join(folder, 'new', 'a.json'), '{}');
  expect(statSync(join(folder, 'new')).mode & 0o077).toBe(0);
  expect(statSync(join(folder, 'new', 'a.json')).mode & 0o077).toBe(0);
});

it('keeps the permissions of an existing file', () => {
  const path = join(folder, 'shared.csv');
  writeFileSync(path, 'old');
  chmodSync(path, 0o664);
  writeFile(path, 'new');
  expect(statSync(path).mode & 0o777).toBe(0o664);
});

it('deletes partial files of dead processes only', () => {
  for (const pid of [DEAD_PROCESS, process.ppid]) writeFileSync(join(folder, `a.json.${pid}.scratch`), '{');
  writeFile(join(folder, 'a.json'), '{}');
  expect(readdirSync(folder).sort()).toEqual(['a.json', `a.json.${process.ppid}.scratch`]);
});

it('leaves a folder unchanged if it cannot be replaced by a file', () => {
  mkdirSync(join(folder, 'a'));
  expect(() => writeFile(join(folder, 'a'), 'text')).toThrow(/a is a folder/);
  expect(readdirSync(folder)).toEqual(['a']);
});
