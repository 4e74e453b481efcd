/** Writes the built files to dist/, and deletes all others there. */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { type BuiltFile, DIST } from './bundle.ts';

/** Lists the files of the last build, and has the time at which that build began. */
const STAMP = join(DIST, 'stamp.json');
/** A file that another build is writing, named after its process. */
const SCRATCH = /\.\d+$/;

/** Replaces dist/ one file at a time, so that commands that are running never see half a file. */
export function writeDist(files: readonly BuiltFile[], begun: Date): void {
  const names = files.map(([name]) => name).sort();
  for (const [name, contents] of files) replace(join(DIST, name), contents);
  const kept = new Set([STAMP, ...names.flatMap((name) => withFolders(join(DIST, name)))]);
  for (const name of readdirSync(DIST, { recursive: true, encoding: 'utf8' })) {
    const path = join(DIST, name);
    if (!kept.has(path) && !SCRATCH.test(path)) rmSync(path, { recursive: true, force: true });
  }
  replace(STAMP, JSON.stringify({ files: names }));
  // A source that changed during the build must be newer than the stamp.
  utimesSync(STAMP, begun, begun);
}

/** Adds a file that is built only when it is needed. It is its own stamp, and the next build of dist/ deletes it. */
export function writeLaterFile([name, contents]: BuiltFile, begun: Date): void {
  replace(join(DIST, name), contents);
  utimesSync(join(DIST, name), begun, begun);
}

/** The path, and its folders inside dist/. */
function withFolders(path: string): string[] {
  return path === DIST ? [] : [path, ...withFolders(dirname(path))];
}

function replace(path: string, contents: string): void {
  if (existsSync(path) && readFileSync(path, 'utf8') === contents) return;
  mkdirSync(dirname(path), { recursive: true });
  const scratch = `${path}.${process.pid}`;
  writeFileSync(scratch, contents);
  renameSync(scratch, path);
}
