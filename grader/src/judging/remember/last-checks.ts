/** The student's files at earlier checks. They only help to explain a failure: points never depend on them. */
import { diffArrays } from 'diff';
import { isDeepStrictEqual, type SourceFile } from 'harness/core';
import type { CheckResult } from '../result/schema.ts';

/** The texts of the files at one check, by path, and the checks that passed with them. */
export interface Version {
  readonly files: Readonly<Record<string, string>>;
  readonly passed: readonly string[];
}

/** Keeps versions between checks. The newest comes first. */
export interface VersionStore {
  /** The notes say why versions are missing. */
  read(): { readonly versions: readonly Version[]; readonly notes: readonly string[] };
  write(versions: readonly Version[]): void;
}

/** After more changes than this in a file, the changed lines say nothing. */
const MAX_EDITS = 400;

export class LastChecks {
  /** Says why earlier checks are unknown, if their record is damaged. */
  readonly notes: readonly string[];
  readonly #store: VersionStore;
  readonly #now: Version;
  readonly #earlier: readonly Version[];

  /** `files` are those that are checked now. */
  constructor(store: VersionStore, files: readonly SourceFile[]) {
    const texts = Object.fromEntries(files.map(({ path, text }) => [path, text]));
    const { versions, notes } = store.read();
    this.notes = notes;
    this.#store = store;
    const [newest] = versions;
    const isUnchanged = newest !== undefined && isDeepStrictEqual({ ...newest.files }, texts);
    this.#now = isUnchanged ? newest : { files: texts, passed: [] };
    this.#earlier = versions.slice(isUnchanged ? 1 : 0);
  }

  /** By path: the lines that changed since a check last passed, or else in the last edit. A deletion changes the lines next to it. */
  changedFor(check: string): Readonly<Record<string, readonly number[]>> {
    const base = this.#earlier.find(({ passed }) => passed.includes(check)) ?? this.#earlier[0];
    if (base === undefined) return {};
    return Object.fromEntries(
      Object.entries(this.#now.files).map(([path, text]) => [
        path,
        changedLines(Object.hasOwn(base.files, path) ? (base.files[path] ?? '') : '', text),
      ]),
    );
  }

  /** The files that were edited since a check last passed, if it ever has. */
  editedSincePass(check: string): readonly string[] | undefined {
    const { files } = this.#now;
    const base = [this.#now, ...this.#earlier].find(({ passed }) => passed.includes(check));
    return base && Object.keys(files).filter((path) => base.files[path] !== files[path]);
  }

  /** The checks that fail now, and passed before the last edit. */
  brokenByEdit(checks: readonly CheckResult[]): readonly string[] {
    return checks
      .filter(
        ({ id, verdict, failure }) =>
          verdict === 'fail' && failure?.kind !== 'blocked' && this.#earlier[0]?.passed.includes(id),
      )
      .map(({ id }) => id);
  }

  /** Keeps these files, those before them, and the last ones with which each check passed. */
  save(checks: readonly CheckResult[]): void {
    const passed = checks
      .filter(({ id, verdict, earned, points }) =>
        verdict === 'not-run' ? this.#now.passed.includes(id) : verdict === 'pass' && earned === points,
      )
      .map(({ id }) => id);
    const seen = new Set<string>();
    const versions = [{ ...this.#now, passed }, ...this.#earlier].filter((version, i) => {
      const before = seen.size;
      for (const id of version.passed) seen.add(id);
      return i < 2 || seen.size > before;
    });
    this.#store.write(versions);
  }
}

/** Indentation and line ends don't count. */
function changedLines(before: string, after: string): number[] {
  const [old = [], now = []] = [before, after].map((text) => text.split('\n').map((line) => line.trim()));
  const lines = new Set<number>();
  let next = 1;
  const parts = diffArrays(old, now, { maxEditLength: MAX_EDITS }) ?? [];
  for (const [i, { added, removed, count }] of parts.entries()) {
    if (added) for (let line = next; line < next + count; line++) lines.add(line);
    if (removed && parts[i + 1]?.added !== true) lines.add(next - 1).add(next);
    if (!removed) next += count;
  }
  return [...lines].filter((line) => line >= 1 && line <= now.length);
}
