/**
 * Tests that a command survives a kill before each of its writes. A process for each write would be slow, so the command runs once,
 * and its folder is copied before each write: that copy is what a kill leaves. Only synchronous writes of this process are seen.
 * Import this file before one that mocks `node:fs`.
 */
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { join, resolve, sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';

const fs: typeof import('node:fs') = createRequire(import.meta.url)('node:fs');

interface Entry {
  readonly kind: 'file' | 'folder' | 'link';
  readonly content: string;
  readonly mode: number;
  readonly modified: Date;
}

/** All entries of a folder by their path, each folder before its contents. */
export type Copy = ReadonlyMap<string, Entry>;

export interface Kill {
  /** Such as "before renameSync marks.csv". */
  readonly moment: string;
  readonly left: Copy;
  readonly restoreOthers: (() => void) | undefined;
}

export interface Sweep {
  /** Contains all that the command changes. */
  readonly root: string;
  /** Runs the command in this process. */
  readonly run: () => unknown;
  /** What must be the same as after an undisturbed run. By default, all names and contents in `root`. */
  readonly observe?: () => unknown;
  /** Saves what the command changes outside `root`, such as a fake server. Returns a function that restores it. */
  readonly saveOthers?: () => () => void;
  /** Whether the outcome may also be that of two undisturbed runs, as after a kill at the very end. */
  readonly mayCountTwice?: boolean;
  /** Saves time: of the kills for which this returns the same text, only the first is repeated. It may change `root`. */
  readonly classify?: () => string;
  /** Tests what a kill has left, before the command is repeated. */
  readonly afterKill?: (moment: string) => unknown;
}

/** Repeats the command after each kill, and compares with an undisturbed run. Returns the number of kills. */
export async function sweep({
  root,
  run,
  observe = () => contentsOf(root),
  saveOthers,
  mayCountTwice,
  classify,
  afterKill,
}: Sweep): Promise<number> {
  const kills = await killsOf(root, run, saveOthers);
  expect(kills.length, 'the command writes nothing').toBeGreaterThan(1);
  const expected = await observe();
  const end = { left: copyOf(root), restoreOthers: saveOthers?.() };
  if (mayCountTwice) await run();
  const ofTwoRuns = mayCountTwice ? await observe() : expected;
  const classes = new Set<string>();
  for (const { moment, left, restoreOthers } of kills) {
    restoreOthers?.();
    if (classify !== undefined) {
      restore(root, left);
      const name = classify();
      if (classes.has(name)) continue;
      classes.add(name);
    }
    restore(root, left);
    await afterKill?.(moment);
    await run();
    const outcome = await observe();
    if (!isDeepStrictEqual(outcome, ofTwoRuns)) expect(outcome, `killed ${moment}`).toEqual(expected);
  }
  restore(root, end.left);
  end.restoreOthers?.();
  return kills.length;
}

/** Runs a command to its end, and returns each different state in which a kill could have left `root`. */
export async function killsOf(
  root: string,
  run: () => unknown,
  saveOthers?: Sweep['saveOthers'],
): Promise<Kill[]> {
  const kills: Kill[] = [];
  await watching(root, run, (moment) => {
    const left = copyOf(root);
    if (!isDeepStrictEqual(textsOf(left), kills.length === 0 ? undefined : textsOf(kills.at(-1).left)))
      kills.push({ moment: `${moment} (${kills.length})`, left, restoreOthers: saveOthers?.() });
  });
  return kills;
}

/** Runs a command on a disk that is full after `count` moments that need space. Returns whether it became full. */
export async function withFullDisk(root: string, count: number, run: () => unknown): Promise<boolean> {
  let left = count;
  await watching(root, run, (moment) => {
    if (/^(within|before mkdirSync|before copyFileSync)/.test(moment) && left-- <= 0)
      throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC', syscall: 'write' });
  });
  return left < 0;
}

export function copyOf(root: string): Copy {
  const entries = new Map<string, Entry>();
  const add = (folder: string): void => {
    for (const name of fs.readdirSync(join(root, folder)).sort()) {
      const path = folder === '' ? name : `${folder}/${name}`;
      const file = join(root, path);
      const stats = fs.lstatSync(file);
      const common = { mode: stats.mode & 0o7777, modified: stats.mtime };
      if (stats.isDirectory()) {
        entries.set(path, { ...common, kind: 'folder', content: '' });
        add(path);
      } else if (stats.isSymbolicLink())
        entries.set(path, { ...common, kind: 'link', content: fs.readlinkSync(file) });
      else entries.set(path, { ...common, kind: 'file', content: fs.readFileSync(file, 'latin1') });
    }
  };
  add('');
  return entries;
}

/** The contents of all files by their path. The path of a folder ends with a slash. */
export function contentsOf(root: string): Record<string, string> {
  return textsOf(copyOf(root));
}

function textsOf(copy: Copy): Record<string, string> {
  return Object.fromEntries(
    [...copy].map(([path, { kind, content }]) => [kind === 'folder' ? `${path}/` : path, content]),
  );
}

/** Above the highest process id of any system. */
const DEAD_PID = 2 ** 22 + 1;

/** Makes `root` equal to a copy. Temporary files that are named after this process get the id of a dead one. */
export function restore(root: string, copy: Copy): void {
  const present = copyOf(root);
  const isKept = (name: string): boolean => {
    const [old, next] = [present.get(name), copy.get(name)];
    return (
      old?.kind === next?.kind &&
      old.content === next.content &&
      old.mode === next.mode &&
      !name.includes(`.${process.pid}.`)
    );
  };
  for (const name of [...present.keys()].reverse())
    if (!isKept(name)) fs.rmSync(join(root, name), { recursive: true });
  for (const [name, { kind, content, mode, modified }] of copy) {
    const path = join(root, name.replaceAll(`.${process.pid}.`, `.${DEAD_PID}.`));
    if (isKept(name) && fs.lstatSync(path, { throwIfNoEntry: false })) continue;
    if (kind === 'folder') fs.mkdirSync(path, { mode });
    else if (kind === 'link') fs.symlinkSync(content, path);
    else {
      fs.writeFileSync(path, content, { encoding: 'latin1', mode });
      fs.utimesSync(path, modified, modified);
    }
  }
}

let watcher: { readonly root: string; readonly notify: (moment: string) => void } | undefined;

async function watching(root: string, run: () => unknown, notify: (moment: string) => void): Promise<void> {
  watcher = { root: resolve(root) + sep, notify };
  try {
    await run();
  } finally {
    watcher = undefined;
  }
}

/** For each function that writes, the position of the path that it changes. */
const WRITES = {
  appendFileSync: 0,
  chmodSync: 0,
  copyFileSync: 1,
  cpSync: 1,
  linkSync: 1,
  mkdirSync: 0,
  mkdtempSync: 0,
  renameSync: 1,
  rmdirSync: 0,
  rmSync: 0,
  symlinkSync: 1,
  truncateSync: 0,
  unlinkSync: 0,
  utimesSync: 0,
  writeFileSync: 0,
} as const;

for (const [name, position] of Object.entries(WRITES)) {
  const real = fs[name];
  fs[name] = (...args) => {
    const current = watcher;
    const path = typeof args[position] === 'string' ? resolve(args[position]) : '';
    if (current === undefined || !path.startsWith(current.root)) return real(...args);
    if (
      name === 'rmSync' &&
      args[1]?.recursive &&
      fs.lstatSync(path, { throwIfNoEntry: false })?.isDirectory()
    )
      for (const child of fs.readdirSync(path)) fs.rmSync(join(path, child), args[1]);
    const what = `${name} ${path.slice(current.root.length)}`;
    // Node's functions call each other.
    watcher = undefined;
    try {
      current.notify(`before ${what}`);
      if (name !== 'writeFileSync' && name !== 'appendFileSync') return real(...args);
      const options = typeof args[2] === 'string' ? { encoding: args[2] } : args[2];
      const bytes = Buffer.from(args[1], options?.encoding);
      const half = bytes.length >> 1;
      real(path, bytes.subarray(0, half), { ...options, flush: false });
      current.notify(`within ${what}`);
      return real(path, bytes.subarray(half), { flag: 'a' });
    } finally {
      watcher = current;
    }
  };
}
syncBuiltinESMExports();
