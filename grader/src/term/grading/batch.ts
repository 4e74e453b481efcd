import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { hasSockets, type Lab, labNumbers } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { gradingLabs } from '../../course/parse-labs.ts';
import { type Course, hasDates } from '../../course/policy/course.ts';
import { passTermsOf } from '../../course/policy/pass-mark.ts';
import { requireTable, tableFiles } from '../../files/csv.ts';
import { makeFolder } from '../../files/write.ts';
import { withSandbox } from '../../jail/open.ts';
import { checkPermissions } from '../../jail/permissions.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { Result } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import { UnavailableSubmission, UnreadableSubmission } from '../../submissions/selection.ts';
import { UsageError, unlessInvalid } from '../../usage-error.ts';
import {
  drawSeeds,
  findStudent,
  folderName,
  type LabSeeds,
  loadResult,
  openBook,
  privateFolderAt,
  readGroups,
  readResultFile,
  readSecrets,
  requireOwnCourse,
  rowsThatCount,
  type SubmissionRow,
  withoutTraces,
} from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import { isCalled, NameMap } from '../names.ts';
import { oncePerCommit, readRow, readRows, resultKey, resultPathOf, shardOf } from './batch-rows.ts';
import { type Batch, rowsToSearch, searchRows } from './batch-search.ts';
import { Cache, whyGradeAgain } from './cache.ts';
import { type Alone, gradeLab } from './grade.ts';
import { type Provenance, reusedResult, type Terms } from './official-result.ts';
import { rowsToGrade } from './outdated.ts';
import { BatchProgress, type Ended } from './progress.ts';
import { pseudonyms } from './pseudonyms.ts';
import { type Ask, adoptChecksFor, askingAboutChecks, checksOf } from './replaced-checks.ts';
import { formatKept } from './replacement.ts';
import { pathOf } from './result-path.ts';
import { ResultStore, readExisting } from './result-store.ts';
import { describeChanges } from './score-changes.ts';
import { Slots } from './slots.ts';
import { toolHash } from './tool-hash.ts';

interface BatchOptions {
  readonly private?: string | undefined;
  readonly labs?: string | undefined;
  /** Grade only the work of this student or group. */
  readonly student?: string | undefined;
  /** The output folder; `results/` in the private folder by default. */
  readonly out?: string | undefined;
  /** Such as `2/5` for the second of five shards. Together, they grade what `deadline` would. */
  readonly shard?: string | undefined;
  readonly jobs?: number | undefined;
  readonly sandbox: 'bubblewrap' | 'none';
  /** Print pseudonyms instead of names, and no points. */
  readonly pseudonyms: boolean;
  /** Grade only these rows of submissions.csv, by their source. Otherwise, those that count are graded first. */
  readonly only?: ReadonlySet<string>;
  /** Without it, checks that the term has replaced are refused. */
  readonly ask?: Ask;
}

/**
 * `npm run grade -- batch`: grades all rows of submissions.csv in parallel, and then searches those that count. Each result is written at once,
 * so that an interrupted run can continue. Returns exit code 0 if every row has a final result, 2 if a lab
 * is broken or missing, otherwise 1.
 */
export async function batch(course: Course, options: BatchOptions): Promise<number> {
  return gradingLabs(course, options.labs, (labs) => gradeRows(course, labs, options));
}

async function gradeRows(course: Course, chosen: readonly Lab[], options: BatchOptions): Promise<number> {
  const folder = privateFolderAt(options.private);
  requireOwnCourse(folder);
  const labs = new Map(chosen.map((lab) => [lab.manifest.id, lab]));
  const submitted = readRows(folder, course);
  const isWanted = options.student === undefined ? () => true : isWorkOf(folder, course, options.student);
  const pushes = submitted.filter((row) => labs.has(row.lab) && isWanted(row));
  const all = shardOf(oncePerCommit(pushes), options.shard);
  const only = options.only ?? rowsForShards(folder, course, [...labs.keys()], options);
  const sources = only ?? rowsToGradeFirst(folder, course);
  const counting = new Set(pushes.filter(({ source }) => sources.has(source)).map(resultKey));
  const rows = only ? all.filter((row) => counting.has(resultKey(row))) : all;
  const seeds = seedsFor(folder, [...new Set(all.map((row) => row.lab))], options);
  const store = options.out === undefined ? ResultStore.ofTerm(folder) : ResultStore.at(options.out, folder);
  const out = resolve(store.folder);
  const checks = checksOf(chosen.filter(({ manifest }) => rows.some((row) => row.lab === manifest.id)));
  await askingAboutChecks(options.ask, () => adoptChecksFor(store, checks));
  store.change(() => makeFolder(out));
  const hash = toolHash();
  const termsOf = (lab: Lab): Terms => ({
    sandbox: options.sandbox,
    seeds: [lab.manifest.seed, ...(seeds[lab.manifest.id] ?? [])],
    toolHash: hash,
    ...passTermsOf(course, lab.manifest.id),
    safetyLimit: course.safetyLimit,
    suggestEdits: course.suggestEdits,
    isSearched: true,
    unofficial: [],
  });
  const cache = new Cache(out);
  const pseudonymOf = options.pseudonyms ? store.change(() => pseudonyms(folder, all, out)) : undefined;
  const nameOf = ({ owner }: SubmissionRow) => pseudonymOf?.(owner) ?? owner;
  const progress = new BatchProgress(rows.length, options.pseudonyms, nameOf, groupFinder(folder, course));
  // Checks with sockets mostly wait, so one more keeps all cores busy.
  const jobs = options.jobs ?? availableParallelism() + 1;
  const labOf = (row: SubmissionRow): Lab => labs.get(row.lab) as Lab;
  const context: Batch = { folder, course, store, cache, slots: new Slots(jobs), progress, labOf, termsOf };
  const inSandbox = (
    some: readonly SubmissionRow[],
    work: (sandbox: Sandbox) => Promise<void>,
  ): Promise<void> => {
    if (options.sandbox !== 'none')
      checkPermissions(some.map(({ repository }) => resolve(folder, repository)));
    return withSandbox(options.sandbox, work, some.map(labOf).some(hasSockets));
  };

  // Rows with a valid result don't need the jail.
  const left: SubmissionRow[] = [];
  for (const row of rows) {
    const old = cache.ofCommit(labOf(row), row.owner, row.commit, termsOf(labOf(row)));
    if (old === undefined) left.push(row);
    else {
      updateTime(store, old, row);
      progress.ended({ row, result: old, how: 'cached', ms: 0 });
    }
  }
  left.sort((a, b) => Number(counting.has(resultKey(b))) - Number(counting.has(resultKey(a))));
  if (left.length > 0)
    await inSandbox(left, (sandbox) => {
      printRegrades(context, left);
      progress.begins(left.length, jobs);
      return gradeEach(sandbox, context, left);
    });
  const passing = rowsToSearch(context, all);
  if (passing.length > 0) await inSandbox(passing, (sandbox) => searchRows(sandbox, context, passing));
  const code = options.only && rows.length + passing.length === 0 ? 0 : progress.close();
  for (const line of describeChanges(store, pseudonymOf)) console.log(line);
  const lost = new Set(options.labs === undefined ? submitted.map((row) => row.lab) : []);
  for (const number of labNumbers()) lost.delete(`lab${number}`);
  for (const id of lost)
    console.error(
      `Not graded: ${id} has submissions, but no folder in labs/. Restore it, or choose labs with --lab.`,
    );
  return lost.size > 0 ? 2 : code;
}

/** Whether a row has the work of a student or group, under any of their names. */
function isWorkOf(folder: string, course: Course, name: string): (row: SubmissionRow) => boolean {
  if (!hasDates(course)) throw new UsageError('--student requires a course with deadlines.');
  const book = openBook(folder, course, { withChoices: false });
  const groups = book.work.filter(({ owner }) => isCalled(owner, name));
  const isStudent = groups.length === 0 || book.enrollment.byLogin.has(name);
  const work = isStudent ? book.workOf(findStudent(book, name).login) : groups;
  const sources = new Set(
    work.flatMap(({ lab, owner }) => book.rowsOf(lab, owner)).map(({ source }) => source),
  );
  return ({ source }) => sources.has(source);
}

/** Undefined for all rows: without dates, a roster and valid tables, it is unknown which ones can count. */
function rowsForShards(
  folder: string,
  course: Course,
  labs: readonly string[],
  { shard, sandbox }: BatchOptions,
): ReadonlySet<string> | undefined {
  if (shard === undefined || !hasDates(course) || tableFiles(join(folder, 'roster.csv')).length === 0)
    return undefined;
  try {
    return rowsToGrade(openBook(folder, course, { withChoices: false }), labs, sandbox);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    // The errors can name students, and others may read a shard's log.
    console.log(
      `Grading all submissions, because the private folder has errors. To see them:  ${commandLine('report')}`,
    );
    return undefined;
  }
}

/** Says why rows that have a result get a new one. */
function printRegrades({ store, labOf, termsOf }: Batch, rows: readonly SubmissionRow[]): void {
  const reasons = rows.flatMap((row) => {
    const old = readExisting(join(store.folder, resultPathOf(row)))?.result;
    return (old && whyGradeAgain(old, labOf(row), termsOf(labOf(row)))) ?? [];
  });
  for (const [reason, same] of groupBy(reasons, (one) => one))
    console.log(`Grading ${formatCount(same.length, 'submission')} again, because ${reason}.`);
}

/** The ungraded rows that count. Grading doesn't need a roster or dates, so there may be none. */
function rowsToGradeFirst(folder: string, course: Course): ReadonlySet<string> {
  if (!hasDates(course)) return new Set();
  return unlessInvalid(() => rowsThatCount(folder, course)) ?? new Set();
}

async function gradeEach(sandbox: Sandbox, context: Batch, rows: readonly SubmissionRow[]): Promise<void> {
  const underWay = new Map<string, Promise<unknown>>();
  await Promise.all(
    rows.map((row) =>
      context.slots.run(async () => {
        const begun = performance.now();
        // An error affects only its own row.
        const ended = await gradeRow(sandbox, context, row, underWay).catch((error: unknown) => ({
          how: 'failed' as const,
          error: error instanceof Error ? error.message : String(error),
        }));
        context.progress.ended({ row, ...ended, ms: performance.now() - begun });
      }),
    ),
  );
}

async function gradeRow(
  sandbox: Sandbox,
  { folder, store, cache, slots, labOf, termsOf }: Batch,
  row: SubmissionRow,
  /** Submissions in progress, by lab and file hash. Other rows with the same files wait for the result. */
  underWay: Map<string, Promise<unknown>>,
): Promise<Pick<Ended, 'result' | 'how' | 'error'>> {
  const lab = labOf(row);
  const terms = termsOf(lab);
  const overlay = await readRow(sandbox, folder, row, lab);
  if (overlay instanceof UnavailableSubmission) return { how: 'failed', error: overlay.message };
  const provenance = provenanceOf(folder, row);
  const write = (result: Result, how: Ended['how']) => {
    const reason = store.write(result);
    if (reason !== undefined) return { how: 'failed' as const, error: formatKept(reason) };
    cache.wrote(result);
    return { result: withoutTraces(result), how };
  };
  // Checks with processes mostly wait for a message.
  const alone: Alone = (part) => slots.alone(part, lab.manifest.processes !== undefined);
  const grade = async () => {
    const result = await gradeLab(sandbox, lab, overlay, provenance, terms, alone, {
      workers: 1,
      // The second run may start much later. An interruption must not lose the first results.
      onOpen: (open) => store.write(open),
    });
    return write(result, 'graded');
  };
  if (overlay instanceof UnreadableSubmission) return await grade();
  const key = `${lab.manifest.id} ${overlay.hash}`;
  for (let other = underWay.get(key); other !== undefined; other = underWay.get(key))
    await slots.aside(other);
  const same = cache.ofFiles(lab, overlay.hash, terms);
  if (same !== undefined) return write(reusedResult(lab, overlay, same, provenance, terms), 'reused');
  const graded = grade();
  underWay.set(key, graded);
  try {
    return await graded;
  } finally {
    underWay.delete(key);
  }
}

function provenanceOf(folder: string, row: SubmissionRow): Provenance {
  return {
    owner: row.owner,
    folder: resolve(folder, row.repository),
    ...(row.commit === '' ? { plainFolder: folderName(row.repository) } : { commit: row.commit }),
    submittedAt: row.submittedAt,
    timeSource: row.timeSource,
  };
}

/** If the row has another submission time than its result, adds a result with that time. */
function updateTime(store: ResultStore, old: Result, { submittedAt, timeSource }: SubmissionRow): void {
  if (old.grading?.timeSource === timeSource && old.grading.submittedAt === submittedAt) return;
  const path = join(store.folder, pathOf(old));
  store.change(() => {
    const result = loadResult(path, readResultFile(path));
    store.write(Result.parse({ ...result, grading: { ...result.grading, submittedAt, timeSource } }));
  });
}

/**
 * Returns a function that finds the group of a student in a lab. Throws `UsageError` if groups.csv can't be read. Grading needs no
 * roster, so Canvas's rows aren't matched with it here.
 */
function groupFinder(folder: string, course: Course): (row: SubmissionRow) => string {
  const table = requireTable(join(folder, 'groups.csv'));
  const students = new NameMap(table.rows.map(({ cell }) => [cell('login'), { login: cell('login') }]));
  // Invalid rows don't stop grading. The gradebook reports them.
  const { groups } = readGroups(table, { course, students }, []);
  const names = new NameMap(
    groups.flatMap(({ lab, owner, members }) => members.map((login) => [`${lab} ${login}`, owner] as const)),
  );
  return ({ lab, owner }) => (names.get(`${lab} ${owner}`) ?? owner).toLowerCase();
}

/** Shards run on different machines, which would draw different seeds. So the seeds must already exist. */
function seedsFor(folder: string, labs: readonly string[], { shard }: BatchOptions): LabSeeds {
  if (shard === undefined) return drawSeeds(folder, labs);
  const { seeds } = readSecrets(folder);
  const missing = labs.filter((lab) => seeds[lab] === undefined);
  if (missing.length === 0) return seeds;
  throw new UsageError(
    `seeds.json has no secret seeds for ${missing.join(', ')}. Draw them first, because all shards need the same:  ${commandLine('grade', 'seeds')}`,
  );
}
