import {
  existsSync,
  mkdirSync,
  realpathSync,
  rmdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import * as z from 'zod';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { dateOf } from '../../../course/policy/dates.ts';
import { LAB_ID } from '../../../course/policy/lab-id.ts';
import {
  formatTable,
  type Row,
  readExactFile,
  readTableFile,
  type Table,
  type ValidationErrors,
} from '../../../files/csv.ts';
import { formatJson, parseValidJson } from '../../../files/json.ts';
import { readInput } from '../../../files/limits.ts';
import { withScratch } from '../../../files/scratch.ts';
import { parseDateOrTime } from '../../../files/times.ts';
import { writeFile } from '../../../files/write.ts';
import { UsageError } from '../../../usage-error.ts';
import { byOwner, groupBy } from '../../lookup.ts';
import { PrivateFolderError, readBook } from '../book/book.ts';
import { FORMAT_FILE } from '../folder/folder-format.ts';
import { originalsOf, resultFileOf, unpack } from '../results/originals.ts';
import { changeFolder } from '../tables/change.ts';
import { COLLECTED_FILE, readCollected } from '../tables/collected.ts';
import { DECIDED_TABLES, decisionOf, readDecidedTable } from '../tables/decided.ts';
import { formatLog, LOG_FILE, readLog } from '../tables/decision-log.ts';
import { RELEASED_COURSE } from '../tables/policy.ts';
import { parseLabId } from '../tables/rows.ts';
import { formatSeen, readSeen, SEEN_FILE } from '../tables/seen.ts';
import { instantOf } from '../tables/submissions.ts';
import { formatUploads, isNoteOf, readUploads, UPLOADS_FILE } from '../tables/uploads.ts';
import { formatWritten, readWritten, WRITTEN_FILE } from '../tables/written-grades.ts';
import { childrenOf, TERM_FILES, termFiles } from './archive.ts';

/** The data that a purge deletes. Paths are relative to the private folder. */
interface PurgePlan {
  /** Files and folders, in the order in which they are deleted. */
  readonly paths: readonly string[];
  /** Files that lose some of their rows. */
  readonly rewritten: ReadonlyMap<string, RewrittenFile>;
  readonly isTermOver?: true;
}

interface RewrittenFile {
  /** The remaining text. */
  readonly text: string;
  /** The number of deleted rows. */
  readonly rows: number;
}

/** Folders that can be generated again. */
const GENERATED = ['report', 'oral', 'similarity', 'feedback'];

/** What the tool notes about a term. The next term in the same folder must not inherit it. */
const SETTINGS = [RELEASED_COURSE, FORMAT_FILE];

/** Files with dates are deleted last, in this order. The dates are needed to repeat an interrupted purge. */
const DATED = [
  'results',
  'releases.jsonl',
  'adjustments.csv',
  'extensions.csv',
  ...SETTINGS,
  'submissions.csv',
];

const MARKING_SHEETS = [join('oral', 'marking.csv'), join('oral', 'marking.xlsx')];

/**
 * Finds all data that is older than `before`. If all dated data is older, the term is over and everything is deleted, including
 * the roster. Otherwise, data without a date is kept. Throws `UsageError` if the date is invalid, or if the remaining data would
 * be.
 */
export function planPurge(folder: string, before: string, course: DatedCourse): PurgePlan {
  const isOld = olderThan(before);
  const isOldRow = (column: string) => (row: Row) => isOld(dateIn(row, column)) === true;
  const results = readResultDates(folder);
  const releases = readReleaseDates(folder);
  const submissions = readRows(folder, 'submissions.csv');
  const extensions = readRows(folder, 'extensions.csv');
  const adjustments = readRows(folder, 'adjustments.csv');

  const ages = [
    ...results.map(({ date }) => isOld(date)),
    ...submissions.rows.map((row) => isOld(submissionDate(row))),
    ...extensions.rows.map((row) => isOld(dateIn(row, 'until'))),
    ...adjustments.rows.map((row) => isOld(dateIn(row, 'at'))),
    ...releases.map(({ date }) => isOld(date)),
  ].filter((age) => age !== undefined);
  const isTermOver = ages.length > 0 && ages.every((age) => age);

  const oldSubmissions = submissions.rows.filter((row) => isTermOver || isOld(submissionDate(row)) === true);
  const paths = [
    ...unusedClones(folder, oldSubmissions, submissions.rows),
    ...childrenOf(join(folder, 'archive'))
      .map((name) => join('archive', name))
      .filter((path) => isOld(newestResult(join(folder, path))) === true),
  ];
  if (isTermOver) {
    const termPaths = childrenOf(folder).filter(
      (name) => TERM_FILES.test(name) || [...GENERATED, ...SETTINGS, 'results'].includes(name),
    );
    return {
      paths: inOrder([...termPaths, ...collectedClones(folder), ...uploadFolders(folder), ...paths]),
      rewritten: new Map(),
      isTermOver,
    };
  }

  const oldResults = results.filter(({ date }) => isOld(date) === true);
  paths.push(...oldResults.map(({ path }) => path));

  const rewritten = new Map<string, RewrittenFile>();
  const deletedRows = new Set<string>();
  const deleteRows = (file: string, table: Table, isDeleted: (row: Row) => boolean) => {
    const kept = table.rows.filter((row) => !isDeleted(row));
    for (const row of table.rows.filter(isDeleted)) deletedRows.add(row.source);
    const deletedCount = table.rows.length - kept.length;
    if (deletedCount > 0) rewritten.set(file, { text: formatTable(table, kept), rows: deletedCount });
  };
  deleteRows('submissions.csv', submissions, (row) => oldSubmissions.includes(row));
  deleteRows('extensions.csv', extensions, isOldRow('until'));
  deleteRows('confirmations.csv', readRows(folder, 'confirmations.csv'), isOldRow('at'));
  const searches = withoutSearches(folder, oldSubmissions, submissions.rows);
  if (searches.rows > 0) rewritten.set(COLLECTED_FILE, searches);
  const uploads = withoutUploads(folder, oldSubmissions, submissions.rows);
  if (uploads.rows > 0) rewritten.set(UPLOADS_FILE, uploads);
  paths.push(...uploads.paths);
  const oldAdjustments = oldCases(adjustments.rows, isOldRow('at'));
  deleteRows('adjustments.csv', adjustments, (row) => oldAdjustments.has(row));
  deleteRows('choices.csv', readRows(folder, 'choices.csv'), (row) =>
    isChoiceDeleted(row, results, oldResults, oldSubmissions),
  );
  const owners = oldResults.map(({ lab, owner }) => `${lab}/${owner.toLowerCase()}/`);
  for (const sheet of MARKING_SHEETS)
    deleteRows(
      sheet,
      readRows(folder, sheet, readExactFile),
      (row) =>
        isOld(dateIn(row, 'at')) ??
        owners.some((owner) => row.cell('packet').toLowerCase().startsWith(owner)),
    );
  const keptReleases = releases.filter(({ date }) => isOld(date) !== true);
  if (keptReleases.length < releases.length) {
    rewritten.set('releases.jsonl', {
      text: keptReleases.map(({ line }) => `${line}\n`).join(''),
      rows: releases.length - keptReleases.length,
    });
  }
  const decisions = withoutDecisions(folder, deletedRows, (at) => isOld(dateOf(at)) === true);
  if (decisions.rows > 0) rewritten.set(LOG_FILE, decisions);
  const seen = readSeen(folder);
  const keptSeen = seen.filter(({ owner, at }) => owner === undefined || isOld(dateOf(at ?? '')) !== true);
  if (keptSeen.length < seen.length)
    rewritten.set(SEEN_FILE, { text: formatSeen(keptSeen), rows: seen.length - keptSeen.length });
  const written = readWritten(folder);
  const keptWritten = written.filter(({ at }) => isOld(dateOf(at)) !== true);
  if (keptWritten.length < written.length)
    rewritten.set(WRITTEN_FILE, {
      text: formatWritten(keptWritten),
      rows: written.length - keptWritten.length,
    });
  if (paths.length + rewritten.size === 0) return { paths, rewritten };

  const labs = [...new Set(oldResults.map(({ lab }) => lab))];
  const outdated = [
    ...['report', 'feedback', join('oral', 'index.html')],
    ...labs.flatMap((lab) => [join('oral', lab), join('similarity', lab)]),
    // They repeat the notes of recorded exams.
    ...(labs.length > 0 || [...paths, ...rewritten.keys()].includes('adjustments.csv')
      ? [join('oral', 'drafts')]
      : []),
  ];
  paths.push(...outdated.filter((path) => existsSync(join(folder, path))));
  const plan = { paths: inOrder(paths), rewritten };
  checkRemainingData(folder, plan, course);
  return plan;
}

export function purge(folder: string, { paths, rewritten, isTermOver }: PurgePlan): void {
  changeFolder(folder, () => {
    // An upgrade of the folder may have added files since the plan was made.
    const all = isTermOver ? inOrder([...paths, ...SETTINGS]) : paths;
    const originals = (path: string) => originalsOf(join(folder, path)).map((one) => relative(folder, one));
    deletePaths(
      folder,
      all.flatMap((path) => (path.startsWith(`results${sep}`) ? [...originals(path), path] : path)),
    );
    // Rows are deleted last, because they are needed to repeat an interrupted purge.
    for (const [file, { text }] of rewritten) writeFile(join(folder, file), text);
  });
}

function deletePaths(folder: string, paths: readonly string[]): void {
  for (const path of paths) {
    rmSync(join(folder, path), { recursive: true, force: true });
    // Empty folders of results are deleted too, because their names are logins.
    for (let parent = dirname(path); parent.startsWith(`results${sep}`); parent = dirname(parent)) {
      if (childrenOf(join(folder, parent)).length > 0 || !existsSync(join(folder, parent))) break;
      rmdirSync(join(folder, parent));
    }
  }
}

/** Returns a function that is undefined for unknown dates. */
function olderThan(before: string): (date: Temporal.PlainDate | undefined) => boolean | undefined {
  const limit = /^\d{4}-\d{2}-\d{2}$/.test(before) ? dateOf(before) : undefined;
  if (limit === undefined)
    throw new UsageError(`--before requires a date such as 2027-01-01, not "${before}".`);
  return (date) => (date === undefined ? undefined : Temporal.PlainDate.compare(date, limit) < 0);
}

function inOrder(paths: readonly string[]): readonly string[] {
  const rank = (path: string) => DATED.indexOf(path.split(sep)[0]?.replace(/\.xlsx$/, '.csv') ?? '');
  return [...new Set(paths)].sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1));
}

function dateIn(row: Row, column: string): Temporal.PlainDate | undefined {
  return dateOf(parseDateOrTime(row.cell(column)).value ?? '');
}

function submissionDate(row: Row): Temporal.PlainDate | undefined {
  return dateOf(instantOf(row.cell('submittedAt')) ?? '');
}

interface ResultDate {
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
function readResultDates(folder: string): ResultDate[] {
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

function newestResult(folder: string): Temporal.PlainDate | undefined {
  const dates = readResultDates(folder).flatMap(({ date }) => date ?? []);
  return dates.sort(Temporal.PlainDate.compare).at(-1) ?? dateOf(statSync(folder).mtime.toISOString());
}

/** The clones of deleted submissions, except those that contain, or are in, a clone of another submission. */
function unusedClones(folder: string, deleted: readonly Row[], all: readonly Row[]): string[] {
  const clonesOf = (rows: readonly Row[]) =>
    rows
      .map((row) => row.cell('repository'))
      .filter((repository) => repository !== '')
      .map((repository) => resolve(folder, repository))
      .filter((path) => existsSync(path));
  const kept = clonesOf(all.filter((row) => !deleted.includes(row))).map((path) => realpathSync(path) + sep);
  const isUsed = (path: string) => {
    const clone = realpathSync(path) + sep;
    return kept.some((other) => other.startsWith(clone) || clone.startsWith(other));
  };
  return clonesOf(deleted)
    .filter((path) => path.startsWith(folder + sep) && !isUsed(path))
    .map((path) => relative(folder, path));
}

/** All clones that `collect` has made. Those without a submission have no row that names them. */
function collectedClones(folder: string): string[] {
  const namesIn = (path: string): string[] =>
    statSync(join(folder, path), { throwIfNoEntry: false })?.isDirectory() === true
      ? childrenOf(join(folder, path))
      : [];
  return namesIn('repositories')
    .filter((lab) => LAB_ID.test(lab))
    .flatMap((lab) => namesIn(join('repositories', lab)).map((name) => join('repositories', lab, name)))
    .filter((path) => path.endsWith('.git'));
}

/** All uploads that `collect` has copied, also those without an owner. */
function uploadFolders(folder: string): string[] {
  const labs = new Set(readUploads(folder).uploads.map(({ lab }) => lab));
  return [...labs].filter((lab) => LAB_ID.test(lab)).map((lab) => join('uploads', lab));
}

/** Deletes the notes about deleted uploads. Uploads without an owner go with the last submission of their lab. */
function withoutUploads(
  folder: string,
  deleted: readonly Row[],
  all: readonly Row[],
): RewrittenFile & { readonly paths: readonly string[] } {
  const { uploads, recipients, statuses } = readUploads(folder);
  const labsOf = (rows: readonly Row[]) => new Set(rows.map((row) => parseLabId(row.cell('lab'))));
  const remaining = labsOf(all.filter((row) => !deleted.includes(row)));
  const ended = [...labsOf(deleted)].filter((lab) => !remaining.has(lab));
  const kept = uploads.filter(
    (note) =>
      !ended.includes(note.lab) &&
      !deleted.some((row) => isNoteOf(note, { repository: row.cell('repository') })),
  );
  return {
    text: formatUploads({
      uploads: kept,
      recipients: recipients.filter(({ lab }) => !ended.includes(lab)),
      statuses: statuses?.filter(({ lab }) => !ended.includes(lab)),
    }),
    rows: uploads.length - kept.length,
    paths: uploadFolders(folder).filter((path) => ended.some((lab) => path === join('uploads', lab))),
  };
}

/** Deletes what `collect` noted about owners who lose all their submissions of a lab. */
function withoutSearches(folder: string, deleted: readonly Row[], all: readonly Row[]): RewrittenFile {
  const indexOf = (rows: readonly Row[]) =>
    byOwner(rows.map((row) => ({ lab: parseLabId(row.cell('lab')), owner: row.cell('owner') })));
  const [deletedOf, allOf] = [indexOf(deleted), indexOf(all)];
  const { accounts, searches, access } = readCollected(folder);
  const kept = searches.filter(
    ({ lab, owner }) => deletedOf(lab, owner).length < Math.max(1, allOf(lab, owner).length),
  );
  const used = access?.filter(({ name }) => kept.some(({ repository }) => repository?.name === name));
  return {
    text: formatJson({ accounts, searches: kept, access: used }),
    rows: searches.length - kept.length,
  };
}

/** The record of a row is deleted with the row. That of a removed row is deleted once all its lines are old. */
function withoutDecisions(
  folder: string,
  deletedRows: ReadonlySet<string>,
  isOld: (at: string) => boolean,
): RewrittenFile {
  const log = readLog(folder);
  const rows = groupBy(
    Object.keys(DECIDED_TABLES).flatMap((file) => readDecidedTable(folder, file, []).decided),
    decisionOf,
  );
  const deleted = [...groupBy(log.lines, decisionOf)].flatMap(([decision, lines]) =>
    (rows.get(decision)?.every(({ source }) => deletedRows.has(source)) ?? lines.every(({ at }) => isOld(at)))
      ? lines
      : [],
  );
  return { text: formatLog(log.without(deleted)), rows: deleted.length };
}

/** Old adjustments. An adjustment and the rows that revoke it are deleted together, once all of them are old. */
function oldCases(rows: readonly Row[], isOld: (row: Row) => boolean): ReadonlySet<Row> {
  const byId = new Map(rows.map((row) => [row.cell('id'), row]));
  const originalOf = (row: Row): Row => {
    const seen = new Set<Row>();
    let target = row;
    while (target.cell('kind') === 'revoke' && !seen.has(target)) {
      seen.add(target);
      target = byId.get(target.cell('value')) ?? target;
    }
    return target;
  };
  const kept = new Set(rows.filter((row) => !isOld(row)).map(originalOf));
  return new Set(rows.filter((row) => !kept.has(originalOf(row))));
}

/** Whether the chosen commit is deleted. */
function isChoiceDeleted(
  row: Row,
  results: readonly ResultDate[],
  oldResults: readonly ResultDate[],
  oldSubmissions: readonly Row[],
): boolean {
  const commit = row.cell('commit').toLowerCase();
  const lab = parseLabId(row.cell('lab'));
  const isChosen = (one: ResultDate) => one.lab === lab && one.commit.startsWith(commit);
  const isDeleted =
    oldResults.some(isChosen) ||
    oldSubmissions.some((one) => one.cell('commit').toLowerCase().startsWith(commit));
  return commit !== '' && isDeleted && !results.some((one) => isChosen(one) && !oldResults.includes(one));
}

/** Throws `UsageError` if the remaining data would be invalid. */
function checkRemainingData(folder: string, { paths, rewritten }: PurgePlan, course: DatedCourse): void {
  withScratch('purge', (scratch) => {
    for (const file of termFiles(folder)) {
      if (paths.some((path) => file === path || file.startsWith(path + sep))) continue;
      const copy = join(scratch, file);
      mkdirSync(dirname(copy), { recursive: true });
      const changed = rewritten.get(file);
      if (changed === undefined) symlinkSync(resolve(folder, file), copy);
      else writeFileSync(copy, changed.text);
    }
    try {
      readBook(scratch, course);
    } catch (error) {
      if (!(error instanceof PrivateFolderError)) throw error;
      throw new UsageError(
        `Nothing was deleted, because the remaining data would be invalid:\n${error.message.replaceAll(scratch, folder)}`,
      );
    }
  });
}

function readRows(folder: string, file: string, read = readTableFile): Table {
  const errors: ValidationErrors = [];
  const table = read(join(folder, file), errors);
  if (errors.length > 0) throw new UsageError(`Nothing was deleted: ${errors.join('; ')}.`);
  return table;
}

function readReleaseDates(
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
