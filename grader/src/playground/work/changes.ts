/** A visitor's work as its differences from the starter code, so that the files which she never changed follow the site. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { SourceFile } from 'harness/runtime';
import type { Exercise } from '../exercise.ts';

export type Starter = Pick<Exercise, 'starter' | 'given'>;

export interface Change {
  readonly path: string;
  /** Null if she deleted the file. */
  readonly text: string | null;
  /** The hash of the starter file that she began with. Null for a file of her own. */
  readonly base: string | null;
}

export function textAt(files: readonly SourceFile[], path: string): string | null {
  return files.find((file) => file.path === path)?.text ?? null;
}

function baseOf({ starter }: Starter, path: string): string | null {
  const text = textAt(starter, path);
  return text === null ? null : bytesToHex(sha256(utf8ToBytes(text)));
}

/** The starter code with the changes, and then her own files. Given files are always the site's. */
export function filesOf({ starter, given }: Starter, changes: readonly Change[]): SourceFile[] {
  const texts = new Map<string, string | null>(starter.map(({ path, text }) => [path, text]));
  for (const { path, text } of changes) if (!given.includes(path)) texts.set(path, text);
  return [...texts].flatMap(([path, text]) => (text === null ? [] : [{ path, text }]));
}

/** The changes after an edit that results in `files`. Changes to other files stay as they are, because another site may have made them. */
export function changesAfter(
  lab: Starter,
  changes: readonly Change[],
  files: readonly SourceFile[],
): Change[] {
  const before = filesOf(lab, changes);
  const byPath = new Map(changes.map((change) => [change.path, change]));
  for (const path of new Set([...before, ...files].map((file) => file.path))) {
    const text = textAt(files, path);
    if (lab.given.includes(path) || text === textAt(before, path)) continue;
    if (text === textAt(lab.starter, path)) byPath.delete(path);
    else byPath.set(path, { ...(byPath.get(path) ?? { path, base: baseOf(lab, path) }), text });
  }
  return [...byPath.values()];
}

/** The changes to files that were different on the site when she began to edit them. */
export function outdated(lab: Starter, changes: readonly Change[]): Change[] {
  return changes
    .filter(({ path, text }) => text !== textAt(lab.starter, path))
    .filter(({ path, base }) => lab.given.includes(path) || base !== baseOf(lab, path));
}

/** Whether both lists result in the same files. */
export function isSameWork(first: readonly Change[], second: readonly Change[]): boolean {
  return (
    first.length === second.length &&
    first.every((one) => second.some(({ path, text }) => path === one.path && text === one.text))
  );
}
