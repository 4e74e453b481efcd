/** The student's files at earlier checks. They only help to explain a failure: points never depend on them. */
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { diffArrays } from 'diff';
import type { SourceFile } from 'harness/runtime';
import * as z from 'zod';
import { anyVersion } from '../../files/formats/versions.ts';
import { readJson, writeJson } from '../../files/json.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import type { CheckResult } from '../result/schema.ts';

const SCHEMA = 'lab-last-checks/5';

const Version = z.object({ files: z.record(z.string(), z.string()), passed: z.array(z.string()) });
type Version = z.infer<typeof Version>;

/** The newest version comes first. */
const Stored = z.object({
  schema: z.literal(SCHEMA),
  lab: z.string(),
  folder: z.string(),
  versions: z.array(Version),
});

/** After more changes than this in a file, the changed lines say nothing. */
const MAX_EDITS = 400;

export class LastChecks {
  /** Says why earlier checks are unknown, if their file is damaged. */
  readonly notes: string[] = [];
  readonly #path: string;
  /** The hash of the checks, and the student's folder. */
  readonly #about: { readonly lab: string; readonly folder: string };
  readonly #now: Version;
  readonly #earlier: readonly Version[];

  /** `memory` is the folder `.lab`, and `files` are those that are checked now. Versions of another folder, or of other checks, don't count. */
  constructor(
    memory: string,
    lab: { readonly id: string; readonly hash: string },
    folder: string,
    files: readonly SourceFile[],
  ) {
    this.#path = join(memory, 'last-checks', `${lab.id}.json`);
    this.#about = { lab: lab.hash, folder: relative('', folder) };
    const texts = Object.fromEntries(files.map(({ path, text }) => [path, text]));
    const versions = this.#read();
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
    writeJson(this.#path, { schema: SCHEMA, ...this.#about, versions });
  }

  #read(): readonly Version[] {
    if (!existsSync(this.#path)) return [];
    try {
      const { lab, folder, versions } = readJson(this.#path, anyVersion(SCHEMA, Stored), { limit: 'result' });
      return isDeepStrictEqual({ lab, folder }, this.#about) ? versions : [];
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      this.notes.push(`can't compare with your last check. ${plainText(error.message)}`);
      return [];
    }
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
