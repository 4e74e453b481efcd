import { join, relative, resolve, sep } from 'node:path';
import { type Book, ledgerText, type Term, termOf, writeReport } from '../gradebook/gradebook.ts';
import { type SiteOptions, siteOf } from '../pages/site.ts';
import { reportJson } from './json.ts';
import { csvFiles } from './tables.ts';

/** The paths and texts of a report: pages, CSV, JSON, and a text for each student. One at a time, since they are large. */
export function* reportFiles(
  term: Term,
  policyText: string,
  options: SiteOptions = {},
): Generator<readonly [string, string]> {
  const { course, releases } = term.book;
  for (const [path, page] of siteOf(term, policyText, options)) yield [path, page()];
  for (const [name, text] of csvFiles(term)) yield [`csv/${name}`, text];
  for (const { student, grades } of term.students) {
    const ledger = ledgerText(course, grades, releases).join('\n');
    yield [`ledgers/${student.login.toLowerCase()}.txt`, `${student.login}\n\n${ledger}\n`];
  }
  yield ['report.json', reportJson(term)];
}

/** Computes and writes the report of a term, by default in the private folder. */
export function writeTermReport(
  book: Book,
  policyText: string,
  out: string | undefined,
  options: SiteOptions = {},
): { folder: string; term: Term } {
  return writeReportOf(termOf(book), policyText, out, options);
}

/** Like `writeTermReport`, for a term that is computed already. */
export function writeReportOf(
  term: Term,
  policyText: string,
  out: string | undefined,
  options: SiteOptions,
): { folder: string; term: Term } {
  const { book } = term;
  const to = resolve(out ?? join(book.folder, 'report'));
  const privateFolder = `${relative(to, resolve(book.folder)).split(sep).join('/')}/`;
  const folder = writeReport(to, reportFiles(term, policyText, { privateFolder, ...options }));
  return { folder, term };
}
