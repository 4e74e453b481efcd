import { join } from 'node:path';
import { AUTHOR, storeCommit, storeTree, writeFiles } from '../../authoring/handout/repository.ts';
import { withScratch } from '../../files/scratch.ts';
import { toUtc } from '../../files/times.ts';
import { GitError, git, line } from '../../git.ts';
import type { Repository } from './client.ts';
import type { Published } from './feedback-pages.ts';
import { gitAccess } from './git-access.ts';

/** The branches for results, the preferred one first. Classroom uses `feedback` as the base of a pull request. */
export const FEEDBACK_BRANCHES: readonly string[] = ['feedback', 'lab-feedback'];

const PAGE = /^(lab\d+|scores|rules)\.md$/;

export interface Pushed {
  readonly branch: string;
  readonly isChanged: boolean;
}

/** Adds or replaces pages on the branch with a repository's results, and keeps all other files. */
export function pushPages(
  { clone_url: url, default_branch: defaultBranch }: Repository,
  token: string,
  pagesFor: (published: Published) => ReadonlyMap<string, string>,
): Pushed {
  const env = gitAccess(url, token);
  return withScratch('feedback', (folder) => {
    git(folder, ['init', '-q', '--template=', '-b', 'main', 'git']);
    const repository = join(folder, 'git');
    const run: Git = (...args) => line(git(repository, args, { env }));
    const { branch, head } = findBranch(run, url, defaultBranch);
    const present = head === undefined ? [] : namesIn(run, head);
    const pages = pagesFor((path) => (present.includes(path) ? run('show', `${head}:${path}`) : undefined));
    if (pages.size === 0) return { branch, isChanged: false };
    writeFiles(join(folder, 'pages'), new Map([...pages].map(([path, text]) => [path, Buffer.from(text)])));
    const over = head === undefined ? undefined : { commit: head, removed: [] };
    const tree = storeTree(repository, [...pages.keys()], join(folder, 'pages'), over);
    if (head !== undefined && run('rev-parse', `${head}^{tree}`) === tree)
      return { branch, isChanged: false };
    const date = toUtc(Date.now());
    const commit = storeCommit(repository, tree, head === undefined ? [] : [head], 'Publish feedback', date);
    run('push', '-q', url, `${commit}:refs/heads/${branch}`);
    return { branch, isChanged: true };
  });
}

type Git = (...args: string[]) => string;

/** The branch that already has results, or else a free name. */
function findBranch(run: Git, url: string, defaultBranch: string): { branch: string; head?: string } {
  const existing = run('ls-remote', '--heads', url)
    .split('\n')
    .flatMap((row) => row.split('\trefs/heads/')[1] ?? []);
  const names = FEEDBACK_BRANCHES.filter((name) => name !== defaultBranch);
  for (const branch of names.filter((name) => existing.includes(name)).reverse()) {
    const head = `refs/heads/${branch}`;
    run('fetch', '-q', '--no-tags', url, `${head}:${head}`);
    if (hasResults(run, head)) return { branch, head };
  }
  const branch = names.find(
    (name) => !existing.some((other) => `${other}/`.toLowerCase().startsWith(`${name}/`)),
  );
  if (branch === undefined)
    throw new GitError(
      `the branches ${FEEDBACK_BRANCHES.join(' and ')} have other contents; rename one of them`,
    );
  return { branch };
}

/** The author alone says too little, because the commits of the assignment have the same one. */
function hasResults(run: Git, head: string): boolean {
  const ours = run('rev-list', '-1', '--first-parent', '--fixed-strings', `--author=<${AUTHOR.email}>`, head);
  return ours !== '' && [ours, head].every((commit) => namesIn(run, commit).some((name) => PAGE.test(name)));
}

function namesIn(run: Git, commit: string): string[] {
  return run('ls-tree', '--name-only', commit).split('\n');
}
