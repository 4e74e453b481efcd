/**
 * Updates a learner's repository. A file is hers if she has changed or added it. An update writes
 * only the other files, and commits only those. So her work may be uncommitted.
 */
import { existsSync, lstatSync, readFileSync, rmSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { HandoutManifest, MANIFEST, type Tree } from '../../course/assignment-manifest.ts';
import { TOOL } from '../../course/tool.ts';
import { parseJson, readJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import { removeAbandonedStaging, replaceFiles } from '../../files/staging.ts';
import { GitError, git, line } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import { isNewerThanRunning } from '../course/installed-tool.ts';
import { isFile } from '../handout/folder-files.ts';
import { storeCommit, storeTree, writeFiles } from '../handout/repository.ts';
import { hasHash, neededFiles, versionsInGit, workDetector } from './starter-files.ts';

export interface LearnerUpdate {
  /** Added, replaced and deleted files. */
  readonly changed: readonly string[];
  /** Her files of which the labs have a new version. */
  readonly kept: readonly string[];
  /** Missing files that a lab needs, and of which git had her own version. */
  readonly restored: readonly string[];
}

/** A missing starter file comes back only if it is one of `entries`, or if they import it. */
export function updateLearner(
  folder: string,
  tree: Tree,
  date: string,
  entries: readonly string[] = [],
): LearnerUpdate {
  const old = readJson(join(folder, MANIFEST), HandoutManifest, { advice: 'Restore it with git.' });
  if (isNewerThanRunning(old.tool.version))
    throw new UsageError(
      `${folder} has version ${old.tool.version} of the labs, and this is ${TOOL.version}. Get the newer version first.`,
    );
  removeAbandonedStaging(folder);
  const next = parseJson(String(tree.get(MANIFEST)), MANIFEST, HandoutManifest);
  const read = (path: string): Buffer | undefined =>
    isFile(join(folder, path)) ? readFileSync(join(folder, path)) : undefined;
  const isAsIn = ({ files }: HandoutManifest, path: string): boolean => {
    const content = read(path);
    return content === undefined ? files[path] === undefined : hasHash(content, files[path]);
  };
  const isStarterCode = (path: string): boolean =>
    path in old.files &&
    old.student.some((under) => path.startsWith(`${under}/`)) &&
    !old.given.includes(path);
  const isNew = (path: string): boolean => old.files[path] !== next.files[path];
  const isWork = workDetector(folder, [old.files, next.files]);
  const workInGit = (path: string): Buffer | undefined =>
    versionsInGit(folder, path).find((content) => isWork(path, content));
  const entryOf = (path: string): Stats | undefined =>
    lstatSync(join(folder, path), { throwIfNoEntry: false });
  const needed = neededFiles(folder, tree, entries);
  const isMissing = (path: string): boolean => needed.has(path) && entryOf(path) === undefined;
  const isUntouched = (path: string): boolean =>
    entryOf(path)?.isFile() === true && !isWork(path, readFileSync(join(folder, path)));
  const shouldChange = (path: string): boolean => {
    const isCurrent = isAsIn(next, path);
    if (isCurrent && !isNew(path)) return false;
    // A starter file that the labs have dropped stays, because her code may import it.
    if (isStarterCode(path))
      return tree.has(path) && (isMissing(path) || isUntouched(path)) && workInGit(path) === undefined;
    // After an interrupted update, a new file may be current, although the manifest is old.
    return isCurrent || !existsSync(join(folder, path)) || (path in old.files && isAsIn(old, path));
  };
  const paths = Object.keys({ ...old.files, ...next.files });
  const changed = paths.filter(shouldChange);
  const kept = paths.filter((path) => isNew(path) && !changed.includes(path));
  const lost = new Map<string, Buffer>();
  for (const path of paths.filter((one) => isStarterCode(one) && isMissing(one))) {
    const work = workInGit(path);
    if (work !== undefined) lost.set(path, work);
  }
  // These keep their old hash, so that they get updated once she has undone her edit.
  const postponed = kept.filter((path) => path in old.files && !isStarterCode(path));
  const files = { ...next.files, ...Object.fromEntries(postponed.map((path) => [path, old.files[path]])) };
  const manifest = { ...JSON.parse(String(tree.get(MANIFEST))), files };
  const updated = new Map(tree).set(MANIFEST, Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`));
  if (changed.length > 0 || kept.length > postponed.length)
    commitFiles(folder, updated, [...changed, MANIFEST], date);
  replaceFiles(folder, lost, 'ordinary');
  return { changed, kept, restored: [...lost.keys()] };
}

/** Gives `paths` the content that they have in `tree`, in one commit. Git goes first, so that its errors leave all files as they were. */
function commitFiles(folder: string, tree: Tree, paths: readonly string[], date: string): void {
  const written = new Map([...tree].filter(([path]) => paths.includes(path)));
  const removed = paths.filter((path) => !tree.has(path));
  try {
    if (!existsSync(join(folder, '.git')))
      throw new GitError('It has no .git. Run `git init` there, and commit.');
    const head = line(git(folder, ['rev-parse', '--verify', 'HEAD^{commit}']));
    const stored = withScratch('learn', (scratch) => {
      writeFiles(scratch, written);
      return storeTree(folder, [...written.keys()], scratch, { commit: head, removed });
    });
    // An interrupted update may have made the commit already.
    const commit =
      stored === line(git(folder, ['rev-parse', 'HEAD^{tree}']))
        ? head
        : storeCommit(folder, stored, [head], `Update the labs to version ${TOOL.version}`, date);
    git(folder, ['reset', '--quiet', commit, '--pathspec-from-file=-'], { input: paths.join('\n') });
    git(folder, ['update-ref', 'HEAD', commit, head]);
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    throw new UsageError(`Git can't commit the update in ${folder}. No file was changed.\n${error.message}`);
  }
  for (const path of removed) rmSync(join(folder, path), { force: true });
  // The manifest goes last, so that the next update finishes an interrupted one.
  const ordered = [...written].sort(([a], [b]) => Number(a === MANIFEST) - Number(b === MANIFEST));
  replaceFiles(folder, ordered, 'ordinary');
}
