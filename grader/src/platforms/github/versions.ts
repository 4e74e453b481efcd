import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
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
}

/** By path and blob id. Most files don't change from one push to the next. */
const syntaxHashes = new Map<string, string>();

export function versionAt(clone: Clone, commit: string, lab: Lab): Version {
  const all = clone.entries(commit, []);
  const folders = foldersOf(all, wantedOf(lab));
  const entries = all.filter(({ path }) => folders.some((prefix) => path.startsWith(prefix)));
  return versionOf(entries, lab, ({ id }) => clone.text(id));
}

export function starterVersion(lab: Lab): Version {
  const { folder, starterCode } = wantedOf(lab);
  const entries = Object.entries(starterCode).map(
    ([path, [id = '']]): Entry => ({ path: `skeletons/${folder}/${path}`, mode: '100644', id, size: 0 }),
  );
  return versionOf(entries, lab, ({ path }) =>
    readFileSync(join(courseRoot(), 'skeletons', folder, path), 'utf8'),
  );
}

function versionOf(entries: readonly Entry[], lab: Lab, read: (entry: Entry) => string): Version {
  const keyOf = ({ path, id }: Entry): string => `${path}\0${id}`;
  const syntaxOf = (entry: Entry): string => {
    const hash = syntaxHashes.get(keyOf(entry)) ?? hashSyntax({ path: entry.path, text: read(entry) });
    syntaxHashes.set(keyOf(entry), hash);
    return hash;
  };
  try {
    const { taken } = select(entries, wantedOf(lab));
    return { files: combineHashes(taken.map(keyOf)), codeHash: () => combineHashes(taken.map(syntaxOf)) };
  } catch (error) {
    if (!(error instanceof UnreadableSubmission)) throw error;
    // This is still a submission. Its author sees the error when it is graded.
    return {
      files: entries.length === 0 ? undefined : combineHashes(entries.map(keyOf)),
      codeHash: () => undefined,
    };
  }
}
