import { copyFileSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { sha256 } from '../../../files/hash.ts';
import { shareWithGroup } from '../../../files/sharing.ts';
import { writeFolder } from '../../../files/staging.ts';
import { makeFolder, writeTree } from '../../../files/write.ts';
import { UsageError } from '../../../usage-error.ts';
import { changeFolder } from '../facts/store/change.ts';
import { FORMAT_FILE, isArchive } from '../folder/folder-format.ts';
import { outsideRepository } from '../folder/location.ts';

/** The files with the data of a term, except for results. */
export const TERM_FILES =
  /^(roster|groups|submissions|extensions|exemptions|adjustments|choices|marks|renames|left|repositories|confirmations|file-edits|classroom.*)\.(csv|xlsx)$|^(seeds|github|canvas|collected|uploads|regrade-requests)\.json$|^(releases|decisions|seen|canvas|roster-history|waivers)\.jsonl$/i;

/**
 * Copies everything that is needed to compute the grades of a term again, with a list of SHA-256 checksums. Repositories are not
 * copied, because they contain the students' code. Throws `UsageError` if the folder `to` exists or is not allowed.
 */
export function archive(folder: string, policyText: string, to: string): { folder: string; files: number } {
  const out = outsideRepository(to);
  const relativePath = relative(folder, out);
  if (!relativePath.startsWith('..') && !relativePath.startsWith(`archive${sep}`)) {
    throw new UsageError(
      `Archives in the private folder must be in archive/, such as archive/2027, not ${to}.`,
    );
  }
  for (
    let parent = dirname(out);
    relative(folder, parent).startsWith(`archive${sep}`);
    parent = dirname(parent)
  ) {
    if (isArchive(parent))
      throw new UsageError(`${parent} is an archive, which is never changed. Choose a folder outside it.`);
  }
  if (termFiles(folder).length === 0) throw new UsageError(`${folder} has no data to archive.`);
  const copy = () => ({ folder: out, files: copyTerm(folder, policyText, out) });
  // Otherwise, the copy could have a release without the results that it names.
  return isArchive(folder) ? copy() : changeFolder(folder, copy);
}

/** Returns the number of files. */
function copyTerm(folder: string, policyText: string, out: string): number {
  if (existsSync(out)) throw new UsageError(`${out} already exists. Choose a new folder.`);
  const files = termFiles(folder).filter((name) => !name.endsWith('.scratch'));
  if (existsSync(join(folder, FORMAT_FILE))) files.push(FORMAT_FILE);
  writeFolder(out, (copy) => {
    const sums: string[] = [];
    const add = (name: string, write: (path: string) => void) => {
      const path = join(copy, name);
      makeFolder(dirname(path), 0o777);
      write(path);
      shareWithGroup(path);
      sums.push(`${sha256(readFileSync(path))}  ${name}`);
    };
    for (const name of files) add(name, (path) => copyFileSync(join(folder, name), path));
    add('course.json', (path) => writeFileSync(path, policyText));
    writeTree(copy, [['SHA256SUMS', `${sums.join('\n')}\n`]]);
  });
  return files.length + 1;
}

/** The sorted names in a folder. Empty if the folder doesn't exist. */
export function childrenOf(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).sort() : [];
}

/** All files with the data of a term, relative to `folder`. */
export function termFiles(folder: string): string[] {
  const results = existsSync(join(folder, 'results'))
    ? readdirSync(join(folder, 'results'), { recursive: true, encoding: 'utf8' })
        .map((name) => join('results', name))
        .filter((name) => statSync(join(folder, name)).isFile())
    : [];
  return [...childrenOf(folder).filter((name) => TERM_FILES.test(name)), ...results].sort();
}
