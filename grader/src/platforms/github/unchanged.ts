/** Finds the repositories for which collecting would give what the private folder has already. */

import { join } from 'node:path';
import { TOOL } from '../../course/tool.ts';
import { FORMAT_VERSION } from '../../files/formats/versions.ts';
import { sha256 } from '../../files/hash.ts';
import { withScratch } from '../../files/scratch.ts';
import { GitError, git, line } from '../../git.ts';
import type { Seen } from '../../term/gradebook/gradebook.ts';
import { usualDeadlineOf } from '../../term/gradebook/gradebook.ts';
import { NameMap } from '../../term/names.ts';
import { unless } from './api.ts';
import { FEEDBACK_BRANCHES } from './feedback-branch.ts';
import { gitAccess } from './git-access.ts';
import { fetchedHeads, type Head, remoteHeads } from './heads.ts';
import type { Located } from './locate.ts';
import { clonePath, type Inspection, type Snapshot } from './pushes.ts';

/** How far our clock may be ahead of GitHub's. */
const MAX_SKEW_MS = 10 * 60_000;

/** For `seen.jsonl`: hashes of the private folder's copy, of the pushes, and of the heads. */
export function stampOf(inspection: Inspection, located: Located, { heads, pushes }: Snapshot): string {
  return [hashCopy(inspection, located, heads), hash(pushes), hash(heads)].join(' ');
}

/** Returns their new stamps. GitHub doesn't promise when it updates `pushed_at`, so the heads are always compared. */
export async function findUnchanged(
  inspection: Inspection,
  all: readonly Located[],
  seen: readonly Seen[],
): Promise<Map<Located, string>> {
  const { github, org, token, book, lab } = inspection;
  const lines = new NameMap(seen.map((one) => [one.owner ?? '', one]));
  const candidates = all.flatMap((located) => {
    const { owner, repository } = located;
    const { at = '', hash: stamp = '' } = lines.get(owner) ?? {};
    const [copy, pushes, heads] = stamp.split(' ');
    const fetched = fetchedHeads(join(book.folder, clonePath(lab, owner)));
    return repository && fetched && copy === hashCopy(inspection, located, fetched)
      ? { located, repository, fetched, at, copy, pushes, heads }
      : [];
  });
  const remote = remoteHeads(
    candidates.map(({ repository }) => repository.clone_url),
    token,
  );
  const unchanged = new Map<Located, string>();
  for (const { located, repository, fetched, at, copy, pushes, heads } of candidates) {
    const { clone_url: url, default_branch: branch, pushed_at: pushedAt } = repository;
    const now = remote.get(url);
    if (now === undefined) continue;
    if (hash(now) !== heads) {
      const moved = [...without(now, fetched), ...without(fetched, now)].map(({ name }) => name);
      if (moved.some((name) => name === branch || !FEEDBACK_BRANCHES.includes(name))) continue;
      if (![...new Set(moved)].every((name) => hasOnlyPages(url, name, token))) continue;
    }
    // A force push can go back to the same head.
    const isIdle = Date.parse(pushedAt ?? '') < Date.parse(at) - MAX_SKEW_MS;
    if (isIdle || (await unless('any', github.pushes(org, repository).then(hash))) === pushes)
      unchanged.set(located, [copy, pushes, hash(now)].join(' '));
  }
  return unchanged;
}

function without(heads: readonly Head[], others: readonly Head[]): Head[] {
  return heads.filter(
    ({ name, commit }) => !others.some((one) => one.name === name && one.commit === commit),
  );
}

/** Students can push work to the branch of our feedback too. */
function hasOnlyPages(url: string, branch: string, token: string): boolean {
  try {
    return withScratch('pages', (folder) => {
      git(folder, ['clone', '-q', '--bare', '--template=', '--depth=1', '--branch', branch, url, '.'], {
        env: gitAccess(url, token),
      });
      return line(git(folder, ['--git-dir=.', 'ls-tree', '-r', '--name-only', 'HEAD']))
        .split('\n')
        .every((path) => /\.(md|svg)$/.test(path));
    });
  } catch (error) {
    if (error instanceof GitError) return false;
    throw error;
  }
}

/** Everything on our side that collecting reads or writes. */
function hashCopy(
  { book, lab }: Inspection,
  { owner, members, repository }: Located,
  heads: readonly Head[],
): string {
  const { id, folder, files, given } = lab.manifest;
  const { local, graceMinutes } = usualDeadlineOf(book, id, owner);
  return hash([
    [TOOL.version, FORMAT_VERSION, folder, files, given],
    [local, graceMinutes],
    [repository?.id, repository?.name, repository?.default_branch, members.toSorted(), heads],
    book.searchesOf(id, owner),
    book.rowsOf(id, owner).map(({ source: _, ...row }) => row),
  ]);
}

function hash(value: unknown): string {
  return sha256(JSON.stringify([value])).slice(0, 16);
}
