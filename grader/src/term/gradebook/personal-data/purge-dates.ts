/** How old the rows, results and releases in a private folder are. */
import { existsSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import * as z from 'zod';
import { dateOf } from '../../../course/policy/dates.ts';
import type { Row } from '../../../files/csv.ts';
import { parseValidJson } from '../../../files/json.ts';
import { readInput } from '../../../files/limits.ts';
import { parseDate } from '../../../files/times.ts';
import { UsageError } from '../../../usage-error.ts';
import { originalsOf, resultFileOf, unpack } from '../facts/results/originals.ts';
import { instantOf } from '../facts/tables/submissions.ts';
import { termFiles } from './archive.ts';

/** Undefined for an unknown date. */
export type IsOld = (date: Temporal.PlainDate | undefined) => boolean | undefined;

/** Returns the date as in `2027-01-01`. Throws `UsageError` if `before` is no date. */
export function parseLimit(before: string): string {
  const { value: limit, problem } = parseDate(before);
  if (limit === undefined) throw new UsageError(`--before ${problem}.`);
  return limit;
}

export function olderThan(before: string): IsOld {
  const limit = parseLimit(before);
  return (date) => (date === undefined ? undefined : Temporal.PlainDate.compare(date, limit) < 0);
}

export function dateIn(row: Row, column: string): Temporal.PlainDate | undefined {
  return dateOf(row.cell(column));
}

export function submissionDate(row: Row, timeZone: string): Temporal.PlainDate | undefined {
  return dateOf(instantOf(row.cell('submittedAt'), timeZone) ?? '');
}

export interface ResultDate {
  readonly path: string;
  readonly lab: string;
  readonly owner: string;
  readonly commit: string;
  readonly date: Temporal.PlainDate | undefined;
}

const DatedResult = z.object({
  digest: z.string().optional(),
  grading: z.object({ submittedAt: z.string().optional(), commit: z.string().optional() }).optional(),
});
const DatedRelease = z.object({ at: z.string() });

/** Lists the results in a private folder or an archive, with their originals. Those without a submission time have the date of their file. */
export function readResultDates(folder: string): ResultDate[] {
  const found = new Map<string, ResultDate & { readonly originals: readonly string[] }>();
  // A result file is sorted before its originals.
  for (const path of termFiles(folder).filter((one) => one.startsWith(`results${sep}`))) {
    const file = join(folder, path);
    const resultFile = resultFileOf(path);
    const current = found.get(resultFile ?? '');
    if (current?.originals.includes(file)) {
      found.set(path, { ...current, path });
      continue;
    }
    const [, lab = '', owner = '', name = ''] = (resultFile ?? path).split(sep);
    const bytes = resultFile === undefined ? readInput(file, 'result') : unpack(file);
    // Invalid results are deleted too.
    const { grading, digest } = parseValidJson(bytes?.toString() ?? '', DatedResult) ?? {};
    found.set(path, {
      path,
      lab,
      owner,
      commit: grading?.commit ?? name.replace(/\.json$/, ''),
      date: dateOf(grading?.submittedAt ?? '') ?? current?.date ?? dateOf(statSync(file).mtime.toISOString()),
      // Earlier results of a plain folder can be of earlier submissions, which have their own dates.
      originals: originalsOf(file, grading?.commit === undefined ? digest : undefined),
    });
  }
  return [...found.values()];
}

export function newestResult(folder: string): Temporal.PlainDate | undefined {
  const dates = readResultDates(folder).flatMap(({ date }) => date ?? []);
  return dates.sort(Temporal.PlainDate.compare).at(-1) ?? dateOf(statSync(folder).mtime.toISOString());
}

export function readReleaseDates(
  folder: string,
): { readonly line: string; readonly date: Temporal.PlainDate | undefined }[] {
  const path = join(folder, 'releases.jsonl');
  if (!existsSync(path)) return [];
  return readInput(path, 'log')
    .toString()
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => ({ line, date: dateOf(parseValidJson(line, DatedRelease)?.at ?? '') }));
}
