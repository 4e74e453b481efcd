import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readSubmission } from '../../src/load/source/read-submission.ts';

describe('readSubmission', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'submission-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));
  const write = (path: string, text = 'export {};') => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  const read = () => readSubmission(folder, ['**/*.ts']);

  it('returns matching files without tests, and lists other files', () => {
    for (const path of ['a.ts', 'sub/b.ts', 'notes.md', 'sub/c.js', 'a.test.ts', 'types.d.ts']) write(path);
    const { files, outside } = read();
    expect(files.map(({ path }) => path)).toEqual(['a.ts', 'sub/b.ts', 'types.d.ts']);
    expect(outside).toEqual(['notes.md', 'sub/c.js']);
  });

  it('skips node_modules and .git', () => {
    for (const path of ['a.ts', 'node_modules/x/b.ts', '.git/c.ts']) write(path);
    expect(read()).toMatchObject({ files: [{ path: 'a.ts' }], outside: [] });
  });

  it('ignores links', () => {
    write('a.ts');
    symlinkSync('/etc/passwd', join(folder, 'b.ts'));
    symlinkSync('/etc', join(folder, 'etc'));
    expect(read().files.map(({ path }) => path)).toEqual(['a.ts']);
  });

  it('accepts at most 60 files', () => {
    for (let i = 0; i < 60; i++) write(`f${i}.ts`);
    expect(read().files).toHaveLength(60);
    write('one-more.ts');
    expect(read).toThrow(/more than 60 files or 1 MiB/);
  });

  it('accepts at most 1 MiB', () => {
    write('big.ts', 'x'.repeat(1024 * 1024));
    expect(read().files).toHaveLength(1);
    write('big.ts', 'x'.repeat(1024 * 1024 + 1));
    expect(read).toThrow(/more than 60 files or 1 MiB/);
  });

  it('rejects a missing folder and a folder without matching files', () => {
    expect(() => readSubmission(join(folder, 'nowhere'), ['**/*.ts'])).toThrow(/Folder not found: .*nowhere/);
    write('notes.md');
    expect(read).toThrow(/contains no file that matches \*\*\/\*\.ts/);
  });
});
