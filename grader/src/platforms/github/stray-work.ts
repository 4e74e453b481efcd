import { join, posix } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { withScratch } from '../../files/scratch.ts';
import { GitError } from '../../git.ts';
import { wantedOf } from '../../submissions/overlay.ts';
import {
  type Entry,
  foldersOf,
  isOfOtherLab,
  prefixesOf,
  TOOL_FOLDER,
  workIn,
} from '../../submissions/selection.ts';
import { starterHistory } from '../../submissions/starter-history.ts';
import type { Observation } from '../../term/gradebook/tables/collected.ts';
import { printNeed } from '../../term/status/staff/need.ts';
import type { Repository } from './client.ts';
import { Clone } from './clone.ts';
import type { Head } from './heads.ts';
import { clonePath, type Inspection } from './pushes.ts';
import { Starter } from './starter.ts';
import { versionAt } from './versions.ts';

/** Looks for work that was not collected: on other branches, in other folders, and in `others`. `commits` are the submissions. */
export async function findStrayWork(
  inspection: Inspection,
  owner: string,
  repository: Repository | undefined,
  others: readonly Repository[],
  commits: readonly string[] = [],
  /** Undefined if `repository` itself needs no search. */
  branches?: readonly Head[],
): Promise<Observation[]> {
  const { github, org, lab, book, token } = inspection;
  const findings: Observation[] = [];
  const collected = new Set<string>();
  const isNew = (file: string): boolean => !collected.has(file);
  if (repository !== undefined && (branches !== undefined || others.length > 0)) {
    const url = repository.clone_url;
    const path = clonePath(lab, owner);
    try {
      const clone = new Clone(join(book.folder, path), url, token);
      for (const commit of others.length === 0 ? [] : commits) {
        if (clone.fetchCommit(url, commit))
          for (const file of workAt(clone, commit, lab)) collected.add(file);
      }
      for (const { name, commit } of branches ?? []) {
        const pushes = await github.pushes(org, { ...repository, default_branch: name });
        findings.push({
          kind: 'other-branch',
          name,
          commit,
          clone: path,
          pushedAt: pushes?.find((push) => push.commit === commit)?.at,
        });
      }
      if (branches !== undefined && commits.length === 0) {
        const file = misplacedFile(
          clone.fetchBranches(url).flatMap(({ commit }) => clone.entries(commit, [])),
          lab,
        );
        if (file !== undefined)
          findings.push({ kind: 'wrong-folder', name: file, expected: `skeletons/${lab.manifest.folder}/` });
      }
    } catch (error) {
      findings.push(unfetchable(error, repository));
    }
  }
  const rows = new Set(book.rowsOf(lab.manifest.id, owner).map(({ commit }) => commit));
  for (const other of others) {
    // It may be a stranger's, so no copy is kept.
    try {
      const url = other.clone_url;
      const commit = withScratch('collect', (folder) => {
        const clone = new Clone(folder, url, token);
        const heads = clone.fetchBranches(url).map(({ commit }) => commit);
        const starter = Starter.of(starterHistory(lab, book.folder));
        return heads.find(
          (head) =>
            !rows.has(head) &&
            workAt(clone, head, lab).some(isNew) &&
            !starter.covers(versionAt(clone, head, lab)),
        );
      });
      if (commit !== undefined) findings.push({ kind: 'second-repository', name: other.name, commit });
    } catch (error) {
      findings.push(unfetchable(error, other));
    }
  }
  return findings;
}

function unfetchable(error: unknown, { name }: Repository): Observation {
  if (!(error instanceof GitError)) throw error;
  printNeed(`read ${name}`, `${name}: can't be fetched: ${error.message}`);
  return { kind: 'unfetchable', name };
}

/** The paths and ids of the student's files that differ from the starter code. */
function workAt(clone: Clone, commit: string, lab: Lab): readonly string[] {
  const entries = clone.entries(commit, []);
  return foldersOf(entries, wantedOf(lab)).flatMap((prefix) => workIn(entries, wantedOf(lab), prefix));
}

/** An archive, or a changed copy of one of the lab's files in a place that is not graded. */
function misplacedFile(entries: readonly Entry[], lab: Lab): string | undefined {
  const { starterCode } = wantedOf(lab);
  const names = new Set(
    Object.keys(starterCode)
      .map((path) => posix.basename(path))
      .filter((name) => name.endsWith('.ts')),
  );
  const unchanged = new Set(Object.values(starterCode).flat());
  return entries.find(({ path, id: blob }) => {
    if (isOfOtherLab(path, lab.manifest) || TOOL_FOLDER.test(path)) return false;
    if (/\.(zip|tar|tgz|tar\.gz|rar|7z)$/i.test(path)) return true;
    return (
      names.has(posix.basename(path).toLowerCase()) &&
      !unchanged.has(blob) &&
      !prefixesOf(lab.manifest).some((prefix) => path.startsWith(prefix))
    );
  })?.path;
}
