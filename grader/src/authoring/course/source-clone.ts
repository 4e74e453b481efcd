/** Reads the git history of the clone that a course gets its labs from. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { git, ifInGit, line } from '../../git.ts';
import { blobIds } from '../../submissions/overlay.ts';
import { sourceOfLabs } from './course-files.ts';

/** The paths that some commits have changed, and their texts before and after. */
export interface History {
  readonly paths: ReadonlySet<string>;
  hasText(content: Buffer): boolean;
}

/** Undefined if the labs come from a package or a download. */
export function cloneOf(staff: string | undefined): string | undefined {
  const folder = sourceOfLabs(staff);
  // An installed tool lies in the repository of a course.
  const isClone = ['.git', 'grader'].every((name) => existsSync(join(folder, name)));
  return isClone && commitIn(folder, 'HEAD') !== undefined ? folder : undefined;
}

/** The commit that the labs come from, if any. */
export function currentCommit(staff: string | undefined): string | undefined {
  const clone = cloneOf(staff);
  return clone && commitIn(clone, 'HEAD');
}

/** The whole id of a commit, if the clone has it. */
export function commitIn(clone: string, name: string): string | undefined {
  const id = ifInGit(clone, 'rev-parse', '--verify', '--quiet', `${name}^{commit}`);
  return id && line(id);
}

/** The newest commit that `commit` and the clone's current one both build on. */
export function commonCommit(clone: string, commit: string): string | undefined {
  const id = ifInGit(clone, 'merge-base', commit, 'HEAD');
  return id && line(id);
}

/** All commits up to the current one, or those after `since`. Undefined if the clone has only a part of its history. */
export function historyOf(clone: string, since?: string): History | undefined {
  if (line(git(clone, ['rev-parse', '--is-shallow-repository'])) === 'true') return undefined;
  const range = since === undefined ? 'HEAD' : `${since}..HEAD`;
  const options = ['--format=', '--raw', '--root', '-m', '--no-abbrev', '--no-renames', '-z'];
  const log = git(clone, ['log', ...options, range, '--']);
  const changes = [...log.toString().matchAll(/:\d+ \d+ (\w+) (\w+) [A-Z]\0([^\0]+)\0/g)];
  const ids = new Set(changes.flatMap(([, before, after]) => [before, after]));
  return {
    paths: new Set(changes.map(([, , , path = '']) => path)),
    hasText: (content) => blobIds(content).some((id) => ids.has(id)),
  };
}
