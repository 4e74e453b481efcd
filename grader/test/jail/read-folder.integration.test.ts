// @module-tag unix
import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import type { Overlay } from '../../src/submissions/overlay.ts';
import { readFolder } from '../../src/submissions/read-folder.ts';
import { UnreadableSubmission } from '../../src/submissions/selection.ts';
import { reference } from '../attacks/repository.ts';
import { scratchFolder } from '../scratch-folder.ts';

const lab = readLab(4);
const SOLUTION = reference('lab4');

let folder = '';
beforeEach(() => {
  folder = scratchFolder();
});
// Node can't delete folders that are nested too deeply.
afterEach(() => execFileSync('rm', ['-rf', folder]));

describe('a plain folder', () => {
  it('is rejected if it is nested too deeply', () => {
    // The full path exceeds the system's limit.
    const createFolders = `for (let i = 0; i < 400; i++) { require('fs').mkdirSync('folder-of-this-name'); process.chdir('folder-of-this-name'); }`;
    execFileSync(process.execPath, ['-e', createFolders], { cwd: folder });
    expect(() => readFolder(folder, [lab])).toThrow(UnreadableSubmission);
    expect(() => readFolder(folder, [lab])).toThrow(/50 levels/);
  });

  const limits = { entries: 20, depth: 50, mib: 1 };
  it('is rejected if it has too many entries', () => {
    for (let i = 0; i < 21; i++) mkdirSync(join(folder, `${i}`));
    expect(() => readFolder(folder, [lab], limits)).toThrow(/20 files and folders/);
  });

  it('is rejected if it is too large', () => {
    for (let i = 0; i < 5; i++) writeFileSync(join(folder, `${i}.bin`), Buffer.alloc(256 * 1024));
    expect(() => readFolder(folder, [lab], limits)).toThrow(/1 MiB/);
  });

  describe('with the files of one lab', () => {
    beforeEach(() => {
      for (const [path, text] of Object.entries(SOLUTION)) writeFileSync(join(folder, basename(path)), text);
    });
    const read = () => readFolder(folder, [lab]).labs.get('lab4') as Overlay;

    it('is read without given files, links and pipes', () => {
      const { files, flags } = read();
      expect(files).toHaveLength(Object.keys(SOLUTION).length);
      expect(flags).toEqual([]);
      symlinkSync('/etc/passwd', join(folder, 'passwd.ts'));
      execFileSync('mkfifo', [join(folder, 'pipe.ts')]);
      writeFileSync(join(folder, 'messages.ts'), 'export {};\n');
      expect(read().files).toEqual(files);
      expect(read().flags).toEqual([
        expect.stringContaining('messages.ts'),
        expect.stringMatching(/passwd\.ts .*pipe\.ts/),
      ]);
    });

    it('is rejected if a file is too large', () => {
      writeFileSync(join(folder, 'large.ts'), Buffer.alloc(1024 * 1024 + 1, 32));
      expect(read()).toBeInstanceOf(UnreadableSubmission);
    });
  });

  it('is rejected if it is a file', () => {
    const file = join(folder, 'a.ts');
    writeFileSync(file, '');
    expect(() => readFolder(file, [lab])).toThrow(UnreadableSubmission);
  });
});
