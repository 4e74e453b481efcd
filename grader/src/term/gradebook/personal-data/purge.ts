import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { dateOf } from '../../../course/policy/dates.ts';
import {
  formatTable,
  type Row,
  readExactFile,
  type Table,
  type ValidationErrors,
} from '../../../files/csv.ts';
import { listFiles } from '../../../files/list.ts';
import { removeAbandonedScratch, withScratch } from '../../../files/scratch.ts';
import { writeFile } from '../../../files/write.ts';
import { UsageError } from '../../../usage-error.ts';
import { PrivateFolderError, readBook } from '../facts/book/book.ts';
import { HISTORY_FILE } from '../facts/people/roster-history.ts';
import { isAnswer } from '../facts/people/stamped-rows.ts';
import { readTermTable } from '../facts/people/student-column.ts';
import type { DecidedTable } from '../facts/records/decided.ts';
import { readDecidedTable, textOfRow } from '../facts/records/decided.ts';
import { DECIDED_TABLES, FILE_EDITS } from '../facts/records/decided-tables.ts';
import { originalsOf } from '../facts/results/originals.ts';
import { WAIVERS_FILE } from '../facts/results/waivers.ts';
import { DECLINED_RULES, RELEASED_COURSE } from '../facts/rules/policy.ts';
import { changeFolder } from '../facts/store/change.ts';
import { formatSeen, readSeen, SEEN_FILE } from '../facts/store/seen.ts';
import { CANVAS_FILE, formatCanvasCourse, readCanvasCourse } from '../facts/tables/canvas-course.ts';
import { COLLECTED_FILE } from '../facts/tables/collected.ts';
import { UPLOADS_FILE } from '../facts/tables/uploads.ts';
import { formatWritten, readWritten, WRITTEN_FILE } from '../facts/tables/written-grades.ts';
import { LOG_FILE } from '../facts/upgrade/decision-log.ts';
import { requireValid } from '../folder/folder-errors.ts';
import { FORMAT_FILE } from '../folder/folder-format.ts';
import { deletePath } from '../folder/journal.ts';
import { CRON_LOG, EXPORTS, GITHUB_ANSWERS } from '../folder/output.ts';
import { TERM_RECORD } from '../folder/term-record.ts';
import { childrenOf, TERM_FILES, termFiles } from './archive.ts';
import { strayCopies } from './purge-copies.ts';
import {
  dateIn,
  type IsOld,
  newestResult,
  olderThan,
  readReleaseDates,
  readResultDates,
  submissionDate,
} from './purge-dates.ts';
import {
  collectedClones,
  isChoiceDeleted,
  oldCases,
  type RewrittenFile,
  rowsThatStay,
  unusedClones,
  uploadFolders,
  withoutDecisions,
  withoutSearches,
  withoutUploads,
} from './purge-related.ts';

/** The data that a purge deletes. Paths are relative to the private folder. */
export interface PurgePlan {
  /** Files and folders, sorted. */
  readonly paths: readonly string[];
  /** Files that lose some of their rows. */
  readonly rewritten: ReadonlyMap<string, RewrittenFile>;
  readonly isTermOver?: true;
}

/** Folders that can be generated again. */
export const GENERATED = ['report', 'oral', 'similarity', 'feedback', EXPORTS, GITHUB_ANSWERS];

/** A filled copy of Canvas's gradebook with its record, and what a command leaves if it is killed while it writes. */
const COPIES = /-filled\.csv(\.written)?$|\.scratch$/;

/** What the tool notes about a term. The next term in the same folder must not inherit it. */
export const SETTINGS = [
  DECLINED_RULES,
  RELEASED_COURSE,
  TERM_RECORD,
  SEEN_FILE,
  HISTORY_FILE,
  WAIVERS_FILE,
  FORMAT_FILE,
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
  const submissions = countingRows(folder, 'submissions.csv');
  const adjustments = readRows(folder, 'adjustments.csv');

  const ages = agesIn(folder, isOld, course, results);
  const isTermOver = ages.length > 0 && ages.every((age) => age);

  const oldSubmissions = submissions.rows.filter(
    (row) => isTermOver || isOld(submissionDate(row, course.timeZone)) === true,
  );
  const paths = [
    ...unusedClones(folder, oldSubmissions, submissions.rows),
    ...childrenOf(join(folder, 'archive'))
      .map((name) => join('archive', name))
      .filter((path) => isOld(newestResult(join(folder, path))) === true),
  ];
  const copies = [...childrenOf(folder).filter((name) => COPIES.test(name)), ...strayCopies(folder)];
  if (isTermOver) {
    const termPaths = childrenOf(folder).filter(
      (name) => TERM_FILES.test(name) || [...GENERATED, ...SETTINGS, CRON_LOG, 'results'].includes(name),
    );
    return {
      paths: inOrder([
        ...termPaths,
        ...copies,
        ...collectedClones(folder),
        ...uploadFolders(folder),
        ...paths,
      ]),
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
  const isOldDecision: Readonly<Record<string, (row: Row) => boolean>> = {
    'submissions.csv': (row) => oldSubmissions.includes(row),
    // An extension in days has no date, so it stays until the term is over.
    'extensions.csv': isOldRow('until'),
    // The roster's history stays as long as the roster, and so do the answers about it.
    'confirmations.csv': (row) => isOldRow('at')(row) && !isAnswer(row),
    'choices.csv': (row) => isChoiceDeleted(row, results, oldResults, oldSubmissions),
    [FILE_EDITS]: isOldRow('at'),
  };
  for (const file of Object.keys(DECIDED_TABLES)) {
    const table = file === 'submissions.csv' ? submissions : countingRows(folder, file);
    const stays = rowsThatStay(table, isOldDecision[file], (at) => isOld(dateOf(at)) === true);
    const stored = readRows(folder, file);
    const kept = new Set(stored.rows.filter(({ source }) => stays.has(source)).map(textOfRow));
    deleteRows(file, stored, (row) => !kept.has(textOfRow(row)));
  }
  const searches = withoutSearches(folder, oldSubmissions, submissions.rows);
  if (searches.rows > 0) rewritten.set(COLLECTED_FILE, searches);
  const uploads = withoutUploads(folder, oldSubmissions, submissions.rows);
  if (uploads.rows > 0) rewritten.set(UPLOADS_FILE, uploads);
  paths.push(...uploads.paths);
  const oldAdjustments = oldCases(adjustments.rows, isOldRow('at'));
  deleteRows('adjustments.csv', adjustments, (row) => oldAdjustments.has(row));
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
  const canvas = readCanvasCourse(folder);
  const remarks = canvas?.remarks.filter(({ lab }) => !labs.includes(lab)) ?? [];
  if (canvas !== undefined && remarks.length < canvas.remarks.length)
    rewritten.set(CANVAS_FILE, {
      text: formatCanvasCourse({ ...canvas, remarks }),
      rows: canvas.remarks.length - remarks.length,
    });
  const outdated = [
    ...copies,
    ...['report', 'feedback', EXPORTS, GITHUB_ANSWERS, CRON_LOG, join('oral', 'index.html')],
    ...labs.flatMap((lab) => [join('oral', lab), join('similarity', lab)]),
    // The printable packets of other labs begin with a report of all grades.
    ...printedPackets(
      folder,
      course.labs.map(({ id }) => id).filter((lab) => !labs.includes(lab)),
    ),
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

/** For each result, row and release that has a date, whether it is old. */
export function agesIn(
  folder: string,
  isOld: IsOld,
  { timeZone }: DatedCourse,
  results = readResultDates(folder),
): boolean[] {
  return [
    ...results.map(({ date }) => date),
    ...countingRows(folder, 'submissions.csv').rows.map((row) => submissionDate(row, timeZone)),
    ...countingRows(folder, 'extensions.csv').rows.map((row) => dateIn(row, 'until')),
    ...readRows(folder, 'adjustments.csv').rows.map((row) => dateIn(row, 'at')),
    ...readReleaseDates(folder).map(({ date }) => date),
  ].flatMap((date) => isOld(date) ?? []);
}

function printedPackets(folder: string, labs: readonly string[]): string[] {
  return labs
    .map((lab) => join('oral', lab))
    .flatMap((path) => listFiles(join(folder, path)).map((file) => join(path, file)))
    .filter((path) => /\.(html|pdf)$/.test(path));
}

export function purge(folder: string, { paths, rewritten, isTermOver }: PurgePlan): void {
  removeAbandonedScratch();
  changeFolder(folder, () => {
    // An upgrade of the folder may have added files since the plan was made.
    const all = isTermOver ? inOrder([...paths, ...SETTINGS]) : paths;
    const originals = (path: string) => originalsOf(join(folder, path)).map((one) => relative(folder, one));
    deletePaths(
      folder,
      all.flatMap((path) => (path.startsWith(`results${sep}`) ? [...originals(path), path] : path)),
    );
    for (const [file, { text }] of rewritten) writeFile(join(folder, file), text);
  });
}

function deletePaths(folder: string, paths: readonly string[]): void {
  for (const path of paths) {
    deletePath(join(folder, path));
    // Empty folders of results are deleted too, because their names are logins.
    for (let parent = dirname(path); parent.startsWith(`results${sep}`); parent = dirname(parent)) {
      if (childrenOf(join(folder, parent)).length > 0 || !existsSync(join(folder, parent))) break;
      deletePath(join(folder, parent));
    }
  }
}

function inOrder(paths: readonly string[]): readonly string[] {
  return [...new Set(paths)].sort();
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
      requireValid(scratch, readBook(scratch, course).marksErrors);
    } catch (error) {
      if (!(error instanceof PrivateFolderError)) throw error;
      throw new UsageError(
        `Nothing was deleted, because the remaining data would be invalid:\n${error.message.replaceAll(scratch, folder)}`,
      );
    }
  });
}

export function readRows(folder: string, file: string, read = readTermTable): Table {
  const errors: ValidationErrors = [];
  const table = read(join(folder, file), errors);
  if (errors.length > 0) throw new UsageError(`Nothing was deleted: ${errors.join('; ')}.`);
  return table;
}

function countingRows(folder: string, file: string): DecidedTable {
  const errors: ValidationErrors = [];
  const table = readDecidedTable(folder, file, errors);
  if (errors.length > 0) throw new UsageError(`Nothing was deleted: ${errors.join('; ')}.`);
  return table;
}
