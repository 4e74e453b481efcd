/**
 * Makes a change of the private folder happen completely or not at all. Before a file is written, moved or deleted, a line in
 * `.journal/steps.jsonl` says how to undo that. Deleting this log completes the change. If a kill leaves it, the next command undoes
 * its steps. Undoing only renames files, so it also works on a full disk.
 */
import {
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmdirSync,
  rmSync,
  type Stats,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { deleteFolder, replaceFile } from 'harness/files';
import * as z from 'zod';
import { sha256 } from '../../../files/hash.ts';
import { parseValidJson } from '../../../files/json.ts';
import { withLockSync } from '../../../files/lock.ts';
import { realPath } from '../../../files/real-path.ts';
import { notePrivateFolder, shareWithGroup } from '../../../files/sharing.ts';
import { keepAccess, makeFile, makeFolder, redirectWrites } from '../../../files/write.ts';
import { plainText } from '../../../plain-text.ts';
import { UsageError } from '../../../usage-error.ts';
import { ChangedLines, changedLines, withoutChange } from './changed-lines.ts';

export const JOURNAL = '.journal';
const LOG = join(JOURNAL, 'steps.jsonl');

/** No table depends on the files in these folders, and repeating the command writes them again. */
const OUTPUT = ['report', 'similarity', 'feedback', 'exports', 'archive'];

const Path = z.string().refine(isBelow);
const Write = z.object({
  kind: z.literal('write'),
  path: Path,
  /** The new content waits here, so the write has happened once this file is gone. */
  staged: Path,
  /** A copy of the earlier content, if there was any. */
  old: Path.optional(),
  hash: z.string(),
  lines: ChangedLines.optional(),
});
const Step = z.discriminatedUnion('kind', [
  Write,
  z.object({ kind: z.literal('move'), path: Path, to: Path }),
  z.object({ kind: z.literal('folder'), path: Path }),
]);
type Step = z.infer<typeof Step>;

/** The changes that this process is making, by the real path of their folder. */
const running = new Map<string, Journal>();

/** Whether this process is changing the folder. */
export function isChanging(folder: string): boolean {
  return running.has(realpathSync(folder));
}

/**
 * Runs `work` as the only writer. If it throws or is killed, all that it did in `folder` with `writeFile`, `movePath` and `deletePath`
 * is undone. A nested call that throws undoes only its own part.
 */
export function withJournal<T>(folder: string, work: () => T): T {
  const real = realpathSync(folder);
  const outer = running.get(real);
  if (outer !== undefined) return outer.attempt(work);
  notePrivateFolder(real);
  return withLockSync(join(folder, '.change.lock'), () => {
    const journal = new Journal(real);
    journal.undoInterrupted();
    running.set(real, journal);
    redirectWrites(writeInJournal);
    try {
      return journal.complete(work);
    } finally {
      running.delete(real);
    }
  });
}

/** Call it before reading a folder. Waits for a change that another process is making, and undoes one that was killed. */
export function undoInterruptedChange(folder: string): void {
  if (existsSync(join(folder, JOURNAL))) withJournal(folder, () => {});
}

/** Renames a file. Nothing may exist at `to`. */
export function movePath(from: string, to: string): void {
  const [source, target] = [locate(from), locate(to)];
  if (source === undefined || target === undefined) replaceFile(from, to);
  else source.journal.move(source.path, target.path);
}

/** Deletes a file or folder, if it exists. */
export function deletePath(path: string): void {
  const found = locate(path);
  if (found === undefined) deleteFolder(path);
  else if (isPresent(path)) found.journal.move(found.path);
}

function writeInJournal(file: string, content: string | Uint8Array): boolean {
  const found = locate(file);
  if (found === undefined || OUTPUT.includes(found.path.split(sep)[0] ?? '')) return false;
  // `writeFile` has the message for this.
  if (statSync(file, { throwIfNoEntry: false })?.isDirectory()) return false;
  try {
    found.journal.write(found.path, Buffer.from(content));
  } catch (error) {
    // The user doesn't know the files of the journal.
    throw Object.assign(error as Error, { path: file });
  }
  return true;
}

/** The running change of the folder that has this file. */
function locate(file: string): { journal: Journal; path: string } | undefined {
  for (const [folder, journal] of running) {
    const path = relative(folder, join(realPath(dirname(file)), basename(file)));
    if (isBelow(path)) return { journal, path };
  }
  return undefined;
}

function isBelow(path: string): boolean {
  return path !== '' && !isAbsolute(path) && !path.split(/[\\/]/).includes('..');
}

/** Also true for a broken link. */
function isPresent(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

/** All paths are relative to the private folder. */
class Journal {
  readonly #folder: string;
  /** `start` is the position of the step's line in the log. */
  readonly #steps: { readonly step: Step; readonly start: number }[] = [];
  #logBytes = 0;
  #fileCount = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  complete<T>(work: () => T): T {
    let result: T;
    try {
      result = work();
    } catch (error) {
      this.#undoFrom(0);
      this.#close();
      throw error;
    }
    this.#close();
    return result;
  }

  attempt<T>(work: () => T): T {
    const first = this.#steps.length;
    try {
      return work();
    } catch (error) {
      this.#undoFrom(first);
      throw error;
    }
  }

  undoInterrupted(): void {
    const log = this.#at(LOG);
    // A line without its line break was cut off, so its step had not begun.
    const lines = existsSync(log) ? readFileSync(log, 'utf8').split('\n').slice(0, -1) : [];
    for (const line of lines) {
      const step = parseValidJson(line, Step);
      if (step === undefined)
        throw new UsageError(
          `A command was interrupted, and its change can't be undone, because ${log} is damaged. Restore the tables from git or a backup, and delete ${dirname(log)}.`,
        );
      this.#remember(step, `${line}\n`);
    }
    this.#undoFrom(0);
    this.#close();
    if (lines.length > 0)
      console.error('An earlier command was interrupted. Its unfinished change was undone.');
  }

  write(path: string, content: Buffer): void {
    const stats = statSync(this.#at(path), { throwIfNoEntry: false });
    const before = stats && readFileSync(this.#at(path));
    const staged = this.#store(path, content, stats);
    const old = before && this.#store(path, before, stats);
    // `purge` uses the date of a file if its content has none.
    if (stats !== undefined && old !== undefined) utimesSync(this.#at(old), stats.atime, stats.mtime);
    const lines = changedLines(path, before, content);
    this.attempt(() => {
      this.#makeFolder(dirname(path));
      this.#log({ kind: 'write', path, staged, old, hash: sha256(content), lines });
      replaceFile(this.#at(staged), this.#at(path));
    });
  }

  /** Without `to`, the file goes into the journal, and is deleted with it. */
  move(path: string, to = this.#newPath(path)): void {
    this.attempt(() => {
      this.#log({ kind: 'move', path, to });
      replaceFile(this.#at(path), this.#at(to));
    });
  }

  #makeFolder(path: string): void {
    if (existsSync(this.#at(path))) return;
    this.#makeFolder(dirname(path));
    this.#log({ kind: 'folder', path });
    makeFolder(this.#at(path));
  }

  #store(of: string, content: Buffer, replaced: Stats | undefined): string {
    const path = this.#newPath(of);
    makeFolder(this.#at(JOURNAL));
    writeFileSync(this.#at(path), content, { mode: 0o600, flush: true });
    if (replaced !== undefined) keepAccess(this.#at(path), replaced);
    else shareWithGroup(this.#at(path));
    return path;
  }

  #newPath(of: string): string {
    return join(JOURNAL, `${this.#fileCount++}-${basename(of)}`);
  }

  #log(step: Step): void {
    const line = `${JSON.stringify(step)}\n`;
    makeFolder(this.#at(JOURNAL));
    makeFile(this.#at(LOG));
    this.#remember(step, line);
    writeFileSync(this.#at(LOG), line, { flag: 'a', flush: true });
  }

  #remember(step: Step, line: string): void {
    this.#steps.push({ step, start: this.#logBytes });
    this.#logBytes += Buffer.byteLength(line);
  }

  /** Each step leaves the log as soon as it is undone, so undoing can be killed too. */
  #undoFrom(first: number): void {
    for (const { step, start } of this.#steps.slice(first).toReversed()) {
      const file = this.#at(step.path);
      if (step.kind === 'write') this.#undoWrite(step);
      else if (step.kind === 'folder') {
        if (existsSync(file) && readdirSync(file).length === 0) rmdirSync(file);
      } else if (isPresent(this.#at(step.to))) {
        if (isPresent(file)) throw changedSince(file);
        this.#putBack(step.to, step.path);
      }
      if (existsSync(this.#at(LOG))) truncateSync(this.#at(LOG), start);
      this.#logBytes = start;
      this.#steps.pop();
    }
  }

  #undoWrite({ path, staged, old, hash, lines }: z.infer<typeof Write>): void {
    const file = this.#at(path);
    if (existsSync(this.#at(staged)) || (old !== undefined && !existsSync(this.#at(old)))) return;
    const current = existsSync(file) ? readFileSync(file) : undefined;
    if (current === undefined || sha256(current) === hash) {
      if (old === undefined) rmSync(file, { force: true });
      else this.#putBack(old, path);
      return;
    }
    // A person or git may have put the earlier version back.
    if (old !== undefined && current.equals(readFileSync(this.#at(old)))) return;
    const merged = lines && withoutChange(current, lines);
    if (merged === undefined) throw changedSince(file);
    const copy = `${staged}.merged`;
    writeFileSync(this.#at(copy), merged, { mode: 0o600, flush: true });
    keepAccess(this.#at(copy), statSync(file));
    // The step counts as undone once `old` is gone.
    if (old !== undefined) replaceFile(this.#at(copy), this.#at(old));
    this.#putBack(old ?? copy, path);
  }

  #putBack(from: string, to: string): void {
    makeFolder(dirname(this.#at(to)));
    replaceFile(this.#at(from), this.#at(to));
  }

  #close(): void {
    if (!existsSync(this.#at(JOURNAL))) return;
    rmSync(this.#at(LOG), { force: true });
    deleteFolder(this.#at(JOURNAL));
  }

  #at(path: string): string {
    return join(this.#folder, path);
  }
}

function changedSince(file: string): UsageError {
  return new UsageError(
    plainText(
      [
        `A command was interrupted while it changed ${file}, and someone has changed that file since. Undoing the command would lose that edit.`,
        'Move the file out of the private folder, and run this command again, which restores the version from before the interruption. Then make that edit again.',
      ].join('\n'),
    ),
  );
}
