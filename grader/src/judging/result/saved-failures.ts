import { existsSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { Requirement } from 'harness/runtime';
import * as z from 'zod';
import type { JudgedLab } from '../../course/catalogue.ts';
import { TOOL } from '../../course/tool.ts';
import { upgradeSavedFailure } from '../../files/formats/check-values.ts';
import { anyVersion } from '../../files/formats/versions.ts';
import { sha256 } from '../../files/hash.ts';
import { readJson, writeJson } from '../../files/json.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { CheckFailure } from './schema.ts';

const SCHEMA = 'lab-failure/12';

/** A saved failure: enough to repeat it exactly and to draw it. */
const SavedFailure = z.strictObject({
  schema: z.literal(SCHEMA),
  lab: z.string(),
  check: z.string(),
  /** The `versionOfChecks` that found the failure. Without it, the checks count as changed. */
  checksVersion: z.string().optional(),
  /** The folder whose code failed, relative to the one with `.lab/`. Without it, the failure counts for all folders. */
  folder: z.string().optional(),
  /** Whether it was found in an unscored run. */
  fresh: z.boolean(),
  failure: CheckFailure,
  /** The check passed, but a step broke this requirement. */
  wrongStep: Requirement.shape.id.optional(),
  /** This failure replaced a violation of a guarantee, which may not be fixed. */
  hidesViolation: z.literal(true).optional(),
  /** The check has changed, and has no such run anymore. */
  isOutdated: z.literal(true).optional(),
  /** A replay has the same faults, but other random delays and losses. */
  hasOtherDelays: z.literal(true).optional(),
});
export type SavedFailure = z.infer<typeof SavedFailure>;

/** Whether the check broke a guarantee. Then one passing run doesn't show that it is fixed. */
export function isViolation({ failure, hidesViolation }: SavedFailure): boolean {
  return failure.guarantee !== undefined || hidesViolation === true;
}

type CheckCode = Pick<JudgedLab, 'checks'>;

/** Changes with the code of a lab's checks, and with the tool that runs them. */
export function versionOfChecks({ checks }: CheckCode): string {
  return sha256(JSON.stringify([TOOL.version, checks.map(({ code }) => code)]));
}

/** If so, the saved values may stand for another run now, such as another script of a series. */
export function haveChecksChanged({ checksVersion }: SavedFailure, now: CheckCode): boolean {
  return checksVersion !== versionOfChecks(now);
}

/** A check can see several wrong steps, so they are saved under this name instead of its id. */
export function nameOfWrongStep(requirement: string): string {
  return `requirement-${requirement.replace(/\W/g, '-')}`;
}

/** Reads a saved failure of any version. Throws `UsageError` if the file is missing or damaged. */
export function readFailure(path: string): SavedFailure {
  if (!existsSync(path))
    throw new UsageError(`File not found: ${path}. --check saves the failures that it finds.`);
  return readJson(path, anyVersion(SCHEMA, SavedFailure, upgradeSavedFailure), {
    limit: 'result',
    advice:
      "The file is damaged or isn't a saved failure. Run --check, which saves the failures that it finds.",
  });
}

function isUnreadable(error: unknown): error is Error {
  return error instanceof UsageError || (error instanceof Error && 'syscall' in error);
}

/** The latest failure of each check of a lab, saved in `.lab/` in the current folder. Each folder of code has its own. */
export class SavedFailures {
  readonly #folder = join(process.cwd(), '.lab');
  readonly #lab: string;
  readonly #codeFolder: string;
  readonly #checks: CheckCode | undefined;
  /** These are never deleted: another release may be able to read them. */
  readonly #unreadable = new Set<string>();

  /** `checks`: those that find the failures to save. */
  constructor(lab: string, codeFolder: string, checks?: CheckCode) {
    this.#lab = lab;
    this.#checks = checks;
    const real = (path: string): string => (existsSync(path) ? realpathSync.native(path) : path);
    this.#codeFolder = relative(real(process.cwd()), real(codeFolder)).replaceAll(sep, '/');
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
  read(checks: readonly string[]): {
    readonly saved: readonly SavedFailure[];
    readonly notes: readonly string[];
  } {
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

  save(check: string, fresh: boolean, failure: CheckFailure, wasViolation = false): void {
    this.#write(this.#create(check, fresh, failure), wasViolation);
  }

  /** Saves the failure that a replay of `replayed` has found. That may be another bug, so it keeps the old version of the checks. */
  replace(replayed: SavedFailure, check: string, failure: CheckFailure): void {
    const { fresh, checksVersion } = replayed;
    this.#write({ ...this.#create(check, fresh, failure), checksVersion }, isViolation(replayed));
  }

  saveWrongStep(requirement: string, check: string, failure: CheckFailure): void {
    const saved = { ...this.#create(check, false, failure), wrongStep: requirement };
    writeJson(this.#path(nameOfWrongStep(requirement)), saved);
  }

  #create(check: string, fresh: boolean, failure: CheckFailure): SavedFailure {
    const checksVersion = this.#checks && versionOfChecks(this.#checks);
    return { schema: SCHEMA, lab: this.#lab, check, checksVersion, folder: this.#codeFolder, fresh, failure };
  }

  #write(saved: SavedFailure, wasViolation: boolean): void {
    writeJson(
      this.#path(saved.check),
      wasViolation && !isViolation(saved) ? { ...saved, hidesViolation: true } : saved,
    );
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
