/** Merges the tool's changes to labs, solutions and workflows into a course. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import * as z from 'zod';
import { FILE as COURSE } from '../../course/course-here.ts';
import { byLabNumber } from '../../course/policy/lab-id.ts';
import { TOOL } from '../../course/tool.ts';
import { formatJson, parseJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import { writeFile } from '../../files/write.ts';
import { BASE, type CourseFiles, TARBALL, zipOf } from './course-files.ts';

export interface FileUpdate {
  readonly path: string;
  /** `conflict`: it gets git's markers. `kept`: both changed it, but it can't be merged, so the course's version stays. */
  readonly how: 'added' | 'changed' | 'merged' | 'deleted' | 'conflict' | 'kept';
  readonly content?: Buffer;
}

const LAB_FOLDER = /^(labs|skeletons|solutions-private)\/(lab\d+)-[^/]+/;
const Names = z.record(z.string(), z.string()).optional();
const Package = z.looseObject({ scripts: Names, dependencies: Names });

/** What must change in the course `root`. Its rules never do, and what it has deleted stays deleted. */
export function planUpdate(root: string, base: CourseFiles, next: CourseFiles): FileUpdate[] {
  const before = new Set([...base.keys()].map((path) => LAB_FOLDER.exec(path)?.[0]));
  return [...new Set([...base.keys(), ...next.keys()])].sort().flatMap((path): FileUpdate[] => {
    const file = join(root, path);
    const [old, given, own] = [
      base.get(path),
      next.get(path),
      existsSync(file) ? readFileSync(file) : undefined,
    ].map(withLineFeeds);
    const folder = LAB_FOLDER.exec(path)?.[0];
    const isDeleted =
      old !== undefined || (folder !== undefined && before.has(folder) && !existsSync(join(root, folder)));
    if (path === COURSE || path === 'package.json' || isSame(old, given) || isSame(own, given)) return [];
    if (own === undefined)
      return isDeleted || given === undefined ? [] : [{ path, how: 'added', content: given }];
    if (given === undefined) return [{ path, how: isSame(own, old) ? 'deleted' : 'kept' }];
    return [
      isSame(own, old)
        ? { path, how: 'changed', content: given }
        : { path, ...merged(own, old ?? Buffer.alloc(0), given) },
    ];
  });
}

/** A checkout on Windows has other line ends. */
function withLineFeeds(content: Buffer | string | undefined): Buffer | undefined {
  if (content === undefined) return undefined;
  const bytes = Buffer.from(content);
  return bytes.includes(0) ? bytes : Buffer.from(bytes.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
}

function isSame(a: Buffer | undefined, b: Buffer | undefined): boolean {
  return a === undefined || b === undefined ? a === b : a.equals(b);
}

function merged(course: Buffer, base: Buffer, tool: Buffer): Omit<FileUpdate, 'path'> {
  if (course.includes('\n<<<<<<< course\n')) return { how: 'conflict' };
  return withScratch('merge', (cwd) => {
    for (const [name, content] of Object.entries({ course, base, tool }))
      writeFileSync(join(cwd, name), content);
    // The exit code is the number of conflicts, or higher for an error.
    const { exitCode = 128 } = execaSync('git', ['merge-file', 'course', 'base', 'tool'], {
      cwd,
      reject: false,
    });
    return exitCode >= 128
      ? { how: 'kept' }
      : { how: exitCode === 0 ? 'merged' : 'conflict', content: readFileSync(join(cwd, 'course')) };
  });
}

/** The labs whose checks or given files change. Files that labs share affect all. */
export function affectedLabs(root: string, updates: readonly FileUpdate[]): string[] {
  const paths = updates
    .map(({ path }) => path)
    .filter(
      (path) =>
        /^(labs\/.*|solutions-private\/[^/]+\/hidden\/.*)(\.ts|given\.json)$/.test(path) &&
        !/(labels|cluster|testing|config)\.ts$/.test(path),
    );
  const isShared = paths.some((path) => !LAB_FOLDER.test(path));
  const labs = (isShared ? readdirSync(join(root, 'labs')).map((name) => `labs/${name}`) : paths).flatMap(
    (path) => LAB_FOLDER.exec(path)?.[2] ?? [],
  );
  return [...new Set(labs)].sort(byLabNumber);
}

/** The base is written last, so an update that is interrupted can be repeated. */
export function applyUpdate(
  root: string,
  updates: readonly FileUpdate[],
  next: CourseFiles,
  tarball: Buffer,
): void {
  const file = join(root, 'package.json');
  const own = parseJson(readFileSync(file, 'utf8'), file, Package);
  const given = parseJson(String(next.get('package.json')), 'package.json', Package);
  for (const { path, how, content } of updates) {
    if (how === 'deleted') rmSync(join(root, path));
    else if (content !== undefined) writeFile(join(root, path), content);
  }
  writeFile(join(root, TARBALL), tarball);
  writeFile(
    file,
    formatJson({
      ...JSON.parse(readFileSync(file, 'utf8')),
      scripts: { ...given.scripts, ...own.scripts },
      dependencies: { ...own.dependencies, ...given.dependencies },
    }),
  );
  writeFile(join(root, BASE), zipOf(next));
  for (const path of readdirSync(join(root, 'vendor')).map((name) => `vendor/${name}`))
    if (path !== TARBALL && new RegExp(`^vendor/${TOOL.name}-[\\d.]+\\.tgz$`).test(path))
      rmSync(join(root, path));
}
