import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { sha256 } from './hash.ts';
import { makeFolder } from './write.ts';

/** The record that a folder of output has of its own files. */
export const WRITTEN_FILE = '.written';

const HASH_CHARS = 16;
const ENTRY = /^(\w{16}) (\w{16})$/gm;

/** A record of the contents that we wrote to each path. It has only hashes, since paths can name students. */
export class Written {
  readonly #base: string;
  readonly #file: string;
  readonly #contentsByPath = new Map<string, Set<string>>();

  /** The record of single files, wherever the commands of the course `root` write them. */
  static ofCourse(root: string): Written {
    return new Written(root, join(root, '.lab', 'written'));
  }

  /** The record that stays with a folder of output, so that all who share the folder can use it. */
  static inFolder(folder: string): Written {
    return new Written(folder, join(folder, WRITTEN_FILE));
  }

  private constructor(base: string, file: string) {
    this.#base = base;
    this.#file = file;
    const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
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

  add(path: string, content: string | Uint8Array): void {
    const key = this.#keyOf(path);
    const hash = shortHash(content);
    if (this.#contentsOf(key).has(hash)) return;
    this.#contentsOf(key).add(hash);
    try {
      makeFolder(dirname(this.#file));
      // Appending a line needs no lock.
      appendFileSync(this.#file, `${key} ${hash}\n`);
    } catch (error) {
      // A read-only course has no record, so its output is recognized like that of an earlier release.
      if (!['EACCES', 'EPERM', 'EROFS'].includes(Reflect.get(Object(error), 'code'))) throw error;
    }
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
