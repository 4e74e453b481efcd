/** Writes results to the private folder or to the folder of `--out`, and keeps those that they replace. */

import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import * as z from 'zod';
import { requireKnownVersion } from '../../files/formats/versions.ts';
import { sha256 } from '../../files/hash.ts';
import { formatJson, parseValidJson } from '../../files/json.ts';
import { readInput } from '../../files/limits.ts';
import { writeFile } from '../../files/write.ts';
import type { Result } from '../../judging/result/schema.ts';
import { UsageError } from '../../usage-error.ts';
import {
  changeFolder,
  findOriginal,
  formatScores,
  keepOriginal,
  outsideRepository,
  type ResultFile,
  readResultFile,
  withoutTraces,
} from '../gradebook/gradebook.ts';
import { reasonToKeep } from './replacement.ts';
import { pathOf } from './result-path.ts';

/** Two results of one submission, without traces. */
export interface Replacement {
  readonly before: Result;
  readonly after: Result;
}

/** A folder with `labN/<owner>/<id>.json`. Writing to it never loses a result. */
export class ResultStore {
  readonly folder: string;
  /** The private folder whose results new ones are compared with. */
  readonly term: string | undefined;
  readonly #isInTerm: boolean;
  readonly #isComplete: boolean;
  readonly #written = new Map<string, { readonly before: Result | undefined; readonly after: Result }>();

  /** `results/` of a private folder, where scores are stored apart from traces. */
  static ofTerm(term: string): ResultStore {
    return new ResultStore(join(term, 'results'), term, false);
  }

  /** The folder of `--out`. Other programs read it, so each file is a complete result. */
  static at(out: string, term?: string): ResultStore {
    const parent = dirname(outsideRepository(out));
    const isInTerm =
      basename(resolve(out)) === 'results' &&
      ['format.json', 'roster.csv', 'roster.xlsx', 'submissions.csv'].some((name) =>
        existsSync(join(parent, name)),
      );
    return new ResultStore(out, isInTerm ? parent : term, true);
  }

  private constructor(folder: string, term: string | undefined, isComplete: boolean) {
    this.folder = folder;
    this.term = term;
    this.#isInTerm = term !== undefined && resolve(term, 'results') === resolve(folder);
    this.#isComplete = isComplete;
  }

  /** Runs `work` as the only writer, if the results are those of a private folder. */
  change<T>(work: () => T): T {
    return this.term !== undefined && this.#isInTerm ? changeFolder(this.term, work) : work();
  }

  /**
   * Makes `result` the current one of its submission, or returns the reason why the existing one stays. `original`: the bytes
   * of a result from another folder, so that it keeps its digest.
   */
  write(result: Result, original?: Buffer): string | undefined {
    const name = pathOf(result);
    const path = join(this.folder, name);
    const after = withoutTraces(result);
    return this.change(() => {
      const current = readExisting(path);
      const reason = current && reasonToKeep(current.result, result);
      if (reason !== undefined) return reason;
      const { before } = this.#written.get(name) ?? { before: this.#inTerm(name) ?? current?.result };
      if (this.#isComplete) replace(path, current, formatJson(result));
      else {
        const bytes = original ?? Buffer.from(JSON.stringify(result));
        keepOriginal(path, bytes);
        replace(path, current, formatScores({ result: after, digest: sha256(bytes) }));
      }
      this.#written.set(name, { before, after });
      return undefined;
    });
  }

  /** The results that were written for submissions that already had one, ordered by path. */
  replacements(): Replacement[] {
    return [...this.#written]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([, { before, after }]) =>
        before === undefined || reasonToKeep(before, after) !== undefined ? [] : [{ before, after }],
      );
  }

  #inTerm(name: string): Result | undefined {
    return this.term === undefined || this.#isInTerm
      ? undefined
      : readExisting(join(this.term, 'results', name))?.result;
  }
}

function replace(path: string, current: ResultFile | undefined, text: string): void {
  if (existsSync(path)) {
    const bytes = readInput(path, 'result');
    if (bytes.toString() === text) return;
    // Even a damaged file may be the only record of a score.
    if (current === undefined || findOriginal(path, current.digest) === undefined) keepOriginal(path, bytes);
  }
  writeFile(path, text);
}

/** Undefined for a missing or damaged file, which grading replaces. Throws `UsageError` if a newer release wrote it. */
export function readExisting(path: string): ResultFile | undefined {
  if (!existsSync(path)) return undefined;
  try {
    return readResultFile(path);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const named = parseValidJson(readInput(path, 'result').toString(), z.object({ schema: z.string() }));
    requireKnownVersion(named?.schema, path);
    return undefined;
  }
}
