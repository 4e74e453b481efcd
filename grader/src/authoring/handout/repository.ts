import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Tree } from '../../course/assignment-manifest.ts';
import { git, line } from '../../git.ts';

/** The default date of commits. It is fixed, so that the same files give the same commit. */
export const DEFAULT_DATE = '2020-01-01T00:00:00Z';
export const AUTHOR = { name: 'Distributed systems labs', email: 'labs@example.invalid' };

/** Environment variables that set author and date of a commit. */
function identity(date: string): Record<string, string> {
  return {
    GIT_AUTHOR_NAME: AUTHOR.name,
    GIT_AUTHOR_EMAIL: AUTHOR.email,
    GIT_AUTHOR_DATE: date,
    GIT_COMMITTER_NAME: AUTHOR.name,
    GIT_COMMITTER_EMAIL: AUTHOR.email,
    GIT_COMMITTER_DATE: date,
    TZ: 'UTC',
  };
}

/** GitHub starts no workflow for a push that ends with this commit message, so handing out a lab costs no minutes. */
export function withoutWorkflows(message: string): string {
  return `${message}\n\n[skip ci]`;
}

/** Writes the files of `tree` to `folder`, without execute permissions. */
export function writeFiles(folder: string, tree: Tree): void {
  for (const [path, content] of tree) {
    const target = join(folder, path);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, content);
    chmodSync(target, 0o644);
  }
}

/** Creates a repository in the empty folder `folder`, with `tree` in one commit on `main`. */
export function writeRepository(folder: string, tree: Tree, message: string, date = DEFAULT_DATE): void {
  writeFiles(folder, tree);
  git(folder, ['init', '-q', '--template=', '-b', 'main']);
  const commit = storeCommit(
    folder,
    storeTree(folder, [...tree.keys()], folder),
    [],
    withoutWorkflows(message),
    date,
  );
  git(folder, ['-c', 'core.logAllRefUpdates=false', 'update-ref', 'refs/heads/main', commit]);
  // Without file times, so that the index is the same each time.
  git(folder, ['read-tree', 'HEAD']);
}

/**
 * Stores the files `paths` of the folder `from` as a tree object in the repository `folder`, and returns its
 * id. `over`: add them to the files of this commit, without `removed`. Changes neither the repository's index
 * nor its files.
 */
export function storeTree(
  folder: string,
  paths: readonly string[],
  from: string,
  over?: { readonly commit: string; readonly removed: readonly string[] },
): string {
  const index = join(gitFolder(folder), 'handout-index');
  const env = { GIT_INDEX_FILE: index };
  const sources = paths.map((path) => `${join(from, path)}\n`).join('');
  const ids = line(
    git(folder, ['hash-object', '-w', '--no-filters', '--stdin-paths'], { input: sources }),
  ).split('\n');
  try {
    git(folder, ['read-tree', over?.commit ?? '--empty'], { env });
    const entries = [
      ...(over?.removed.map((path) => removalEntry(path, over.commit)) ?? []),
      ...paths.map((path, i) => `100644 ${ids[i]}\t${path}\0`),
    ];
    git(folder, ['update-index', '-z', '--index-info'], { input: entries.join(''), env });
    return line(git(folder, ['write-tree'], { env }));
  } finally {
    rmSync(index, { force: true });
  }
}

/** The line of `update-index --index-info` that removes a file. Its id of zeros must be as long as the repository's other ids. */
export function removalEntry(path: string, anyId: string): string {
  return `0 ${'0'.repeat(anyId.length)}\t${path}\0`;
}

/** Stores a commit and returns its id. */
export function storeCommit(
  folder: string,
  tree: string,
  parents: readonly string[],
  message: string,
  date: string,
): string {
  const args = ['commit-tree', tree, ...parents.flatMap((parent) => ['-p', parent]), '-m', message];
  return line(git(folder, args, { env: identity(date) }));
}

export function gitFolder(folder: string): string {
  return line(git(folder, ['rev-parse', '--absolute-git-dir']));
}
