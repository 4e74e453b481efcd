import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tree } from '../../course/assignment-manifest.ts';
import { readCourse } from '../../course/policy/course.ts';
import { NOTICES_HEADING } from '../../course/tool.ts';
import { sha256 } from '../../files/hash.ts';
import { git } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import type { Secrets } from './secrets.ts';
import { words } from './words.ts';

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
    if (type === 'tree') found.push(...namesIn(content).flatMap((name) => leaksOfPath(where, name)));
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
  const { phrases, sequences, numbers } = indexOf(secrets);
  list.forEach((word, i) => {
    for (const wanted of phrases.get(word) ?? []) {
      if (wanted.words.every((next, k) => list[i + k] === next)) add(wanted.what, wanted.what);
    }
  });
  const numbered = Int32Array.from(list, (word) => numbers.get(word) ?? 0);
  for (const { length, hashes, sources } of sequences) {
    eachHash(numbered, length, (hash, from) => {
      if (!hashes.has(hash)) return;
      const sequence = list.slice(from, from + length).join(' ');
      const source = sources.get(sequence);
      // A copied line contains many sequences. Report it once.
      if (source !== undefined) add(`code ${source}`, `code of ${source}: ${sequence}`);
    });
  }
  return [...found.values()];
}

/** An index of the secrets, to find all of them in one pass. */
interface Index {
  /** Phrases by their first word. */
  readonly phrases: ReadonlyMap<
    string,
    readonly { readonly words: readonly string[]; readonly what: string }[]
  >;
  readonly sequences: readonly {
    readonly length: number;
    /** Hashes of all sequences, to rule out most positions without joining words. */
    readonly hashes: ReadonlySet<number>;
    readonly sources: ReadonlyMap<string, string>;
  }[];
  /** A number for each word in the sequences, from 1. */
  readonly numbers: ReadonlyMap<string, number>;
}
const indexes = new WeakMap<Secrets, Index>();

function indexOf(secrets: Secrets): Index {
  const known = indexes.get(secrets);
  if (known !== undefined) return known;
  const phrases = new Map<string, { words: string[]; what: string }[]>();
  for (const [text, what] of secrets.phrases) {
    const list = text.split(' ');
    const first = list[0] ?? '';
    phrases.set(first, [...(phrases.get(first) ?? []), { words: list, what }]);
  }
  const numbers = new Map<string, number>();
  const numberOf = (word: string) => {
    const number = numbers.get(word) ?? numbers.size + 1;
    numbers.set(word, number);
    return number;
  };
  const sequences = [...secrets.sequences].map(([length, sources]) => {
    const hashes = new Set<number>();
    for (const sequence of sources.keys())
      eachHash(Int32Array.from(sequence.split(' '), numberOf), length, (hash) => hashes.add(hash));
    return { length, hashes, sources };
  });
  const index = { phrases, sequences, numbers };
  indexes.set(secrets, index);
  return index;
}

const BASE = 0x01000193;

/** Calls `use` with the hash and position of each sequence of `length` words (Karp and Rabin 1987, with 32 bits). */
function eachHash(words: Int32Array, length: number, use: (hash: number, from: number) => void): void {
  let factor = 1;
  for (let i = 0; i < length; i++) factor = Math.imul(factor, BASE);
  let hash = 0;
  for (let i = 0; i < words.length; i++) {
    hash = (Math.imul(hash, BASE) + (words[i] ?? 0)) | 0;
    if (i >= length) hash = (hash - Math.imul(factor, words[i - length] ?? 0)) | 0;
    if (i >= length - 1) use(hash, i - length + 1);
  }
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

/** Parses the names in a tree object: `mode name`, a NUL byte, and an id of 20 bytes each. */
function namesIn(tree: Buffer): string[] {
  const names: string[] = [];
  for (let at = 0; at < tree.length; ) {
    const zero = tree.indexOf(0, at);
    names.push(tree.subarray(tree.indexOf(32, at) + 1, zero).toString('utf8'));
    at = zero + 21;
  }
  return names;
}
