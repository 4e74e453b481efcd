/** Reads what a rendered page shows. */
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect } from 'vitest';
import { GradeReport } from '../../../src/term/grade-report/grade-report.tsx';
import { siteOf } from '../../../src/term/pages/site.ts';
import { termIn, termWith } from '../../remedies/cases.ts';

/** Returns the HTML of a page by its path. A student's grade report is at `grades/LOGIN`. */
export function pagesOf(files) {
  const term = termIn(termWith(files));
  const site = siteOf(term, '');
  return (path: string): string => {
    const entry = term.students.find(({ student }) => path === `grades/${student.login}`);
    return entry ? render(h(GradeReport, { book: term.book, entry })) : site.get(path)();
  };
}

/** Each `div` is a line. */
export const textOf = (html: string): string =>
  html
    .replace(/<(style|script)\b.*?<\/\1>/gs, '')
    .replace(/<\/?div\b.*?>/g, '\n')
    .replace(/<.*?>/gs, '')
    .replace(/\n+/g, '\n')
    .trim();

/** The rows of the first table after `marker`, each with its cells by the titles of their columns. */
export function rowsAfter(html: string, marker: string): Record<string, string>[] {
  if (!html.includes(marker)) return [];
  const [head, ...rows] = html
    .slice(html.indexOf(marker))
    .split('</table>')[0]
    .match(/<tr\b.*?<\/tr>/gs);
  const cellsOf = (row: string) => row.match(/<t[hd]\b.*?<\/t[hd]>/gs).map(textOf);
  const titles = cellsOf(head);
  return rows.map((row) => Object.fromEntries(cellsOf(row).map((cell, i) => [titles[i], cell])));
}

/** The labs of a grade report, each with the lines below its row. */
export function reportRows(html: string): Record<string, string>[] {
  const rows = rowsAfter(html, '<table');
  return rows.flatMap((row, i) =>
    row.Lab === '' ? [] : { ...row, lines: rows[i + 1]?.Lab === '' ? rows[i + 1].Score : '' },
  );
}

export const factsOf = (html: string): Record<string, string> =>
  Object.fromEntries([...html.matchAll(/<dt>(.*?)<\/dt><dd>(.*?)<\/dd>/g)].map(([, k, v]) => [k, textOf(v)]));

export const tableOf = (html: string, id: string): string =>
  html.split(`<table id="${id}"`)[1].split('</table>')[0];

/** The first cells of the rows that each filter shows. Checks the number on its button. */
export function filtersOf(html: string, id: string): Record<string, string[]> {
  const all = [...tableOf(html, id).matchAll(/data-filters(?:="(.*?)")?><td.*?>(.*?)<\/td>/g)];
  const chips = html.matchAll(/data-filter="(\d+)">(.*?) <span>(\d+)/g);
  return Object.fromEntries(
    [...chips].map(([, index, title, count]) => {
      const shown = all.filter(([, filters = '']) => filters.split(' ').includes(index));
      expect(shown, title).toHaveLength(Number(count));
      return [title, shown.map(([, , cell]) => textOf(cell))];
    }),
  );
}
