/** The rule for all output: a file is replaced or deleted only if it is committed, or is our own unedited output. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { GitError, git } from '../git.ts';
import { plainText } from '../plain-text.ts';
import { UsageError } from '../usage-error.ts';
import { writeFile, writeFolder, writeTree } from './write.ts';
import { WRITTEN_FILE, Written } from './written.ts';

const MAX_LISTED = 10;
const FOLDER_ADVICE = 'Move them out of that folder, or delete them. Then run the command again.';

export interface Output {
  /** Relative to the folder of its `Destination`. */
  readonly path: string;
  /** Undefined if the file is deleted, or if its new content isn't known yet. */
  readonly content?: string | Uint8Array | undefined;
}

/** Where a command writes, and how it recognizes its own files there. */
export interface Destination {
  readonly folder: string;
  readonly written?: Written;
  /** Recognizes by its form a file that `written` doesn't list, since earlier releases kept no record. */
  readonly isEarlierOutput?: (content: Buffer, path: string) => boolean;
  /** What the user can do after a refusal. */
  readonly advice?: string;
}

/** Thrown if a command would destroy someone's work. */
export class WouldLoseWork extends UsageError {}

/** Throws `WouldLoseWork` if writing these outputs would destroy a file that can't be brought back. */
export function requireReplaceable(to: Destination, outputs: readonly Output[]): void {
  const foreign = outputs.filter((output) => isForeign(to, output)).map(({ path }) => path);
  const atRisk = notCommitted(to.folder, foreign);
  if (atRisk.length === 0) return;
  const paths = atRisk.map((path) => shown(resolve(to.folder, path)));
  throw new WouldLoseWork(
    [
      "Refusing to overwrite or delete these files, which aren't committed and may contain someone's work:",
      formatPaths(paths),
      to.advice ?? 'Move or delete them, or write to another place. Then run the command again.',
    ].join('\n'),
  );
}

/** Writes each output, or deletes the file if it has no content. Throws `WouldLoseWork` before it changes any. */
export function writeOutputs(to: Destination, outputs: readonly Output[]): void {
  requireReplaceable(to, outputs);
  for (const { path, content } of outputs) {
    const file = resolve(to.folder, path);
    if (content === undefined) rmSync(file, { force: true });
    else {
      // The record comes first, so that a command that is killed can be repeated.
      to.written?.add(file, content);
      writeFile(file, content);
    }
  }
}

/**
 * Replaces our files in `folder` atomically, and keeps all others. A folder without a record must be from an earlier release. There,
 * `ourNames` matches our files that a new version may lack, such as the page of a student who left. Throws `WouldLoseWork`.
 */
export function writeOutputFolder(
  folder: string,
  files: Iterable<readonly [string, string | Uint8Array]>,
  ourNames: RegExp,
  mode?: number,
): void {
  const write = (created: string): void => {
    const record = Written.inFolder(created);
    const names = new Set<string>();
    for (const [path, content] of files) {
      writeTree(created, [[path, content]]);
      record.add(join(created, path), content);
      names.add(path.toLowerCase());
    }
    const written = Written.inFolder(folder);
    // Many file systems ignore case.
    const isOurs = (path: string): boolean =>
      names.has(path.toLowerCase()) ||
      (written.isEmpty ? ourNames.test(path) : written.hasPath(join(folder, path)));
    const old = entriesIn(folder).filter((path) => path !== WRITTEN_FILE);
    requireReplaceable(
      {
        folder,
        written,
        isEarlierOutput: () => written.isEmpty,
        advice: FOLDER_ADVICE,
      },
      old.filter(isOurs).map((path) => ({ path })),
    );
    for (const path of old.filter((one) => !isOurs(one)))
      cpSync(join(folder, path), join(created, path), {
        recursive: true,
        preserveTimestamps: true,
        verbatimSymlinks: true,
      });
  };
  writeFolder(folder, write, mode);
}

/** Throws `WouldLoseWork` if someone has edited one of our files in `folder`. For a command that writes the folder last. */
export function requireUnedited(folder: string): void {
  const written = Written.inFolder(folder);
  const ours = entriesIn(folder).filter((path) => written.hasPath(join(folder, path)));
  requireReplaceable(
    { folder, written, advice: FOLDER_ADVICE },
    ours.map((path) => ({ path })),
  );
}

/** Those of `paths` in `folder` that differ from its last commit. Staging isn't enough, since the next `git add` undoes it. */
export function notCommitted(folder: string, paths: readonly string[]): string[] {
  if (paths.length === 0) return [];
  const list = (...args: string[]): Set<string> => new Set(git(folder, args).toString().split('\0'));
  try {
    // Only `H` marks a file that git is told to watch.
    const tracked = list('ls-files', '-v', '-z');
    const changed = list('diff', 'HEAD', '--name-only', '--no-renames', '--relative', '-z');
    return paths.filter((path) => changed.has(path) || !tracked.has(`H ${path}`));
  } catch (error) {
    // There is no git, no repository, or no commit.
    if (error instanceof GitError) return [...paths];
    throw error;
  }
}

/** An indented list of the first few paths. */
export function formatPaths(paths: readonly string[]): string {
  const more = paths.length > MAX_LISTED ? [`and ${paths.length - MAX_LISTED} more`] : [];
  return [...paths.slice(0, MAX_LISTED), ...more].map((path) => `  ${plainText(path)}`).join('\n');
}

/** Whether the output would remove content that we didn't write. */
function isForeign({ folder, written, isEarlierOutput }: Destination, { path, content }: Output): boolean {
  const file = resolve(folder, path);
  if (!existsSync(file) || !statSync(file).isFile()) return false;
  const old = readFileSync(file);
  if (old.length === 0 || (content !== undefined && old.equals(Buffer.from(content)))) return false;
  return written?.hasPath(file) ? !written.has(file, old) : isEarlierOutput?.(old, path) !== true;
}

/** All files, links and empty folders below a folder, with forward slashes. */
export function entriesIn(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const inner = entry.isDirectory() ? entriesIn(join(folder, entry.name)) : [];
    return inner.length === 0 ? [entry.name] : inner.map((path) => `${entry.name}/${path}`);
  });
}

function shown(file: string): string {
  const path = relative('', file);
  return path.startsWith('..') ? file : path;
}
