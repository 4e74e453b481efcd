import type { Lab } from '../../course/catalogue.ts';
import { wantedOf } from '../../submissions/overlay.ts';
import { type Entry, foldersOf, select, UnreadableSubmission } from '../../submissions/selection.ts';
import { combineHashes, hashSyntax } from '../../term/grading/syntax-hash.ts';
import type { Clone } from './clone.ts';

/** The student's files of a lab in one commit. */
export interface Version {
  /** A hash of their paths and contents. Undefined without the lab's folder. */
  readonly files: string | undefined;
  /** A hash without comments and formatting. Undefined if the files can't be graded. A function, because it parses them. */
  readonly codeHash: () => string | undefined;
  /** Undefined if they can't be graded. */
  readonly taken?: readonly VersionFile[];
  /** All files of the commit, in any folder. */
  readonly all: readonly Entry[];
}

export interface VersionFile {
  readonly path: string;
  /** The id of its blob. */
  readonly id: string;
  /** Identifies its path and content. */
  readonly key: string;
  readonly text: () => string;
  /** A hash without comments and formatting. */
  readonly syntax: () => string;
}

/** By path and blob id. Most files don't change from one push to the next. */
const syntaxHashes = new Map<string, string>();

export function versionFile(path: string, id: string, text: () => string): VersionFile {
  const key = `${path}\0${id}`;
  const syntax = (): string => {
    const hash = syntaxHashes.get(key) ?? hashSyntax({ path, text: text() });
    syntaxHashes.set(key, hash);
    return hash;
  };
  return { path, id, key, text, syntax };
}

/** Whether two files differ at most in comments and formatting. */
export function hasSameCode(a: VersionFile, b: VersionFile): boolean {
  return a.path === b.path && (a.id === b.id || a.syntax() === b.syntax());
}

export function versionAt(clone: Clone, commit: string, lab: Lab): Version {
  const all = clone.entries(commit, []);
  const folders = foldersOf(all, wantedOf(lab));
  const entries = all.filter(({ path }) => folders.some((prefix) => path.startsWith(prefix)));
  const fileOf = ({ path, id }: Entry): VersionFile => versionFile(path, id, () => clone.text(id));
  try {
    const taken = select(entries, wantedOf(lab)).taken.map(fileOf);
    return {
      all,
      taken,
      files: combineHashes(taken.map(({ key }) => key)),
      codeHash: () => combineHashes(taken.map(({ syntax }) => syntax())),
    };
  } catch (error) {
    if (!(error instanceof UnreadableSubmission)) throw error;
    // This is still a submission. Its author sees the error when it is graded.
    return {
      all,
      files: entries.length === 0 ? undefined : combineHashes(entries.map((entry) => fileOf(entry).key)),
      codeHash: () => undefined,
    };
  }
}
