import { join } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { checksHash } from '../../course/checks-hash.ts';
import { cachedByFile } from '../../files/cached-by-file.ts';
import { isFinal } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import {
  findOriginal,
  hasOtherRules,
  loadResult,
  majorVersion,
  type ResultFile,
  resultFilesIn,
  searchedSoFar,
} from '../gradebook/gradebook.ts';
import type { Terms } from './official-result.ts';
import { pathOf, resultPath } from './result-path.ts';
import { readExisting } from './result-store.ts';

/**
 * Existing results. A result is valid if it is final and the files, checks, harness, grader, seeds and rules have
 * not changed. It stands in for a new one only on the same major version of Node.
 */
export class Cache {
  readonly #folder: string;
  readonly #known = new Map<string, Map<string, readonly string[]>>();
  /** Many students can submit the same files, such as the starter code, and each row consults the results of all. */
  readonly #read = cachedByFile(readExisting);

  /** `folder` contains `labN/<owner>/<id>.json`. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** The result of this commit without its traces, if it is still valid. */
  ofCommit(lab: Lab, owner: string, commit: string, terms: Terms): Result | undefined {
    const path = join(this.#folder, resultPath(lab.manifest.id, owner, commit));
    const file = readExisting(path);
    if (file?.result.grading?.commit !== commit) return undefined;
    const isReusable =
      file.result.grading.owner === owner && whyGradeAgain(file.result, lab, terms) === undefined;
    return isReusable && hasTraces(path, file) ? file.result : undefined;
  }

  /** Whether grading the same files again would give this result. */
  isValid(result: Result, lab: Lab, terms: Terms): boolean {
    return whyInvalid(result, lab, terms) === undefined;
  }

  /** The valid result for the same files with the longest search, from any commit of any owner. The same files always get the same result. */
  ofFiles(lab: Lab, files: string, terms: Terms): Result | undefined {
    const best = (this.#byFiles(lab.manifest.id).get(files) ?? [])
      .flatMap((path) => {
        const file = this.#read(path);
        const isSame =
          file?.result.grading?.hashes.files === files &&
          whyGradeAgain(file.result, lab, terms) === undefined;
        return isSame ? [{ path, file }] : [];
      })
      .sort((a, b) => searchedSoFar(b.file.result) - searchedSoFar(a.file.result))
      .find(({ path, file }) => hasTraces(path, file));
    return best && loadResult(best.path, best.file);
  }

  /** Adds a result that was written to `path`. */
  wrote(result: Result, path: string = join(this.#folder, pathOf(result))): void {
    const files = result.grading?.hashes.files;
    if (files === undefined) return;
    const known = this.#byFiles(result.lab.id);
    const paths = known.get(files) ?? [];
    if (!paths.includes(path)) known.set(files, [...paths, path]);
  }

  /** The paths of a lab's results by file hash. They are read only once, because a batch looks up every row. */
  #byFiles(lab: string): Map<string, readonly string[]> {
    const known = this.#known.get(lab);
    if (known !== undefined) return known;
    const found = new Map<string, readonly string[]>();
    this.#known.set(lab, found);
    for (const path of resultFilesIn(join(this.#folder, lab))) {
      // `#read` would keep every result of the lab in memory.
      const file = readExisting(path);
      if (file !== undefined) this.wrote(file.result, path);
    }
    return found;
  }
}

function hasTraces(path: string, { isComplete, digest }: ResultFile): boolean {
  return isComplete || findOriginal(path, digest) !== undefined;
}

/** Follows "because". Undefined if the result can stand in for a new one. */
export function whyGradeAgain(result: Result, lab: Lab, terms: Terms): string | undefined {
  const [then, now] = [result.tool.node, process.version].map(majorVersion);
  return whyInvalid(result, lab, terms) ?? (then === now ? undefined : `Node changed from ${then} to ${now}`);
}

function whyInvalid(result: Result, lab: Lab, terms: Terms): string | undefined {
  const { grading } = result;
  if (grading?.sandbox !== terms.sandbox) return 'the last run had another --sandbox';
  if (grading.hashes.checks !== checksHash(lab)) return 'the checks changed';
  if (grading.seeds.join() !== terms.seeds.join()) return 'the seeds changed';
  const hasSameRules =
    result.passAbove === terms.passAbove &&
    result.passAt === terms.passAt &&
    result.needsApproval === terms.needsApproval &&
    !hasOtherRules(result, terms);
  if (!hasSameRules) return 'the rules for passing changed';
  if (grading.hashes.tool !== terms.toolHash) return 'the tool changed';
  // After a timeout or a read error, the next result may be different.
  return isFinal(result) ? undefined : 'the last run gave no reliable score';
}
