import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { sha256 } from './hash.ts';
import { makeFile, makeFolder } from './write.ts';

/** The record that a folder of output has of its own files. */
export const WRITTEN_FILE = '.written';

const HASH_CHARS = 16;
/** A full disk can cut off a line, so an entry needn't begin one. */
const ENTRY = /(\w{16}) (\w{16})$/gm;

/** A record of the contents that we wrote to each path. It has only hashes, since paths can name students. */
export class Written {
  readonly #base: string;
  readonly #file: string;
  readonly #contentsByPath = new Map<string, Set<string>>();

  /** The record of the generated files of the course `root`. */
  static ofCourse(root: string): Written {
    return new Written(root, join(root, '.lab', 'written'));
  }

  /** The record that stays with a folder of output, so that all who share the folder can use it. */
  static inFolder(folder: string): Written {
    return new Written(folder, join(folder, WRITTEN_FILE));
  }

  /** The record that stays with a single file of output, for the same reason. */
  static besideFile(path: string): Written {
    return new Written(dirname(path), join(dirname(path), `.${basename(path)}${WRITTEN_FILE}`));
  }

  /** A record that will replace that of `folder`. */
  static emptyFor(folder: string): Written {
    return new Written(folder, join(folder, WRITTEN_FILE), '');
  }

  private constructor(base: string, file: string, text = existsSync(file) ? readFileSync(file, 'utf8') : '') {
    this.#base = base;
    this.#file = file;
    for (const [, path = '', content = ''] of text.matchAll(ENTRY)) this.#contentsOf(path).add(content);
  }

  get isEmpty(): boolean {
    return this.#contentsByPath.size === 0;
  }

  hasPath(path: string): boolean {
    return this.#contentsByPath.has(this.#keyOf(path));
  }

  has(path: string, content: string | Uint8Array): boolean {
    return this.#contentsByPath.get(this.#keyOf(path))?.has(shortHash(content)) === true;
  }

  /** Adds an entry, and stores it. */
  add(path: string, content: string | Uint8Array): void {
    if (this.has(path, content)) return;
    this.note(path, content);
    makeFolder(dirname(this.#file));
    makeFile(this.#file, 0o666);
    // Appending a line needs no lock.
    appendFileSync(this.#file, `${this.#keyOf(path)} ${shortHash(content)}\n`);
  }

  /** Adds an entry only for `format`. */
  note(path: string, content: string | Uint8Array): void {
    this.#contentsOf(this.#keyOf(path)).add(shortHash(content));
  }

  /** The text of the record's file. */
  format(): string {
    return [...this.#contentsByPath]
      .flatMap(([key, contents]) => [...contents].map((hash) => `${key} ${hash}\n`))
      .join('');
  }

  #contentsOf(key: string): Set<string> {
    const contents = this.#contentsByPath.get(key) ?? new Set();
    this.#contentsByPath.set(key, contents);
    return contents;
  }

  #keyOf(path: string): string {
    return shortHash(relative(this.#base, path).replaceAll(sep, '/'));
  }
}

function shortHash(content: string | Uint8Array): string {
  return sha256(content).slice(0, HASH_CHARS);
}
