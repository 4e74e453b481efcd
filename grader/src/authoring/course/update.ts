/**
 * Merges the tool's changes to labs, solutions and workflows into a course.
 *
 * `course-files.ts` says what a course gets today, and `update-base.ts` what it got last time. `merge-trees.ts` lets git merge both
 * with the course's own files. This file plans the result, and `pending-update.ts` writes it.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { discoverLabs, isInLabs, numberOfFolder } from '../../course/lab-folders.ts';
import { OPTIONAL_LABS } from '../../course/optional-labs.ts';
import { byLabNumber } from '../../course/policy/lab-id.ts';
import { formatPaths, notCommitted } from '../../files/outputs.ts';
import { replaceFiles } from '../../files/staging.ts';
import { ifInGit } from '../../git.ts';
import { COURSE_ID_FILE, newCourseIdText } from '../../term/gradebook/gradebook.ts';
import { UsageError } from '../../usage-error.ts';
import type { Packages } from '../lock-file.ts';
import { placeContainerFiles } from './container-files.ts';
import {
  type CourseFiles,
  folderForCopyOf,
  isTarballOfTool,
  PRIVATE_README,
  readTree,
  TARBALL,
  treeOf,
} from './course-files.ts';
import { LOCK_FILE } from './course-packages.ts';
import { hasConflict, mergeTrees, type Tree } from './merge-trees.ts';
import { withMovedImports } from './moved-imports.ts';
import { writeUpdate } from './pending-update.ts';
import { COPIES, zipOf } from './received.ts';
import { formatSkipped, readSkipped, SKIPPED } from './skipped-labs.ts';
import { OLD_BASE } from './update-base.ts';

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
export function planUpdate(root: string, received: CourseFiles, current: CourseFiles): FileUpdate[] {
  const skipped = labsToSkip(root, received, current);
  const base = placeContainerFiles(root, withoutLabs(received, [...skipped, ...readSkipped(root)]));
  const next = placeContainerFiles(root, withoutLabs(current, skipped));
  const own = readTree(root, [...base.keys(), ...next.keys()]);
  const open = [...own].filter(([, content]) => hasConflict(content)).map(([path]) => path);
  if (open.length > 0) throw refusal('these files still have conflict markers', open, 'Settle them');
  const deletedLabs = deletedParts(base, own);
  const isMissing = (path: string): boolean => deletedLabs.has(partOfLab(path));
  // A course without our solutions gets them. Otherwise, a lab that it has deleted stays deleted.
  const isSolution = (path: string): boolean => path.startsWith('solutions-private/lab');
  const hasSolutions = [...base.keys()].some((path) => isSolution(path) && !isMissing(path));
  const knownParts = new Set([...base.keys()].map(partOfLab));
  const isWanted = (path: string): boolean =>
    isSolution(path) && (!knownParts.has(partOfLab(path)) || !hasSolutions)
      ? !isMissing(path.replace(/^[^/]+/, 'labs'))
      : !isMissing(path);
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
export function labsToSkip(root: string, received: CourseFiles, current: CourseFiles): string[] {
  const base = withoutLabs(received, readSkipped(root));
  const own = readTree(root, ['labs']);
  return OPTIONAL_LABS.filter((ours) => {
    const number = numberOfFolder(ours);
    const used = discoverLabs(root).find((folder) => numberOfFolder(folder) === number);
    if (used === undefined) return false;
    const isReceived = ['lab.ts', 'README.md'].some((name) => base.has(`labs/${ours}/${name}`));
    // A course that still has our lab, renamed or beside its own, gets its updates.
    if (used !== ours) return !isReceived || deletedParts(base, own).has(`labs/lab${number}`);
    // A lab whose files are all equal to ours is ours.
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
  const paths = touchedBy(root, updates);
  const zip = zipOf(paths.map((path) => [path, readFileSync(join(root, path))]));
  let count = 1;
  const path = (): string => `${folderForCopyOf(paths)}/before-update-${count}.zip`;
  // An update that was interrupted may have saved the same files.
  while (existsSync(join(root, path())) && !readFileSync(join(root, path())).equals(zip)) count++;
  replaceFiles(root, [[path(), zip]], 'private');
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
  /** The new base. */
  readonly record: CourseFiles;
  readonly skipped: readonly string[];
}

export function applyUpdate(
  root: string,
  updates: readonly FileUpdate[],
  { packages, tarball, record, skipped }: Given,
): void {
  const written: CourseFiles = new Map(record);
  for (const { path, content } of updates) if (content !== undefined) written.set(path, content);
  if (skipped.length > 0) written.set(SKIPPED, formatSkipped(skipped));
  if (!existsSync(join(root, COURSE_ID_FILE))) written.set(COURSE_ID_FILE, newCourseIdText());
  written.set(TARBALL, tarball).set(LOCK_FILE, packages.lock).set('package.json', packages.manifest);
  const deleted = updates.flatMap(({ path, how, from }) => (how === 'deleted' ? path : (from ?? [])));
  const outdated = [SKIPPED, OLD_BASE, ...COPIES, ...tarballsIn(root)].filter((path) =>
    existsSync(join(root, path)),
  );
  writeUpdate(root, written, [...deleted, ...outdated], conflictsOf(updates));
}

export function conflictsOf(updates: readonly FileUpdate[]): string[] {
  return updates.filter(({ how }) => how === 'conflict').map(({ path }) => path);
}

/** The course's copies of the tool, which an update replaces. */
export function tarballsIn(root: string): string[] {
  const vendor = join(root, 'vendor');
  return (existsSync(vendor) ? readdirSync(vendor) : [])
    .map((name) => `vendor/${name}`)
    .filter(isTarballOfTool);
}
