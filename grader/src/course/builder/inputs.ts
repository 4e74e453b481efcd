import { readdirSync, readFileSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { sha256 } from '../../files/hash.ts';

/** By path in the course: the hash of a file's contents, or of the names in a folder. Times of files aren't reliable enough for grades. */
export type Fingerprints = Readonly<Record<string, string>>;

const MISSING = 'missing';

/** Records what a build depends on. Call it before reading a path, so that an edit during the build outdates the result. */
export class Inputs {
  readonly fingerprints: Record<string, string> = {};

  /** Returns whether the path exists. A missing one counts too, because it may be created. */
  add(path: string): boolean {
    const name = relative('.', path);
    this.fingerprints[name] ??= fingerprint(path);
    return this.fingerprints[name] !== MISSING;
  }

  require(path: string): string {
    if (!this.add(path)) throw new Error(`${path} is missing. Create it, or restore it with git.`);
    return path;
  }
}

export function areUnchanged(course: string, inputs: Fingerprints): boolean {
  try {
    return Object.entries(inputs).every(([path, before]) => fingerprint(resolve(course, path)) === before);
  } catch {
    // The next build reports the file that can't be read.
    return false;
  }
}

function fingerprint(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return MISSING;
  const contents = stats.isDirectory() ? `/${readdirSync(path).sort().join('/')}` : readFileSync(path);
  return sha256(contents);
}
