import { join } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { checksHash } from '../../course/checks-hash.ts';
import { isFinal } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { hasOtherRules, majorVersion, searchedSoFar } from '../gradebook/results/conditions.ts';
import { findOriginal } from '../gradebook/results/originals.ts';
import { loadResult, type ResultFile, resultFilesIn } from '../gradebook/results/result-file.ts';
import type { Terms } from './official-result.ts';
import { pathOf, resultPath } from './result-path.ts';
import { readExisting } from './result-store.ts';

/**
 * Existing results. A result is valid if it is final and the files, checks, harness, grader, seeds, rules and
 * major version of Node have not changed.
 */
export class Cache {
  readonly #folder: string;
  readonly #known = new Map<string, Map<string, readonly string[]>>();

  /** `folder` contains `labN/<owner>/<id>.json`. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** The result of this commit without its traces, if it is still valid. */
  ofCommit(lab: Lab, owner: string, commit: string, terms: Terms): Result | undefined {
    const path = join(this.#folder, resultPath(lab.manifest.id, owner, commit));
    const file = readExisting(path);
    if (file?.result.grading?.commit !== commit) return undefined;
    return stands(file.result, lab, owner, terms) && hasTraces(path, file) ? file.result : undefined;
  }

  /** Whether grading the same files again would give this result. */
  isValid(result: Result, lab: Lab, terms: Terms): boolean {
    return stands(result, lab, result.grading?.owner ?? '', terms);
  }

  /** The valid result for the same files with the longest search, from any commit of any owner. The same files always get the same result. */
  ofFiles(lab: Lab, files: string, terms: Terms): Result | undefined {
    const [best] = (this.#byFiles(lab.manifest.id).get(files) ?? [])
      .flatMap((path) => {
        const file = readExisting(path);
        const isSame = file?.result.grading?.hashes.files === files && this.isValid(file.result, lab, terms);
        return isSame && hasTraces(path, file) ? [{ path, file }] : [];
      })
      .sort((a, b) => searchedSoFar(b.file.result) - searchedSoFar(a.file.result));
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
      const file = readExisting(path);
      if (file !== undefined) this.wrote(file.result, path);
    }
    return found;
  }
}

function hasTraces(path: string, { isComplete, digest }: ResultFile): boolean {
  return isComplete || findOriginal(path, digest) !== undefined;
}

function stands(result: Result, lab: Lab, owner: string, terms: Terms): boolean {
  const { grading } = result;
  return (
    grading !== undefined &&
    grading.owner === owner &&
    grading.sandbox === terms.sandbox &&
    grading.hashes.checks === checksHash(lab) &&
    grading.hashes.tool === terms.toolHash &&
    grading.seeds.join() === terms.seeds.join() &&
    majorVersion(result.tool.node) === majorVersion(process.version) &&
    result.passAbove === terms.passAbove &&
    result.passAt === terms.passAt &&
    result.needsApproval === terms.needsApproval &&
    !hasOtherRules(result, terms) &&
    // After a timeout or a read error, the next result may be different.
    isFinal(result)
  );
}
