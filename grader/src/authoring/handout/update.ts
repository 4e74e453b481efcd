import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { HandoutManifest, MANIFEST, type Tree } from '../../course/assignment-manifest.ts';
import { requireKnownVersion } from '../../files/formats/versions.ts';
import { parseJson, parseValidJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import { GitError, git, line } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import {
  DEFAULT_DATE,
  gitFolder,
  removalEntry,
  storeCommit,
  storeTree,
  withoutWorkflows,
  writeFiles,
} from './repository.ts';

/** The result of an update. */
export interface Update {
  /** The merge commit. Absent if there were no changes. */
  readonly commit?: string;
  /** Added, changed and deleted files. */
  readonly changed: readonly string[];
  /** Changed files that the student had changed too. In conflicts, the new version wins. */
  readonly changedByStudent: readonly string[];
  /** Student files whose starter code has changed. They are not updated. */
  readonly skippedStarterCode: readonly string[];
}

/**
 * Merges `tree`, a newer version of the assignment, into the student's repository `folder`. The merge base is
 * the last version there. The new version differs from it in none of the student's files, so the merge can't
 * change them. Branch and files only change after the merge commit is complete. Throws `UsageError` if
 * `folder` is not an assignment repository or has uncommitted changes, or if the merge fails.
 */
export function updateHandout(
  folder: string,
  tree: Tree,
  date = DEFAULT_DATE,
  message = 'Merge an update of the assignment',
): Update {
  const old = readManifest(folder);
  rejectUncommitted(folder);
  const head = line(git(folder, ['rev-parse', '--verify', 'HEAD^{commit}']));
  const base = lastVersion(folder);
  const atHead = pathsAt(folder, head);
  const atBase = pathsAt(folder, base);

  const next = parseJson(tree.get(MANIFEST)?.toString('utf8') ?? '{}', MANIFEST, HandoutManifest);
  const given = new Set([...old.given, ...next.given]);
  const isStudents = (path: string) =>
    old.student.some((under) => path.startsWith(`${under}/`)) && !given.has(path);
  const isNewLab = (path: string) => isStudents(path) && !atHead.has(path) && old.files[path] === undefined;
  const updated = [...tree.keys()].filter((path) => !isStudents(path) || isNewLab(path));
  const removed = Object.keys(old.files).filter(
    (path) => !isStudents(path) && !tree.has(path) && atBase.has(path),
  );
  const changed = [
    ...updated.filter((path) => path !== MANIFEST && old.files[path] !== next.files[path]),
    ...removed,
  ].sort();
  const skippedStarterCode = Object.keys(next.files).filter(
    (path) => isStudents(path) && old.files[path] !== undefined && old.files[path] !== next.files[path],
  );
  if (changed.length === 0) return { changed, changedByStudent: [], skippedStarterCode };

  try {
    return withScratch('handout', (scratch) => {
      writeFiles(scratch, new Map(updated.map((path) => [path, tree.get(path) ?? Buffer.alloc(0)])));
      const newTree = storeTree(folder, updated, scratch, { commit: base, removed });
      const update = storeCommit(folder, newTree, [base], 'Update the assignment', date);
      const result = mergeTrees(folder, head, update, base);
      const merged = storeCommit(folder, result, [head, update], withoutWorkflows(message), date);
      git(folder, ['merge', '--quiet', '--ff-only', '--no-overwrite-ignore', merged]);
      const changedByStudent = changed.filter((path) => {
        const own = atHead.get(path);
        return own !== undefined && own !== atBase.get(path);
      });
      return { commit: merged, changed, changedByStudent, skippedStarterCode };
    });
  } catch (error) {
    if (error instanceof GitError)
      throw new UsageError(
        `The update can't be merged into ${folder}. Nothing was changed.\n${error.message}`,
      );
    throw error;
  }
}

/**
 * Merges `head` and `update` and returns the tree. The new version wins if both changed the same lines, or if
 * the student deleted a file.
 */
function mergeTrees(folder: string, head: string, update: string, base: string): string {
  return withScratch('merge', (work) => {
    const env = { GIT_INDEX_FILE: join(work, 'index'), GIT_WORK_TREE: work, GIT_DIR: gitFolder(folder) };
    git(work, ['read-tree', '-i', '-m', '--aggressive', base, head, update], { env });
    const unmerged = new Set(
      git(work, ['ls-files', '-u', '-z'], { env })
        .toString('utf8')
        .split('\0')
        .flatMap((entry) => (entry === '' ? [] : [entry.slice(entry.indexOf('\t') + 1)])),
    );
    const ours = pathsAt(folder, head);
    const theirs = pathsAt(folder, update);
    const before = pathsAt(folder, base);
    const entries = [...unmerged].map((path) => {
      const [mine, old, given] = [ours.get(path), before.get(path), theirs.get(path)];
      const removal = removalEntry(path, head);
      if (given === undefined) return removal;
      const id = mine === undefined || old === undefined ? given : mergeFile(folder, work, mine, old, given);
      return `${removal}100644 ${id}\t${path}\0`;
    });
    git(work, ['update-index', '-z', '--index-info'], { input: entries.join(''), env });
    return line(git(work, ['write-tree'], { env }));
  });
}

/** Merges a file by lines and returns its id. The new version wins in conflicts. */
function mergeFile(folder: string, work: string, mine: string, old: string, given: string): string {
  const paths = [mine, old, given].map((id, i) => {
    const path = join(work, `side-${i}`);
    writeFileSync(path, git(folder, ['cat-file', 'blob', id]));
    return path;
  });
  const text = git(work, ['merge-file', '-p', '--theirs', ...paths]);
  return line(git(folder, ['hash-object', '-w', '--no-filters', '--stdin'], { input: text }));
}

/** Reads the manifest of an assignment repository. Throws `UsageError` for other folders. */
export function readManifest(folder: string): HandoutManifest {
  const invalid = (why: string) =>
    new UsageError(
      `${folder} is not an assignment repository: ${why}. --update requires a clone of a student's repository.`,
    );
  if (!existsSync(join(folder, '.git'))) throw invalid('it is not the top folder of a git repository');
  try {
    git(folder, ['rev-parse', '--git-dir']);
  } catch (error) {
    throw error instanceof GitError ? new UsageError(error.message) : error;
  }
  let text: string;
  try {
    text = git(folder, ['show', `HEAD:${MANIFEST}`]).toString('utf8');
  } catch {
    throw invalid(`its last commit has no ${MANIFEST}`);
  }
  requireKnownVersion(parseValidJson(text, z.object({ schema: z.string() }))?.schema, join(folder, MANIFEST));
  const manifest = parseValidJson(text, HandoutManifest);
  if (manifest === undefined) throw invalid(`its ${MANIFEST} is invalid`);
  return manifest;
}

function rejectUncommitted(folder: string): void {
  // A submodule has settings of its own, which can name programs.
  const options = ['--porcelain', '-z', '--untracked-files=normal', '--ignore-submodules=all'];
  const changes = git(folder, ['status', ...options]).toString('utf8');
  const [first] = changes.split('\0');
  if (first !== undefined && first !== '') {
    throw new UsageError(
      `${folder} has uncommitted changes (${first.slice(3)}). Commit or stash them first.`,
    );
  }
}

/** The last commit that changed the manifest. */
function lastVersion(folder: string): string {
  const commit = line(git(folder, ['log', '-1', '--format=%H', '--', MANIFEST]));
  if (commit === '')
    throw new UsageError(
      `The history of ${folder} is incomplete. Run \`git fetch --unshallow\` there first.`,
    );
  return commit;
}

/** The files of a commit and their ids. */
function pathsAt(folder: string, commit: string): Map<string, string> {
  const listed = git(folder, ['ls-tree', '-r', '-z', '--full-tree', commit]).toString('utf8');
  return new Map(
    listed.split('\0').flatMap((entry): [string, string][] => {
      const [meta = '', path] = entry.split('\t');
      return path === undefined ? [] : [[path, meta.split(' ')[2] ?? '']];
    }),
  );
}
