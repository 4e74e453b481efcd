/**
 * Merges the tool's changes to labs, solutions and workflows into a course.
 *
 * `course-files.ts` says what a course gets today. `update-base.ts` rebuilds what it last got from us, with the lists of
 * `released.ts`. `merge-trees.ts` lets git merge both with the course's own files, and this file plans and writes the result.
 */

import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { discoverLabs, isInLabs, numberOfFolder } from '../../course/lab-folders.ts';
import { OPTIONAL_LABS } from '../../course/optional-labs.ts';
import { byLabNumber } from '../../course/policy/lab-id.ts';
import { formatPaths, notCommitted } from '../../files/outputs.ts';
import { replaceFiles } from '../../files/staging.ts';
import { writeFile } from '../../files/write.ts';
import { ifInGit } from '../../git.ts';
import { COURSE_ID_FILE, newCourseIdText } from '../../term/gradebook/folder/course-id.ts';
import { UsageError } from '../../usage-error.ts';
import type { Packages } from '../lock-file.ts';
import { placeContainerFiles } from './container-files.ts';
import {
  type CourseFiles,
  isTarballOfTool,
  PRIVATE_README,
  readTree,
  TARBALL,
  treeOf,
} from './course-files.ts';
import { LOCK_FILE } from './course-packages.ts';
import { hasConflict, mergeTrees, type Tree } from './merge-trees.ts';
import { withMovedImports } from './moved-imports.ts';
import { formatSkipped, readSkipped, SKIPPED } from './skipped-labs.ts';
import { OLD_BASE, ORIGIN } from './update-base.ts';

export interface FileUpdate {
  readonly path: string;
  /** `merged`: it has edits of the course too. `conflict`: it gets git's markers. */
  readonly how: 'added' | 'changed' | 'moved' | 'merged' | 'deleted' | 'conflict';
  /** The path that it had. */
  readonly from?: string | undefined;
  readonly content?: Buffer;
}

const LAB_FOLDER = /^(labs|skeletons|solutions-private)\/(lab\d+)-[^/]+/;

/** What must change in the course `root`. Throws `UsageError` if an earlier update has left conflicts. */
export function planUpdate(root: string, released: CourseFiles, current: CourseFiles): FileUpdate[] {
  const skipped = labsToSkip(root, released, current);
  const base = placeContainerFiles(root, withoutLabs(released, [...skipped, ...readSkipped(root)]));
  const next = placeContainerFiles(root, withoutLabs(current, skipped));
  const own = readTree(root, [...base.keys(), ...next.keys()]);
  const open = [...own].filter(([, content]) => hasConflict(content)).map(([path]) => path);
  if (open.length > 0) throw refusal('these files still have conflict markers', open, 'Settle them');
  const deletedLabs = deletedParts(base, own);
  const isMissing = (path: string): boolean => deletedLabs.has(partOfLab(path));
  // A course without our solutions gets them. Otherwise, a lab that it has deleted stays deleted.
  const isSolution = (path: string): boolean => path.startsWith('solutions-private/lab');
  const hasSolutions = [...base.keys()].some((path) => isSolution(path) && !isMissing(path));
  const isWanted = (path: string): boolean =>
    !isMissing(path) || (isSolution(path) && !hasSolutions && !isMissing(path.replace(/^[^/]+/, 'labs')));
  const given = treeOf([...next].filter(([path]) => isWanted(path)));
  const isNew = (path: string): boolean => path === PRIVATE_README && !hasSolutions && !own.has(path);
  const merged = mergeTrees(
    treeOf([...base].filter(([path]) => !isMissing(path) && !isNew(path))),
    own,
    given,
  );
  const files = withMovedImports(merged);
  const origins = new Map([...merged.moves].map(([from, to]) => [to, from]));
  const written = [...files].flatMap(([path, content]): FileUpdate[] => {
    const from = origins.get(path);
    if (own.get(path)?.equals(content) && !merged.conflicts.has(path)) return [];
    const plain = from !== undefined ? 'moved' : own.has(path) ? 'changed' : 'added';
    const how = merged.conflicts.has(path) ? 'conflict' : given.get(path)?.equals(content) ? plain : 'merged';
    return [{ path, how, from, content }];
  });
  const deleted = [...own.keys()].filter((path) => !files.has(path) && !merged.moves.has(path));
  return [...written, ...deleted.map((path) => ({ path, how: 'deleted' as const }))].sort((a, b) =>
    a.path < b.path ? -1 : 1,
  );
}

/** Our optional labs whose number the course uses for a lab that it didn't get from us. */
export function labsToSkip(root: string, released: CourseFiles, current: CourseFiles): string[] {
  const base = withoutLabs(released, readSkipped(root));
  const own = readTree(root, ['labs']);
  return OPTIONAL_LABS.filter((ours) => {
    const number = numberOfFolder(ours);
    const used = discoverLabs(root).find((folder) => numberOfFolder(folder) === number);
    if (used === undefined) return false;
    const isReceived = ['lab.ts', 'README.md'].some((name) => base.has(`labs/${ours}/${name}`));
    // A course that still has our lab, renamed or beside its own, gets its updates.
    if (used !== ours) return !isReceived || deletedParts(base, own).has(`labs/lab${number}`);
    // An interrupted update has left only files that are equal to ours.
    const given = treeOf([...current].filter(([path]) => isInLabs(path, [ours])));
    return !isReceived && [...own].some(([path, content]) => given.get(path)?.equals(content) === false);
  });
}

export function withoutLabs(files: CourseFiles, folders: readonly string[]): CourseFiles {
  return new Map([...files].filter(([path]) => !isInLabs(path, folders)));
}

/** The parts of our labs that the course lacks. A folder with the same number is ours if it has the same name, or most of our files. */
function deletedParts(base: CourseFiles, own: Tree): ReadonlySet<string> {
  const folderOf = (path: string): string | undefined => LAB_FOLDER.exec(path)?.[0];
  const numbered = (path: string): string => path.replace(LAB_FOLDER, '$1/$2');
  const [folders, files] = [new Set([...own.keys()].map(folderOf)), new Set([...own.keys()].map(numbered))];
  const balances = new Map<string, number>();
  for (const path of [...base.keys()].filter((one) => LAB_FOLDER.test(one))) {
    const isKept = folders.has(folderOf(path)) || files.has(numbered(path));
    balances.set(partOfLab(path), (balances.get(partOfLab(path)) ?? 0) + (isKept ? 1 : -1));
  }
  return new Set([...balances].filter(([, balance]) => balance <= 0).map(([part]) => part));
}

/** Such as `skeletons/lab3`, whatever the lab's folder is called. Empty for other files. */
function partOfLab(path: string): string {
  return LAB_FOLDER.exec(path)?.slice(1).join('/') ?? '';
}

function refusal(reason: string, paths: readonly string[], advice: string): UsageError {
  return new UsageError(
    `Nothing was written, because ${reason}:\n${formatPaths(paths)}\n${advice}, and run the update again.`,
  );
}

/** The existing files that these updates replace or delete. */
function touchedBy(root: string, updates: readonly FileUpdate[]): string[] {
  return updates
    .flatMap(({ path, from }) => [path, from ?? []].flat())
    .filter((path) => existsSync(join(root, path)));
}

/** Whether git can undo the update. Throws `UsageError` if the course is in a repository, but files that it touches aren't committed. */
export function requireCommitted(root: string, updates: readonly FileUpdate[]): boolean {
  const open = uncommitted(root, updates);
  if (open?.length) throw refusal('it would change files with uncommitted edits', open, 'Commit them');
  return open !== undefined;
}

/** The files that these updates touch, and that git couldn't bring back. Undefined if the course isn't in git. */
export function uncommitted(root: string, updates: readonly FileUpdate[]): string[] | undefined {
  const isInGit = ifInGit(root, 'ls-files', '--error-unmatch', 'package.json') !== undefined;
  return isInGit ? notCommitted(root, touchedBy(root, updates)) : undefined;
}

/** Saves the files that these updates touch. Returns the path of the archive. */
export function backUp(root: string, updates: readonly FileUpdate[]): string {
  const files = touchedBy(root, updates).map((path) => [path, readFileSync(join(root, path))]);
  let count = 1;
  const path = (): string => `vendor/before-update-${count}.zip`;
  while (existsSync(join(root, path()))) count++;
  writeFile(join(root, path()), zipSync(Object.fromEntries(files)));
  return path();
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

/** The new tool, as `init` would give it. */
interface Given {
  readonly packages: Packages;
  readonly tarball: Buffer;
  readonly origin: string;
  readonly skipped: readonly string[];
}

/** Deletes files only when all others are written, and advances the base last. So an update that is interrupted can be repeated. */
export function applyUpdate(
  root: string,
  updates: readonly FileUpdate[],
  { packages, tarball, origin, skipped }: Given,
): void {
  const files = updates.flatMap(({ path, content }) =>
    content === undefined ? [] : [[path, content] as const],
  );
  replaceFiles(root, files, 'ordinary');
  for (const { path, how, from } of updates) {
    const gone = how === 'deleted' ? path : from;
    if (gone !== undefined) remove(root, gone);
  }
  writeFile(join(root, TARBALL), tarball);
  writeFile(join(root, LOCK_FILE), packages.lock);
  writeFile(join(root, 'package.json'), packages.manifest);
  if (skipped.length > 0) writeFile(join(root, SKIPPED), formatSkipped(skipped));
  else rmSync(join(root, SKIPPED), { force: true });
  if (!existsSync(join(root, COURSE_ID_FILE))) writeFile(join(root, COURSE_ID_FILE), newCourseIdText());
  writeFile(join(root, ORIGIN), origin);
  for (const path of [OLD_BASE, ...tarballsIn(root)])
    if (path !== TARBALL) rmSync(join(root, path), { force: true });
}

/** The course's copies of the tool, which an update replaces. */
export function tarballsIn(root: string): string[] {
  const vendor = join(root, 'vendor');
  return (existsSync(vendor) ? readdirSync(vendor) : [])
    .map((name) => `vendor/${name}`)
    .filter(isTarballOfTool);
}

/** Also removes the folders that become empty: that of a variant would still count as one. */
function remove(root: string, path: string): void {
  rmSync(join(root, path));
  for (
    let folder = dirname(path);
    folder !== '.' && readdirSync(join(root, folder)).length === 0;
    folder = dirname(folder)
  )
    rmdirSync(join(root, folder));
}
