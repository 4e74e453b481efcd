import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as XLSX from '@e965/xlsx';
import { beforeAll, describe, expect, it } from 'vitest';
import { installTool, root, run, tarball } from './installed-tool.ts';

const { home, dsLabs } = installTool(tarball);

describe('a course without our solutions', () => {
  beforeAll(() => run(home, ['npx', 'ds-labs', 'init', 'my course']));

  describe('reads', () => {
    const term = join(home, 'term');
    const inTerm = (words) => dsLabs(`${words} --private ../term`);
    const names = async () => {
      await inTerm('report');
      return JSON.parse(readFileSync(join(term, 'report/report.json'), 'utf8')).students.map(
        ({ name }) => name,
      );
    };
    const roster = (name) => [
      ['name', 'studentId', 'login'],
      ...['ada', 'bob', 'cyd', 'dan'].map((login, i) => [i === 0 ? name : login, `100${i + 1}`, login]),
    ];
    beforeAll(() => run(home, ['tar', '-xzf', join(root, 'solutions-private/releases/version-3.tar.gz')]));

    it('a policy, results and tables as CSV, UTF-16 and .xlsx', async () => {
      expect(await names()).toContain('Ada Ås');
      const text = roster('Ada Øy')
        .map((row) => row.join('\t'))
        .join('\r\n');
      writeFileSync(join(term, 'roster.csv'), `\ufeff${text}`, 'utf16le');
      expect(await names()).toContain('Ada Øy');
      rmSync(join(term, 'roster.csv'));
      const book = XLSX.utils.book_new(XLSX.utils.aoa_to_sheet(roster('Ada Ærø')));
      writeFileSync(join(term, 'roster.xlsx'), XLSX.write(book, { type: 'buffer' }));
      expect(await names()).toContain('Ada Ærø');
    });

    it("Canvas's export and oral marks", async () => {
      await inTerm('canvas ../term/canvas-export.csv --out ../filled.csv');
      expect(readFileSync(join(home, 'filled.csv'), 'utf8')).toMatch(/1001,,A,100/);
      await inTerm('oral import ../term/oral/marking.csv');
    });

    it('git bundles, to grade and to compare them', async () => {
      const { stdout } = await inTerm('grade ../term/handed-in/lab1-ada.bundle --lab 1 --json');
      const { points, of } = JSON.parse(stdout);
      expect([points, of > 60]).toEqual([of, true]);
      await inTerm('similarity --lab 4 --out ../similar');
      expect(readdirSync(join(home, 'similar'), { recursive: true }).join()).toContain('pair-001.html');
    });

    it('a saved failure', async () => {
      const from = '../failures/lab4-pn-races';
      const { stdout } = await dsLabs(`lab4 --replay ${from}/failure.json --impl ${from}/submission`, 1);
      expect(stdout).toContain('Two values are chosen');
    });
  });
});
