/** Keeps saved failures in files. */
import { existsSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { upgradeSavedFailure } from '../../files/formats/check-values.ts';
import { anyVersion } from '../../files/formats/versions.ts';
import { sha256 } from '../../files/hash.ts';
import { readJson, writeJson } from '../../files/json.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { type CheckCode, FAILURE_SCHEMA, SavedFailure } from './failure-record.ts';
import { FailureStore, type StoredFailures } from './failure-store.ts';

/** Reads a saved failure of any version. Throws `UsageError` if the file is missing or damaged. */
export function readFailure(path: string): SavedFailure {
  if (!existsSync(path))
    throw new UsageError(`File not found: ${path}. --check saves the failures that it finds.`);
  return readJson(path, anyVersion(FAILURE_SCHEMA, SavedFailure, upgradeSavedFailure), {
    limit: 'result',
    advice:
      "The file is damaged or isn't a saved failure. Run --check, which saves the failures that it finds.",
  });
}

function isUnreadable(error: unknown): error is Error {
  return error instanceof UsageError || (error instanceof Error && 'syscall' in error);
}

/** The latest failure of each check of a lab, saved in `.lab/` in the current folder. Each folder of code has its own. */
export class SavedFailures extends FailureStore {
  readonly #folder = join(process.cwd(), '.lab');
  readonly #lab: string;
  readonly #codeFolder: string;
  /** These are never deleted: another release may be able to read them. */
  readonly #unreadable = new Set<string>();

  /** `checks`: those that find the failures to save. */
  constructor(lab: string, codeFolder: string, checks?: CheckCode) {
    const real = (path: string): string => (existsSync(path) ? realpathSync.native(path) : path);
    const folder = relative(real(process.cwd()), real(codeFolder)).replaceAll(sep, '/');
    super({ lab, folder, checks });
    this.#lab = lab;
    this.#codeFolder = folder;
  }

  /** The file of a check's failure, relative to the current folder. */
  fileOf(check: string): string {
    return relative(process.cwd(), this.#path(check));
  }

  has(check: string): boolean {
    return existsSync(this.#path(check));
  }

  /** The file with this check's failure of another folder, if it has the usual name. */
  otherFileOf(check: string): string | undefined {
    const path = this.#usualPath(check);
    return this.#isOfOtherFolder(path) ? relative(process.cwd(), path) : undefined;
  }

  #isOfOtherFolder(path: string): boolean {
    try {
      return !this.#isOwn(readFailure(path));
    } catch (error) {
      // `read` and `find` report such a file.
      if (isUnreadable(error)) return false;
      throw error;
    }
  }

  #isOwn({ folder }: SavedFailure): boolean {
    return folder === undefined || folder === this.#codeFolder;
  }

  /** Reads the failure of a check, by its id or by its file. Throws `UsageError` if there is none. */
  find(check: string): SavedFailure {
    return readFailure(/^[\w-]+$/.test(check) ? this.#path(check) : check);
  }

  /** Reads the saved failures of the lab, which has these checks. Each file that can't be used is skipped, and gets a note. */
  read(checks: readonly string[]): StoredFailures {
    const notes: string[] = [];
    const saved = (existsSync(this.#folder) ? readdirSync(this.#folder) : [])
      .filter((name) => name.startsWith(`${this.#lab}-`) && name.endsWith('.json'))
      .sort()
      .flatMap((name) => this.#readUsable(join(this.#folder, name), checks, notes) ?? []);
    return { saved, notes };
  }

  #readUsable(path: string, checks: readonly string[], notes: string[]): SavedFailure | undefined {
    const file = relative(process.cwd(), path);
    let reason: string;
    try {
      const saved = readFailure(file);
      if (!this.#isOwn(saved)) return undefined;
      if (saved.lab === this.#lab && checks.includes(saved.check) && !saved.isOutdated) return saved;
      reason = `${file}: its check ${saved.check} was changed or removed. You can delete the file.`;
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      this.#unreadable.add(path);
      reason = error.message.replaceAll('\n', '. ');
    }
    notes.push(`skipped a saved failure. ${plainText(reason)}`);
    return undefined;
  }

  /** The page for a check's failure, relative to the current folder. */
  pictureOf(check: string): string {
    return relative(process.cwd(), this.#picture(check));
  }

  protected write(name: string, saved: SavedFailure): void {
    writeJson(this.#path(name), saved);
  }

  forget(check: string): void {
    if (this.#unreadable.has(this.#path(check))) return;
    for (const path of [this.#path(check), this.#picture(check)]) rmSync(path, { force: true });
  }

  #picture(check: string): string {
    return this.#path(check).replace(/\.json$/, '.html');
  }

  /** The first folder that fails a check gets the usual name. Others get a name with the hash of their path. */
  #path(check: string): string {
    const usual = this.#usualPath(check);
    const own = usual.replace(/json$/, `${sha256(this.#codeFolder).slice(0, 8)}.json`);
    return existsSync(own) || this.#isOfOtherFolder(usual) ? own : usual;
  }

  #usualPath(check: string): string {
    return join(this.#folder, `${this.#lab}-${check}.json`);
  }
}
