import { createHash } from 'node:crypto';
import { type SourceFile, withOriginals } from 'harness/runtime';
import type { Lab } from '../course/catalogue.ts';
import { starterCodeOf } from '../course/starter-code.ts';
import { decodeSource } from '../files/decode.ts';
import { sha256 } from '../files/hash.ts';
import { plainText } from '../plain-text.ts';
import type { AssignmentFiles } from './assignment-files.ts';
import { changedGivenFiles } from './changed-given.ts';
import type { ReadingRequest } from './reading-records.ts';
import { type Entry, type Selection, select, type Wanted } from './selection.ts';
import { isStarterCode, plainCode, starterHistory } from './starter-history.ts';
import { otherVersions, skippedFolders } from './versions.ts';

/** The files to grade for one lab: the student's from the submission, and all others from this checkout. */
export interface Overlay {
  /** The lab's folder in the submission, ending with `/`; empty if the submission is that folder. */
  readonly prefix: string;
  readonly files: readonly SourceFile[];
  /** SHA-256 of the student's files and their paths. */
  readonly hash: string;
  /** The same without line ends and trailing spaces. Undefined for untouched starter code. */
  readonly codeHash?: string | undefined;
  /** The first 200 files that are neither the student's nor given. */
  readonly outside: readonly string[];
  readonly flags: readonly string[];
  /** In a plain folder: the files and folders that may be the work too. */
  readonly versions: readonly string[];
}

const wanted = new WeakMap<Lab, Wanting>();
type Wanting = Wanted & ReadingRequest['labs'][number];

/** Which files of a lab to take. */
export function wantedOf(lab: Lab): Wanting {
  const known = wanted.get(lab) ?? readWanted(lab);
  wanted.set(lab, known);
  return known;
}

function readWanted(lab: Lab): Wanting {
  const { id, folder, files, given, exports } = lab.manifest;
  const versions = starterHistory(lab);
  const today = starterCodeOf(lab);
  // A course without this lab's solution may know only what it has handed out.
  const starterCode = Object.fromEntries(
    (today.length > 0 ? today : versions).map(({ path }) => [
      path,
      [...new Set(versions.flatMap((file) => (file.path === path ? checkoutIds(file.text) : [])))],
    ]),
  );
  return { id, folder, files, given, required: [...new Set(Object.values(exports))], starterCode };
}

/** The beginnings of the flags that the gradebook looks for. */
export const SKIPPED = 'skipped';
export const OTHER_WORK = 'two folders have different work';
const MAX_OUTSIDE = 200;
const MAX_NAMED = 5;
/** Generated files. */
const GENERATED = /(^|\/)(node_modules|dist|\.git|\.lab|\.DS_Store)(\/|$)/;
const LAB_FOLDER = /^(?:skeletons\/)?lab\d+-[a-z0-9-]+\//;
/** Code that its author may expect to be graded. Own tests are not. */
const CODE = /(?<!\.test)\.[cm]?[jt]sx?$/;

/**
 * Combines the student's files of `lab` with the given files of this checkout. `read` returns the content of an entry. `whole`: the
 * submission may be the lab's folder itself. `assignment`: how the files that came with the assignment repository are now, if that is known.
 * Throws `UnreadableSubmission`.
 */
export function overlay(
  entries: readonly Entry[],
  lab: Lab,
  read: (entry: Entry) => Buffer,
  options: {
    readonly whole?: boolean;
    readonly truncated?: boolean;
    readonly assignment?: AssignmentFiles | undefined;
  } = {},
): Overlay {
  const selection = select(entries, wantedOf(lab), options.whole);
  const { prefix, other, hasOtherWork, taken, left } = selection;
  const students = taken.map((entry) => ({ path: entry.path, content: read(entry) }));
  const files = students.map(({ path, content }) => ({ path, text: decodeSource(content) }));
  const starterCode = starterHistory(lab);
  const hash = createHash('sha256');
  for (const { path, content } of students) hash.update(`${path}\0${content.length}\0`).update(content);

  const { changed, outside } = otherFiles(entries, selection, options.assignment);
  const isGiven = (path: string): boolean => lab.manifest.given.some((given) => prefix + given === path);
  // An untouched copy from an older assignment repository is not the student's change.
  const touched = selection.copies.filter(
    ({ path }) => !options.assignment?.unchanged.includes(prefix + path),
  );
  const replaced = [
    ...changed.filter((path) => !isGiven(path)),
    ...changedGivenFiles(touched, lab.manifest, read).map((path) => prefix + path),
  ];
  const refused = left.flatMap(({ path, why }) => (why === undefined ? [] : [prefix + path]));
  return {
    prefix,
    files: withOriginals(files, lab.manifest),
    hash: hash.digest('hex'),
    codeHash: files.every((file) => isStarterCode(file, starterCode)) ? undefined : hashCode(files),
    versions: options.whole ? otherVersions({ entries, read }, selection, wantedOf(lab), starterCode) : [],
    outside: [...outside, ...refused].slice(0, MAX_OUTSIDE).map(shownPath),
    flags: [
      ...(other === undefined
        ? []
        : [
            `${hasOtherWork ? OTHER_WORK : 'the lab has two folders'}: graded ${shownPath(prefix)}, ignored ${shownPath(other) || 'the top folder'}`,
          ]),
      ...flag(SKIPPED, skippedFolders(entries, selection, wantedOf(lab)).map(shownPath)),
      ...fileFlags(selection, replaced, outside),
      ...(options.truncated === true ? ['too many files: only the folders of the labs were read'] : []),
    ],
  };
}

/** Ignores the names of files, line ends, trailing spaces and byte order marks. */
export function hashCode(files: readonly SourceFile[]): string {
  return sha256(JSON.stringify(files.map(({ text }) => plainCode(text)).sort()));
}

/**
 * Files that are not the student's: given files that were changed, and files that nobody grades. Without knowing what the student was given,
 * only files in the lab's folder.
 */
function otherFiles(
  entries: readonly Entry[],
  { prefix, left }: Selection,
  assignment: AssignmentFiles | undefined,
): { readonly changed: readonly string[]; readonly outside: readonly string[] } {
  const isOfLab = (path: string) => path.startsWith(prefix) || !LAB_FOLDER.test(path);
  const isShown = (path: string) => isOfLab(path) && !GENERATED.test(path);
  const outside = left.flatMap(({ path, why }) => (why === undefined ? [prefix + path] : []));
  if (assignment === undefined) return { changed: [], outside: outside.filter(isShown) };
  const changed = assignment.changed.filter(isShown);
  const given = new Set([...assignment.changed, ...assignment.unchanged]);
  const elsewhere = entries.map(({ path }) => path).filter((path) => !path.startsWith(prefix));
  return { changed, outside: [...outside, ...elsewhere].filter((path) => isShown(path) && !given.has(path)) };
}

/** Names the files that their author may expect to be graded. */
export function fileFlags(
  { prefix, left }: Selection,
  changed: readonly string[],
  outside: readonly string[],
): string[] {
  return [
    ...flag('changed, but graded with the original', changed.map(shownPath)),
    ...flag('not graded', outside.filter((path) => CODE.test(path) && !GENERATED.test(path)).map(shownPath)),
    ...flag(
      'ignored',
      left.flatMap(({ path, why }) => (why === undefined ? [] : [`${shownPath(prefix + path)} (${why})`])),
    ),
  ];
}

const MAX_PATH_SHOWN = 200;

/** A path on one line, safe to print. */
export function shownPath(path: string): string {
  const short = path.length > MAX_PATH_SHOWN ? `${path.slice(0, MAX_PATH_SHOWN)}…` : path;
  return plainText(short).replaceAll('\n', '\\n').replaceAll('\t', '\\t');
}

function flag(what: string, paths: readonly string[]): string[] {
  if (paths.length === 0) return [];
  const more = paths.length > MAX_NAMED ? ` and ${paths.length - MAX_NAMED} more` : '';
  return [`${what}: ${paths.slice(0, MAX_NAMED).join(', ')}${more}`];
}

/** The ids that a file can have in a student's repository. A checkout on Windows has other line ends. */
export function checkoutIds(text: string): string[] {
  return [text, text.replace(/\r?\n/g, '\r\n')].flatMap((one) => blobIds(Buffer.from(one)));
}

/** Git's ids of a file with this content, in SHA-1 and in SHA-256 repositories. */
export function blobIds(content: Buffer): readonly [string, string] {
  const of = (algorithm: string) =>
    createHash(algorithm).update(`blob ${content.length}\0`).update(content).digest('hex');
  return [of('sha1'), of('sha256')];
}
