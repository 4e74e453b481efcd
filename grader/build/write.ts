import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type BuiltFile, DIST } from './bundle.ts';

/** Lists the files of the last build, and has the time at which that build began. */
const STAMP = join(DIST, 'stamp.json');
/** Earlier releases built the course into these folders, hidden checks included. */
const COURSE_FOLDERS = ['labs', 'labels', 'examples', 'oral'];

/** Replaces dist/ one file at a time, so that commands that are running never see half a file. */
export function writeDist(files: readonly BuiltFile[], begun: Date): void {
  const names = files.map(([name]) => name).sort();
  const before: string[] = existsSync(STAMP) ? JSON.parse(readFileSync(STAMP, 'utf8')).files : [];
  for (const [name, contents] of files) replace(join(DIST, name), contents);
  for (const name of [...before, ...COURSE_FOLDERS].filter((one) => !names.includes(one)))
    rmSync(join(DIST, name), { recursive: true, force: true });
  replace(STAMP, JSON.stringify({ files: names }));
  // A source that changed during the build must be newer than the stamp.
  utimesSync(STAMP, begun, begun);
}

function replace(path: string, contents: string): void {
  if (existsSync(path) && readFileSync(path, 'utf8') === contents) return;
  mkdirSync(dirname(path), { recursive: true });
  const scratch = `${path}.${process.pid}`;
  writeFileSync(scratch, contents);
  renameSync(scratch, path);
}
