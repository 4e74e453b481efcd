import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tree } from '../../course/assignment-manifest.ts';
import { readCourse } from '../../course/policy/course.ts';
import { NOTICES_HEADING } from '../../course/tool.ts';
import { sha256 } from '../../files/hash.ts';
import { git } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import { coincidences } from './coincidences.ts';
import type { Secrets } from './secrets.ts';
import { SEQUENCE_LENGTH, words } from './words.ts';

/** A secret in an assignment repository. */
export interface Leak {
  /** A file, or an object in git's history. */
  readonly where: string;
  readonly what: string;
}

/** Names of files and folders for staff, in any place. */
const PRIVATE_PATH =
  /(^|\/)(solutions-private|solution|hidden|mutants|designs|variants|results|(?:roster|groups|submissions|extensions|exemptions|adjustments|choices|marks)\.(?:csv|xlsx)|seeds\.json|releases\.jsonl)(\/|$)/;
const COLUMNS =
  'name|studentId|login|email|section|lab|group|owner|repository|commit|submittedAt|timeSource|sequence|until|reason|kind|value|by|at|project|exam|username|identifier|github_username|first_name|last_name';
/** The header of a table with personal data: three of its columns, separated as in CSV. */
const PRIVATE_TABLE = new RegExp(`^\\W*(?:(?:${COLUMNS})[,;\\t]){2,}(?:${COLUMNS})\\W*$`, 'm');
/** A field with personal data. */
const PRIVATE_RECORD = /["']?\b(login|studentId|email|until|exemptions?|adjustments?)\b["']?\s*:/;
const DATA_FILE = /\.(json|jsonl|ya?ml|csv|tsv)$/;
const COURSE = 'labs/course.json';

/** Finds secrets in the paths and contents of files. */
export function findLeaks(tree: Tree, secrets: Secrets): Leak[] {
  return [...tree].flatMap(([path, content]) => leaksOfFile(path, content, secrets));
}

/**
 * Finds secrets in a repository: in its files except installed packages, in all objects of git including
 * unreachable ones, and in other files in `.git`.
 */
export function findLeaksInRepository(folder: string, secrets: Secrets): Leak[] {
  const found: Leak[] = [];
  const known = new Set<string>();
  for (const path of filesOf(folder)) {
    const content = readFileSync(join(folder, path));
    if (path.startsWith('.git/')) {
      if (!/^\.git\/(objects|index)/.test(path))
        found.push(...leaksOfText(path, content.toString('utf8'), secrets));
      continue;
    }
    known.add(sha256(content));
    found.push(...leaksOfFile(path, content, secrets));
  }
  for (const { id, type, content } of objectsOf(folder)) {
    const where = `${type} ${id.slice(0, 12)} in git's history`;
    if (type === 'tree')
      found.push(...namesIn(content, id.length / 2).flatMap((name) => leaksOfPath(where, name)));
    else if (!known.has(sha256(content))) found.push(...leaksOfFile(where, content, secrets));
  }
  return found;
}

function leaksOfFile(path: string, content: Buffer, secrets: Secrets): Leak[] {
  const text = content.toString('utf8');
  const found = [...leaksOfPath(path, path), ...leaksOfText(path, text, secrets)];
  const whole = secrets.files.get(sha256(content));
  if (whole !== undefined && content.length > 0) found.push({ where: path, what: `the file ${whole}` });
  // The schema of course.json contains these names, but no data.
  if (DATA_FILE.test(path) && !/^(dist|package(-lock)?\.json|labs\/course\.schema\.json)/.test(path)) {
    const record = PRIVATE_RECORD.exec(text)?.[1];
    if (record !== undefined) found.push({ where: path, what: `a record with personal data: ${record}` });
  }
  if (path === COURSE) found.push(...leaksOfCourse(text));
  return found;
}

function leaksOfPath(where: string, path: string): Leak[] {
  const part = PRIVATE_PATH.exec(path)?.[2];
  return part === undefined ? [] : [{ where, what: `a private file or folder: ${part}` }];
}

function leaksOfText(where: string, text: string, secrets: Secrets): Leak[] {
  const found = new Map<string, Leak>();
  const add = (key: string, what: string) => {
    if (!found.has(key)) found.set(key, { where, what });
  };
  const table = PRIVATE_TABLE.exec(text)?.[0];
  if (table !== undefined) add('table', `a table with personal data: ${table.trim()}`);
  // A student may have the name of a package's author.
  const list = words(text.includes(NOTICES_HEADING) ? text.replace(/^\W*copyright\b.*$/gim, '') : text);
  const index = indexOf(secrets);
  const numbered = new Int32Array(list.length);
  list.forEach((word, i) => {
    const known = index.words.get(word);
    if (known === undefined) return;
    numbered[i] = known.number;
    for (const wanted of known.phrases) {
      if (wanted.words.every((next, k) => list[i + k] === next)) add(wanted.what, wanted.what);
    }
  });
  const starts = possibleStarts(numbered, index.prefixes);
  for (const [length, sources] of secrets.sequences) {
    for (const from of starts) {
      const sequence = list.slice(from, from + length).join(' ');
      const source = sources.get(sequence);
      // A copied line contains many sequences. Report it once.
      if (source !== undefined) add(`code ${source}`, `code of ${source}: ${sequence}`);
    }
  }
  return [...found.values()];
}

/** The number of words at the start of a sequence that the index has. */
const PREFIX_LENGTH = Math.min(10, SEQUENCE_LENGTH);

interface IndexedWord {
  /** From 1. All other words have the number 0. */
  readonly number: number;
  /** The phrases that begin with this word. */
  readonly phrases: { readonly words: readonly string[]; readonly what: string }[];
}

/** An index of the secrets, to find all of them in one pass. */
interface Index {
  readonly words: ReadonlyMap<string, IndexedWord>;
  /** Hashes of the first words of all sequences, to rule out most positions without joining words. */
  readonly prefixes: ReadonlySet<number>;
}
const indexes = new WeakMap<Secrets, Index>();

function indexOf(secrets: Secrets): Index {
  const known = indexes.get(secrets);
  if (known !== undefined) return known;
  const index = { words: new Map<string, IndexedWord>(), prefixes: new Set<number>() };
  const entryOf = (word: string): IndexedWord => {
    let entry = index.words.get(word);
    if (entry === undefined) {
      entry = { number: index.words.size + 1, phrases: [] };
      index.words.set(word, entry);
    }
    return entry;
  };
  const ignored = new Set([...coincidences()].map((text) => words(text).join(' ')));
  for (const [text, what] of secrets.phrases) {
    if (ignored.has(text)) continue;
    const list = text.split(' ');
    entryOf(list[0] ?? '').phrases.push({ words: list, what });
  }
  for (const sources of secrets.sequences.values()) {
    for (const sequence of sources.keys()) {
      const numbered = sequence.split(' ', PREFIX_LENGTH).map((word) => entryOf(word).number);
      index.prefixes.add(hashOfPrefix(numbered, 0));
    }
  }
  indexes.set(secrets, index);
  return index;
}

/** The positions in a text whose next words may be the first ones of a secret sequence. */
function possibleStarts(numbered: Int32Array, prefixes: ReadonlySet<number>): number[] {
  const starts: number[] = [];
  let lastUnknown = -1;
  for (let last = 0; last < numbered.length; last++) {
    if (numbered[last] === 0) lastUnknown = last;
    const from = last - PREFIX_LENGTH + 1;
    if (from > lastUnknown && prefixes.has(hashOfPrefix(numbered, from))) starts.push(from);
  }
  return starts;
}

const BASE = 0x01000193;

function hashOfPrefix(numbered: ArrayLike<number>, from: number): number {
  let hash = 0;
  for (let i = from; i < from + PREFIX_LENGTH; i++) hash = (Math.imul(hash, BASE) + (numbered[i] ?? 0)) | 0;
  return hash;
}

/** The schema of course.json has no fields for personal data, and rejects unknown fields. */
function leaksOfCourse(text: string): Leak[] {
  try {
    readCourse(text, COURSE);
    return [];
  } catch (error) {
    if (error instanceof UsageError)
      return [{ where: COURSE, what: `an invalid course policy: ${error.message}` }];
    throw error;
  }
}

function filesOf(folder: string, under = ''): string[] {
  return readdirSync(join(folder, under), { withFileTypes: true }).flatMap((entry) => {
    const path = under + entry.name;
    if (!entry.isDirectory()) return [path];
    return path === 'node_modules' ? [] : filesOf(folder, `${path}/`);
  });
}

interface GitObject {
  readonly id: string;
  readonly type: string;
  readonly content: Buffer;
}

function objectsOf(folder: string): GitObject[] {
  const output = git(folder, ['cat-file', '--batch', '--batch-all-objects', '--buffer']);
  const objects: GitObject[] = [];
  for (let at = 0; at < output.length; ) {
    const end = output.indexOf(10, at);
    const [id = '', type = '', size = '0'] = output.subarray(at, end).toString('latin1').split(' ');
    const from = end + 1;
    const to = from + Number(size);
    objects.push({ id, type, content: output.subarray(from, to) });
    at = to + 1;
  }
  return objects;
}

/** Parses the names in a tree object: `mode name`, a NUL byte, and an id each. */
function namesIn(tree: Buffer, idBytes: number): string[] {
  const names: string[] = [];
  for (let at = 0; at < tree.length; ) {
    const zero = tree.indexOf(0, at);
    names.push(tree.subarray(tree.indexOf(32, at) + 1, zero).toString('utf8'));
    at = zero + 1 + idBytes;
  }
  return names;
}
