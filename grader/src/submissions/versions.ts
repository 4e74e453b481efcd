/** Finds the other versions of the graded files in an upload. Staff decide which one counts, unless the score is full. */

import { posix } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { decodeSource } from '../files/decode.ts';
import { isSmallFile } from './assignment-files.ts';
import {
  basename,
  type Entry,
  isFile,
  isOfOtherLab,
  type Selection,
  TOOL_FOLDER,
  type Wanted,
} from './selection.ts';
import { isStarterCode, plainCode } from './starter-history.ts';

interface Listing {
  readonly entries: readonly Entry[];
  readonly read: (entry: Entry) => Buffer;
}

/** Installed packages, built code, and the folders of editors. */
const OF_TOOLS = /(^|\/)(harness|grader|dist|node_modules|solutions-private|__MACOSX|\.[^/]+)\//;
/** The folders of a handout that have no student's files. */
const OF_COURSE = /(^|\/)(labs|docs|tutorial)\/(?!.*skeletons\/)/;
const NO_WORK = /\.(test|spec|check|d)\.[cm]?[jt]s$|(^|\/)\./;
const CODE_EXTENSION = /\.[cm]?[jt]sx?$/i;
const BACKUP_EXTENSION = /(?<=\.\w+)\.(txt|bak|old|orig)$/i;
const MAX_VERSIONS = 10;

/** A folder ends with `/`, and stands for the files in it that have the right names. */
export function otherVersions(
  { entries, read }: Listing,
  { prefix, other, hasOtherWork, taken }: Selection,
  lab: Wanted,
  starterCode: readonly SourceFile[],
): string[] {
  const { required = [], given } = lab;
  const textOf = (entry: Entry): string => plainCode(decodeSource(read(entry)));
  const graded = new Map(taken.map((entry) => [entry.path, textOf(entry)]));
  const loaded = loadedFrom(required, graded);
  const found = entries.flatMap((entry) => {
    const { path } = entry;
    const name = basename(path);
    const inner = path.startsWith(prefix) ? path.slice(prefix.length) : `/${path}`;
    const same = [...loaded].find((one) => basename(one) === name);
    const file = same ?? [...loaded].find((one) => isNamedAfter(name, one));
    if (
      file === undefined ||
      (loaded.has(inner) && graded.has(inner)) ||
      given.some((one) => basename(one) === name) ||
      NO_WORK.test(name)
    )
      return [];
    // A student may have put her files into labs/, but the course's own code there has many common names.
    const isOfCourse =
      OF_COURSE.test(inner) && (!required.includes(same ?? '') || inner.includes('/checks/'));
    if (OF_TOOLS.test(inner) || isOfOtherLab(path, lab) || isOfCourse) return [];
    if (!isFile(entry)) return `${path} (a link)`;
    if (!isSmallFile(entry)) return path;
    const text = textOf(entry);
    if (
      [...loaded].some((one) => graded.get(one) === text) ||
      isStarterCode({ path: file, text }, starterCode)
    )
      return [];
    const folder = same && path.slice(0, -(path.endsWith(same) ? same : name).length);
    return folder && folder !== prefix ? folder : path;
  });
  return [...new Set([...(hasOtherWork && other ? [other] : []), ...found])].slice(0, MAX_VERSIONS);
}

/** For `replica.ts`, these are `replica (1).ts`, `Copy of Replica.ts`, `replica.js` and `replica.ts.txt`. */
function isNamedAfter(name: string, file: string): boolean {
  const plain = name.replace(BACKUP_EXTENSION, '');
  const hasSameType = file.endsWith('.ts') ? CODE_EXTENSION.test(plain) : plain.endsWith(posix.extname(file));
  return hasSameType && wordsOf(plain).includes(wordsOf(file));
}

/** `leaderNode_2.ts` has the words ` leader node 2 `. */
function wordsOf(path: string): string {
  const words = stemOf(path).match(/\p{Lu}?\p{Ll}+|\p{L}+|\d+/gu) ?? [];
  return ` ${words.join(' ').toLowerCase()} `;
}

function stemOf(path: string): string {
  return posix.parse(path).name;
}

/** The `required` files, and all that they import. */
function loadedFrom(required: readonly string[], texts: ReadonlyMap<string, string>): Set<string> {
  const loaded = new Set(required);
  // The loop also visits the files that it adds.
  for (const path of loaded)
    for (const [, target = ''] of texts.get(path)?.matchAll(/['"](\.\.?\/[^'"]+?)(\.[jt]s)?['"]/g) ?? [])
      loaded.add(posix.join(posix.dirname(path), `${target}.ts`));
  return loaded;
}

/** The folders that have a file which the graded one lacks, each with the reason why it isn't read. */
export function skippedFolders(entries: readonly Entry[], { taken }: Selection, lab: Wanted): string[] {
  const missing = (lab.required ?? [])
    .filter((file) => !taken.some(({ path }) => path === file))
    .map(basename);
  const folders = entries.flatMap(({ path }) =>
    missing.includes(basename(path)) ? `${posix.dirname(path)}/` : [],
  );
  return [...new Set(folders)].flatMap((folder) => {
    if (isOfOtherLab(folder, lab)) return `${folder} (named after another lab)`;
    return TOOL_FOLDER.test(folder) ? `${folder} (hidden, or named like a folder of the tool)` : [];
  });
}
