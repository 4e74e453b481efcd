/** The second half of a batch: the longer search in each submission that counts and would pass. */
import { join } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { type Course, hasDates } from '../../course/policy/course.ts';
import { searchFactorOf } from '../../course/policy/search-factor.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import type { Result } from '../../judging/result/schema.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { unlessInvalid } from '../../usage-error.ts';
import {
  type Book,
  listResultsIn,
  loadResult,
  needsSearch,
  type OwnerWork,
  openBook,
  readResultFile,
  type SubmissionRow,
  studentLab,
} from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import { ownerKey, readRow, resultPathOf } from './batch-rows.ts';
import type { Cache } from './cache.ts';
import type { Terms } from './official-result.ts';
import type { BatchProgress } from './progress.ts';
import { pathOf } from './result-path.ts';
import { type ResultStore, readExisting } from './result-store.ts';
import { type Search, searchForHarm, searchOf, UnfinishedSearch, withSearch } from './search.ts';
import type { Slots } from './slots.ts';

/** What all rows of a batch share. */
export interface Batch {
  /** The private folder. */
  readonly folder: string;
  readonly course: Course;
  readonly store: ResultStore;
  readonly cache: Cache;
  readonly slots: Slots;
  readonly progress: BatchProgress;
  readonly labOf: (row: SubmissionRow) => Lab;
  readonly termsOf: (lab: Lab) => Terms;
}

/** Those of `rows` whose result counts, is up to date, and still needs the search. */
export function rowsToSearch(batch: Batch, rows: readonly SubmissionRow[]): readonly SubmissionRow[] {
  const { course, store, cache, labOf, termsOf } = batch;
  const open = rows.flatMap((row) => {
    const result = readExisting(join(store.folder, resultPathOf(row)))?.result;
    const isOpen =
      result && needsSearch(result, course, true) && cache.isValid(result, labOf(row), termsOf(labOf(row)));
    return isOpen ? [{ row, result }] : [];
  });
  if (open.length === 0) return [];
  const counted = countedResults(batch, rows);
  return open
    .filter(({ row, result }) =>
      counted.get(resultPathOf(row))?.some(({ isPassed }) => needsSearch(result, course, isPassed)),
    )
    .map(({ row }) => row);
}

/** A result that counts for a student. */
interface Counted {
  readonly path: string;
  readonly isPassed?: boolean;
}

/** By path. Grading needs neither dates nor a roster: without them, the last submission of each owner is taken to count. */
function countedResults(
  { folder, course, store }: Batch,
  rows: readonly SubmissionRow[],
): ReadonlyMap<string, readonly Counted[]> {
  const timeOf = ({ submittedAt }: SubmissionRow): number => (submittedAt ? Date.parse(submittedAt) : 0);
  const byOwner = groupBy(
    rows.toSorted((a, b) => timeOf(a) - timeOf(b)),
    ownerKey,
  );
  const lastOf = (owner: string): Counted[] =>
    byOwner
      .get(owner)
      ?.slice(-1)
      .map((row) => ({ path: resultPathOf(row) })) ?? [];
  // The commands that need the whole private folder report its errors.
  const book = unlessInvalid(() =>
    hasDates(course) ? openBook(folder, course, { results: listResultsIn(store.folder) }) : undefined,
  );
  const countedFor = (book: Book, login: string, work: OwnerWork): Counted[] =>
    unlessInvalid(() => {
      const { graded, assessment } = studentLab(book, login, work.lab);
      return graded === undefined ? [] : [{ path: pathOf(graded.result), isPassed: assessment.line.passed }];
    }) ?? lastOf(ownerKey(work));
  const labs = new Set(rows.map(({ lab }) => lab));
  const counted =
    book === undefined || book.students.length === 0
      ? [...byOwner.keys()].flatMap(lastOf)
      : book.work.flatMap((work) =>
          labs.has(work.lab) ? work.members.flatMap((login) => countedFor(book, login, work)) : [],
        );
  return groupBy(counted, ({ path }) => path);
}

/** Searches each row, and writes its result at once. The same files are searched only once. */
export async function searchRows(
  sandbox: Sandbox,
  batch: Batch,
  rows: readonly SubmissionRow[],
): Promise<void> {
  const { store, slots, progress, course } = batch;
  const load = (row: SubmissionRow): Result => {
    const path = join(store.folder, resultPathOf(row));
    return loadResult(path, readResultFile(path));
  };
  const filesOf = (row: SubmissionRow): string =>
    `${row.lab} ${readResultFile(join(store.folder, resultPathOf(row))).result.grading?.hashes.files}`;
  const searchSame = async (same: readonly SubmissionRow[]): Promise<{ readonly isUnsafe: boolean }> => {
    let search: Search | undefined;
    for (const row of same) {
      search ??= await searchRow(sandbox, batch, row, load(row));
      store.write(withSearch(load(row), search));
    }
    return { isUnsafe: search?.extra !== undefined };
  };
  progress.beginsSearch(rows.length, searchFactorOf(course));
  await Promise.all(
    [...groupBy(rows, filesOf).values()].map((same) =>
      slots.run(async () => {
        const begun = performance.now();
        // An error affects only the rows with these files.
        const outcome = await searchSame(same).catch((error: unknown) => ({
          error: error instanceof Error ? error.message : String(error),
        }));
        for (const row of same) progress.searched({ row, ...outcome, ms: performance.now() - begun });
      }),
    ),
  );
}

async function searchRow(
  sandbox: Sandbox,
  batch: Batch,
  row: SubmissionRow,
  result: Result,
): Promise<Search> {
  const { folder, course, cache, slots, labOf, termsOf } = batch;
  const [lab, files] = [labOf(row), result.grading?.hashes.files ?? ''];
  const same = cache.ofFiles(lab, files, termsOf(lab));
  if (same !== undefined && !needsSearch(same, course, true)) return searchOf(same);
  const overlay = await readRow(sandbox, folder, row, lab);
  if (overlay instanceof UnreadableSubmission) throw new UnfinishedSearch(overlay.message);
  if (overlay.hash !== files) throw new UnfinishedSearch('its files have changed since they were graded');
  const alone = <T>(part: () => Promise<T>): Promise<T> => slots.alone(part, false);
  return searchOf(await searchForHarm(sandbox, lab, overlay.files, result, searchFactorOf(course), alone));
}
