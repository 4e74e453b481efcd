import { OPTIONAL_LABS } from '../course/optional-labs.ts';
import { findClash, MAX_BYTES, MAX_FILES, matcherOf, whyBadPath } from './file-rules.ts';

/** A file in the listing of a submission. */
export interface Entry {
  /** From the top of the submission, with forward slashes. */
  readonly path: string;
  /** Git's mode: 100644 and 100755 are files, 120000 is a link, 160000 a submodule. */
  readonly mode: string;
  /** Git's id of the content: SHA-1 or SHA-256. */
  readonly id: string;
  /** In bytes. */
  readonly size: number;
}

/**
 * Parses a line of `git ls-tree -l -z`: `mode type id size TAB path`. Invalid UTF-8 is U+FFFD, which a student's file can't have in its
 * name.
 */
export function parseEntry(line: string): Entry | undefined {
  const match = /^(\d+) \w+ ([0-9a-f]+) +(\d+|-)\t(.*)$/s.exec(line);
  if (match === null) return undefined;
  const [, mode = '', id = '', size = '', path = ''] = match;
  return { path, mode, id, size: Number(size) || 0 };
}

/** Which files of a lab are the student's. */
export interface Wanted {
  readonly id: string;
  /** The lab's folder, such as `lab3-failure-detector`. */
  readonly folder: string;
  /** Globs relative to it. */
  readonly files: readonly string[];
  /** Files of the lab that students don't change. They are always taken from this checkout. */
  readonly given: readonly string[];
  /** Whether `*.test.ts` count, as in the tutorial's page. */
  readonly hasOwnTests?: boolean | undefined;
  /** The files that checks load. A folder with another name is recognized by them. */
  readonly required?: readonly string[] | undefined;
  /** Git's ids of the starter code by path. */
  readonly starterCode?: Readonly<Record<string, readonly string[]>> | undefined;
}

export interface Selection {
  /** The lab's folder in the submission, ending with `/`; empty if the submission is that folder. */
  readonly prefix: string;
  /** A second folder of the lab, which is ignored. */
  readonly other?: string;
  /** It has work that differs from the one that is graded. */
  readonly hasOtherWork?: true;
  /** The student's files, with paths relative to `prefix`. */
  readonly taken: readonly Entry[];
  /** The student's copies of given files, with paths relative to `prefix`. They never run. */
  readonly copies: readonly Entry[];
  /** All other files in the lab's folder. `why`: the globs match this one, but it can't be graded. */
  readonly left: readonly { readonly path: string; readonly why?: string }[];
}

/** Converts an error of the file system, which only concerns this submission. Rethrows all others. */
export function unreadable(error: unknown): UnreadableSubmission {
  if (error instanceof UnreadableSubmission) return error;
  const { code, syscall }: { code?: unknown; syscall?: unknown } = Object(error);
  if (typeof code !== 'string' || typeof syscall !== 'string') throw error;
  return new UnavailableSubmission(`The submission can't be read: ${code} (${syscall})`);
}

/** Thrown for a submission that can't be graded at all. The message is for its author. */
export class UnreadableSubmission extends Error {
  override readonly name = 'UnreadableSubmission';
  /** The folders with different work, if they are the reason. */
  readonly versions: readonly string[];

  constructor(message: string, versions: readonly string[] = []) {
    super(message);
    this.versions = versions;
  }
}

/** Thrown if the cause may be this machine or its copy of the submission, such as a missing commit. It never becomes a score. */
export class UnavailableSubmission extends UnreadableSubmission {}

/** Total length of a listing, in characters. 20,000 files with paths of 100 characters need less. */
export const MAX_LISTING_LENGTH = 4_000_000;
/** Folders of the course and its tools, whose files can be named like those of a lab. */
export const TOOL_FOLDER: RegExp =
  /(^|\/)(harness|grader|dist|node_modules|solutions-private|__MACOSX|\.[^/]+)\/|^(labs|docs)\/(?!.*skeletons\/)/;

/** Where the lab's folder belongs in a submission. */
export function prefixesOf({ folder }: Pick<Wanted, 'folder'>): readonly string[] {
  return [`skeletons/${folder}/`, `${folder}/`];
}

/** The last name in a path or prefix. The labs' page selects files too, so it can't come from Node. */
export function basename(path: string): string {
  return path.split('/').findLast((name) => name !== '') ?? '';
}

export function isFile({ mode }: Entry): boolean {
  return mode === '100644' || mode === '100755';
}

/** Whether the last lab that a path names is another one. Labs have files with the same names. `Lab 2026-01-22` names none. */
export function isOfOtherLab(path: string, { id, folder }: Pick<Wanted, 'id' | 'folder'>): boolean {
  // A copy of the whole course also has the optional lab that this one has displaced.
  const named = /(?:^|\/)skeletons\/([^/]+)\//.exec(path)?.[1] ?? '';
  if (named !== folder && named.startsWith(`${id}-`) && OPTIONAL_LABS.includes(named)) return true;
  const number = [...path.matchAll(/lab[-_ ]?0*(\d{1,3})(?!\d)/gi)].at(-1)?.[1];
  return number !== undefined && `lab${number}` !== id;
}

/** The folders that may hold the lab: those with its name at any depth, and then others with half of its files, or the most. */
export function foldersOf(entries: readonly Entry[], lab: Wanted): string[] {
  const paths = new Set(entries.map(({ path }) => path));
  const { required = [] } = lab;
  const counts = new Map<string, number>();
  for (const path of paths) {
    for (const file of required) {
      const name = [file, basename(file)].find((one) => `/${path}`.endsWith(`/${one}`));
      if (name !== undefined)
        counts.set(path.slice(0, -name.length), 1 + (counts.get(path.slice(0, -name.length)) ?? 0));
    }
  }
  const isOfChecks = (prefix: string): boolean =>
    paths.has(`${prefix}lab.ts`) && `/${prefix}`.endsWith(`/labs/${lab.folder}/`);
  const isNamed = (prefix: string): boolean => basename(prefix) === lab.folder;
  const usual = prefixesOf(lab).filter((prefix) => entries.some(({ path }) => path.startsWith(prefix)));
  const enough = Math.min(required.length / 2, Math.max(0, ...counts.values()));
  const found = [...counts]
    .filter(([prefix, count]) => isNamed(prefix) || (count >= enough && !TOOL_FOLDER.test(prefix)))
    .map(([prefix]) => prefix)
    .filter(
      (prefix) =>
        !isOfChecks(prefix) &&
        !isOfOtherLab(prefix, lab) &&
        !/(^|\/)(__MACOSX|node_modules|solutions-private|\.[^/]+)\//.test(prefix),
    );
  const all = [...new Set([...usual, ...found.filter(isNamed), ...found])];
  // A folder within the work is part of it.
  const hasWork = (prefix: string): boolean =>
    workIn(
      entries.filter(({ path }) => required.includes(path.slice(prefix.length))),
      lab,
      prefix,
    ).length > 0;
  return all.filter(
    (prefix) =>
      isNamed(prefix) || !all.some((outer) => outer !== prefix && prefix.startsWith(outer) && hasWork(outer)),
  );
}

/**
 * Finds the lab's folder. Work beats starter code, and then the lab's name beats others. Throws `UnreadableSubmission` if there is no
 * folder, or if that leaves two with different work.
 */
function placeOf(
  entries: readonly Entry[],
  lab: Wanted,
  whole: boolean,
): Pick<Selection, 'prefix' | 'other' | 'hasOtherWork'> {
  const folders = foldersOf(entries, lab).map((prefix) => ({
    prefix,
    work: workIn(entries, lab, prefix).join(),
    isNamed: basename(prefix) === lab.folder,
  }));
  const chosen = folders.find(({ work }) => work !== '') ?? folders[0];
  if (chosen === undefined) {
    if (whole) return { prefix: '' };
    throw new UnreadableSubmission(`The folder ${prefixesOf(lab)[0]} is missing.`);
  }
  const { prefix } = chosen;
  const rival = folders.find(({ work }) => work !== '' && work !== chosen.work);
  if (rival?.isNamed === chosen.isNamed)
    throw new UnreadableSubmission(
      `There is different work in ${prefix || 'the top folder'} and ${rival.prefix || 'the top folder'}. Keep only the one that should count.`,
      folders.flatMap((one) => (one.work === '' ? [] : one.prefix)),
    );
  const other = rival ?? folders.find((one) => one !== chosen);
  return { prefix, ...(other && { other: other.prefix }), ...(rival && { hasOtherWork: true }) };
}

/** Files that were uploaded one by one have lost their subfolders. */
function withSubfolders(
  entries: readonly Entry[],
  { required = [] }: Wanted,
  prefix: string,
): readonly Entry[] {
  const missing = required.filter(
    (file) => file.includes('/') && !entries.some(({ path }) => path === prefix + file),
  );
  return entries.map((entry) => {
    const file = missing.find((one) => entry.path === prefix + basename(one));
    return file === undefined ? entry : { ...entry, path: prefix + file };
  });
}

/** The student's files below `prefix` that differ from the starter code, as sorted text. */
export function workIn(entries: readonly Entry[], lab: Wanted, prefix: string): readonly string[] {
  const isStudents = matcherOf(lab);
  return entries
    .filter(({ path }) => path.startsWith(prefix))
    .map(({ path, id }) => ({ id, path: path.slice(prefix.length) }))
    .filter(({ path, id }) => isStudents(path) && lab.starterCode?.[path]?.includes(id) !== true)
    .map(({ path, id }) => `${path} ${id}`)
    .sort();
}

/**
 * Selects the student's files of a lab by mode and name. `whole`: the submission may be the lab's folder itself. Throws
 * `UnreadableSubmission` if the folder is missing or ambiguous, for more than 60 files or 1 MiB, and for names that clash on some systems.
 */
export function select(entries: readonly Entry[], lab: Wanted, whole = false): Selection {
  const { prefix, ...place } = placeOf(entries, lab, whole);
  return { ...place, ...selectIn(withSubfolders(entries, lab, prefix), lab, prefix, prefix || 'The folder') };
}

/** The same if the lab's folder is known to be `prefix`. Errors call it `name`. */
export function selectIn(entries: readonly Entry[], lab: Wanted, prefix: string, name: string): Selection {
  const isStudents = matcherOf(lab);
  const given = new Set(lab.given);
  const taken: Entry[] = [];
  const copies: Entry[] = [];
  const left: { path: string; why?: string }[] = [];
  let bytes = 0;
  for (const entry of entries) {
    if (!entry.path.startsWith(prefix)) continue;
    const path = entry.path.slice(prefix.length);
    if (given.has(path)) {
      copies.push({ ...entry, path });
      continue;
    }
    if (!isStudents(path)) {
      left.push({ path });
      continue;
    }
    const why = whyNot(path, entry);
    if (why !== undefined) {
      left.push({ path, why });
      continue;
    }
    bytes += entry.size;
    if (taken.length === MAX_FILES || bytes > MAX_BYTES) {
      throw new UnreadableSubmission(
        `${name} has more than ${MAX_FILES} files or 1 MiB of ${lab.files.join(', ')}.`,
      );
    }
    taken.push({ ...entry, path });
  }
  if (taken.length === 0) {
    throw new UnreadableSubmission(`${name} has no file of this lab (${lab.files.join(', ')}).`);
  }
  const clash = findClash([...taken.map(({ path }) => path), ...lab.given]);
  if (clash !== undefined) {
    throw new UnreadableSubmission(
      `${clash[0]} and ${clash[1]} are the same file on some systems (upper and lower case, or Unicode forms). Rename one.`,
    );
  }
  return { prefix, taken, copies, left };
}

function whyNot(path: string, entry: Entry): string | undefined {
  if (entry.mode === '120000') return 'a link';
  if (entry.mode === '160000') return 'a submodule';
  if (!isFile(entry)) return 'not a regular file';
  return whyBadPath(path);
}
