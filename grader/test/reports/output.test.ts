import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeReport } from '../../src/term/gradebook/folder/output.ts';
import { folderWith } from '../gradebook/folders.ts';

const report = new Map([
  ['report.json', '{}'],
  ['p/a.html', 'a'],
]);
const filesIn = (folder: string) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();

describe('writeReport', () => {
  it('deletes the files that a new report lacks', () => {
    const folder = folderWith({});
    writeReport(join(folder, 'b'), [...report, ['old/x', 'x']]);
    writeReport(join(folder, 'b'), report);
    expect(filesIn(folder)).toEqual(['b', 'b/.written', 'b/p', 'b/p/a.html', 'b/report.json']);
  });

  it('replaces no other folder', () => {
    const folder = folderWith({ 'a/mine.txt': 'x' });
    expect(() => writeReport(join(folder, 'a'), report)).toThrow(/not a report/);
    expect(filesIn(folder)).toEqual(['a', 'a/mine.txt']);
  });

  it('keeps the older report if it fails', () => {
    const old = '{"schema":"lab-report/1"}';
    const folder = folderWith({ 'b/report.json': old });
    const invalid = new Map([
      ['report.json', 'new'],
      ['report.json/x', ''],
    ]);
    expect(() => writeReport(join(folder, 'b'), invalid)).toThrow(/EEXIST|ENOTDIR/);
    expect(filesIn(folder)).toEqual(['b', 'b/report.json']);
    expect(readFileSync(join(folder, 'b', 'report.json'), 'utf8')).toBe(old);
  });
});
