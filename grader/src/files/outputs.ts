/**
 * The rule for all output: a file is overwritten or deleted only if git or our record of hashes can vouch for it. Output without a
 * record is moved aside first, and any other file is refused.
 */
import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { GitError, git } from '../git.ts';
import { formatCount, plainText } from '../plain-text.ts';
import { UsageError } from '../usage-error.ts';
import { makeIgnoredFolder, replaceFiles, requireNoFolder } from './staging.ts';
import type { Written } from './written.ts';

const MAX_LISTED = 10;

/** The name of a folder with output that had no record. */
export const MOVED_ASIDE = /^moved-aside-\d+$/;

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
  /** Whether a file that `written` doesn't list can be moved aside. Others may be in use, such as a table named by mistake. */
  readonly canMoveAside?: (content: Buffer, path: string) => boolean;
  /** What the user can do after a refusal. */
  readonly advice?: string;
}

/** Thrown if a command would destroy someone's work. */
export class WouldLoseWork extends UsageError {}

/** Throws `WouldLoseWork` if writing these outputs would destroy someone's work. Returns the paths to move aside first. */
export function requireReplaceable(to: Destination, outputs: readonly Output[]): string[] {
  const foreign = outputs.filter((output) => isForeign(to, output)).map(({ path }) => path);
  const unknown = notCommitted(to.folder, foreign);
  const atRisk = unknown.filter((path) => {
    const file = resolve(to.folder, path);
    return to.written?.hasPath(file) || !to.canMoveAside?.(readFileSync(file), path);
  });
  if (atRisk.length === 0) return unknown;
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
  for (const { path, content } of outputs) if (content !== undefined) requireNoFolder(join(to.folder, path));
  const unknown = requireReplaceable(to, outputs);
  copyAside(to.folder, unknown);
  const files = outputs.flatMap(({ path, content }) =>
    content === undefined ? [] : [[path, content] as const],
  );
  // The record comes first, so that a command that is killed can be repeated.
  for (const file of unknown.map((path) => join(to.folder, path))) to.written?.add(file, readFileSync(file));
  for (const [path, content] of files) to.written?.add(join(to.folder, path), content);
  replaceFiles(to.folder, files, 'private');
  for (const { path, content } of outputs)
    if (content === undefined) rmSync(join(to.folder, path), { force: true });
}

/** Saves files before they are replaced, and says where. They stay in place until then, so that a kill leaves none missing. */
export function copyAside(folder: string, paths: readonly string[]): void {
  if (paths.length === 0) return;
  const read = (from: string, path: string): Buffer => readFileSync(join(from, path));
  const isTaken = (aside: string): boolean =>
    paths.some((path) => existsSync(join(aside, path)) && !read(aside, path).equals(read(folder, path)));
  let number = 1;
  const aside = (): string => resolve(folder, `moved-aside-${number}`);
  while (isTaken(aside())) number++;
  makeIgnoredFolder(aside());
  function* copies(): Generator<[string, Buffer]> {
    for (const path of paths) yield [path, read(folder, path)];
  }
  replaceFiles(aside(), copies(), 'private');
  const [what, them] = paths.length === 1 ? [paths[0], 'it'] : [formatCount(paths.length, 'file'), 'them'];
  console.log(
    plainText(`Moved ${what} to ${shown(aside())}, because no record shows whether someone edited ${them}.`),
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
function isForeign({ folder, written }: Destination, { path, content }: Output): boolean {
  const file = resolve(folder, path);
  if (!existsSync(file) || !statSync(file).isFile()) return false;
  const old = readFileSync(file);
  if (old.length === 0 || (content !== undefined && old.equals(Buffer.from(content)))) return false;
  return !written?.has(file, old);
}

function shown(file: string): string {
  const path = relative('', file);
  return path.startsWith('..') ? file : path;
}
