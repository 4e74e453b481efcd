import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '../../course/command-line.ts';
import { parseJson } from '../../files/json.ts';
import { isFinal } from '../../judging/result/final.ts';
import { type Result, StoredResult } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import {
  type Conditions,
  checksHere,
  conditionsOf,
  differences,
  keepOriginal,
  originalsOf,
  privateFolderAt,
  type ResultFile,
  readCourseOf,
  readOriginal,
  readResultFile,
  resultFilesIn,
  searchedSoFar,
  unpack,
  withoutTraces,
} from '../gradebook/gradebook.ts';
import { mergePseudonyms } from './pseudonyms.ts';
import { adoptChecksFor, type Checks } from './replaced-checks.ts';
import { reasonToKeep } from './replacement.ts';
import { resultId, resultPath } from './result-path.ts';
import { ResultStore, readExisting } from './result-store.ts';
import { describeChanges } from './score-changes.ts';

/**
 * `npm run grade -- merge DIR…`: merges the results of shards into the private folder (or `--out`). All
 * results are compared with each other and with existing ones before any is written. A provisional or
 * unreadable result never replaces a final one. Throws `UsageError` for invalid results, for contradictory
 * results of the same submission, for results of a lab that were graded differently, and for checks that
 * the term has replaced.
 */
export function merge(
  folders: readonly string[],
  options: { readonly private?: string | undefined; readonly out?: string | undefined },
): number {
  if (folders.length === 0)
    throw new UsageError(`Specify the folders with results:  ${commandLine('grade', 'merge DIR…')}`);
  const store =
    options.out === undefined
      ? ResultStore.ofTerm(privateFolderAt(options.private))
      : ResultStore.at(options.out);
  const found = readShards(folders);
  const summary = store.change(() => {
    adoptChecksFor(store, checksIn(found, store.term));
    const text = writeAll(store, found);
    mergePseudonyms(folders, store.folder);
    return text;
  });
  for (const line of [summary, ...describeChanges(store)]) console.log(line);
  return 0;
}

/** The best result of each submission, by its path in a folder of results. */
function readShards(folders: readonly string[]): ReadonlyMap<string, Found> {
  const found = new Map<string, Found>();
  const firstOf = new Map<string, Found>();
  for (const folder of folders) {
    if (!existsSync(folder) || !statSync(folder).isDirectory())
      throw new UsageError(`Folder not found: ${folder}`);
    for (const path of resultFilesIn(folder)) {
      const { digest } = readResultFile(path);
      // Missing or invalid traces must be noticed before anything is written.
      const result = withoutTraces(parseJson(readOriginal(path, digest).toString(), path, StoredResult));
      const one = { result, digest, path };
      const { grading, lab } = result;
      if (grading === undefined)
        throw new UsageError(`${path} is not an official result: "grading" is missing.`);
      const key = placeOf(path, lab.id, grading.owner, resultId(grading));
      const other = found.get(key);
      const first = firstOf.get(lab.id);
      const difference = first && differenceOf(first.result, result);
      if (difference !== undefined) {
        throw new UsageError(
          `${first?.path} and ${path} were graded with different ${difference}. Nothing was merged. Grade one of them again.`,
        );
      }
      if (first === undefined) firstOf.set(lab.id, one);
      found.set(key, other === undefined ? one : betterOf(other, one));
    }
  }
  return found;
}

/** The results of a lab all have the same checks. Those without the hidden ones replace no official result. */
function checksIn(found: ReadonlyMap<string, Found>, term: string | undefined): Checks[] {
  if (term === undefined) return [];
  const course = readCourseOf(term);
  const byLab = new Map([...found.values()].map(({ result }) => [result.lab.id, result]));
  return [...byLab].flatMap(([lab, { scope, grading }]) => {
    const hash = grading?.hashes.checks;
    return scope === 'all' && hash !== undefined
      ? { lab, hash, isHere: hash === checksHere(course, lab) }
      : [];
  });
}

/** Returns a summary. */
function writeAll(store: ResultStore, found: ReadonlyMap<string, Found>): string {
  const out = store.folder;
  const taken = new Map<string, Found>();
  let replaced = 0;
  for (const [key, one] of found) {
    const existing = existingResult(join(out, key));
    // The files in a plain folder may have changed in the meantime.
    const isOther =
      existing !== undefined &&
      (differenceOf(existing.result, one.result) !== undefined ||
        isOfOtherFiles(existing.result, one.result));
    if (existing !== undefined && (isOther ? bestOf(existing, one) : betterOf(existing, one)) === existing)
      continue;
    taken.set(key, one);
    if (isOther) replaced++;
  }
  for (const [key, { path, digest }] of taken) {
    const original = readOriginal(path, digest);
    store.write(parseJson(original.toString(), path, StoredResult), original);
    // A release may name an earlier result.
    for (const earlier of originalsOf(path).map(unpack)) if (earlier) keepOriginal(join(out, key), earlier);
  }
  const left = found.size - taken.size;
  return [
    `Merged ${formatCount(taken.size, 'result')} into ${out}`,
    ...(replaced === 0 ? [] : [`${replaced} replaced results that were graded differently`]),
    ...(left === 0 ? [] : [`${left} skipped, because the existing results are more reliable`]),
  ].join('; ');
}

/** The existing result, if it can be read. */
function existingResult(path: string): Found | undefined {
  const file = readExisting(path);
  return file && { ...file, path };
}

/** Prefers the more reliable result, otherwise the later one. */
function bestOf(first: Found, later: Found): Found {
  return reasonToKeep(first.result, later.result) === undefined ? later : first;
}

/** Like `bestOf`, for results that were graded the same way. Throws `UsageError` if both are final and differ. */
function betterOf(first: Found, later: Found): Found {
  if (isFinal(first.result) && isFinal(later.result) && !agree(first.result, later.result)) {
    throw new UsageError(
      `${first.path} and ${later.path} are different results of the same submission. Nothing was merged. Grade it again.`,
    );
  }
  const hasLongerSearch = isFinal(first.result) && searchedSoFar(first.result) > searchedSoFar(later.result);
  return hasLongerSearch ? first : bestOf(first, later);
}

function isOfOtherFiles({ grading: a }: Result, { grading: b }: Result): boolean {
  return a?.commit === undefined && a?.hashes.files !== b?.hashes.files;
}

/** The path of a result. Errors name the file that contains the invalid owner or id. */
function placeOf(path: string, lab: string, owner: string, id: string): string {
  try {
    return resultPath(lab, owner, id);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(`${path}: ${error.message}`);
  }
}

interface Found extends Pick<ResultFile, 'result' | 'digest'> {
  readonly path: string;
}

const DIFFERENCES: Readonly<Record<keyof Conditions | 'limit', string>> = {
  seeds: 'seeds',
  'version of Node': 'versions of Node',
  limit: 'values of passAt, passAbove or safetyLimit',
  checks: 'checks',
  tool: 'versions of the harness or grader',
};

/** How two results of a lab were graded differently, which makes their points incomparable. */
function differenceOf(a: Result, b: Result): string | undefined {
  // Shards are merged without `course.json`, so their limits can only be compared with each other.
  const limitOf = ({ safetyLimit, passAbove }: Result) => safetyLimit === true && passAbove;
  const found: string[] = differences(conditionsOf(a), conditionsOf(b));
  if (limitOf(a) !== limitOf(b)) found.push('limit');
  return Object.entries(DIFFERENCES).find(([name]) => found.includes(name))?.[1];
}

function agree(a: Result, b: Result): boolean {
  const verdicts = ({ checks }: Result) =>
    checks.map(({ id, verdict, earned }) => `${id} ${verdict} ${earned}`).join();
  return (
    a.points === b.points &&
    verdicts(a) === verdicts(b) &&
    JSON.stringify(a.grading?.hashes) === JSON.stringify(b.grading?.hashes)
  );
}
