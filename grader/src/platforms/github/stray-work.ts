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
import type { Observation } from '../../term/gradebook/gradebook.ts';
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
  /** The branches with unsubmitted work. Undefined if `repository` itself needs no search. */
  branches?: readonly Head[],
): Promise<Observation[]> {
  const { lab, book, token } = inspection;
  const findings: Observation[] = [];
  let files: readonly string[] = [];
  if (repository !== undefined && (branches !== undefined || others.length > 0)) {
    const url = repository.clone_url;
    try {
      const clone = new Clone(join(book.folder, clonePath(lab, owner)), url, token);
      for (const commit of others.length === 0 ? [] : commits)
        if (clone.fetchCommit(url, commit)) files = files.concat(workAt(clone, commit, lab));
      for (const branch of branches ?? [])
        findings.push(await otherBranch(inspection, owner, repository, branch));
      if (branches !== undefined && commits.length === 0) findings.push(...wrongFolder(clone, url, lab));
    } catch (error) {
      findings.push(unfetchable(error, repository));
    }
  }
  const collected: Collected = {
    commits: new Set(book.rowsOf(lab.manifest.id, owner).map(({ commit }) => commit)),
    files: new Set(files),
  };
  return [...findings, ...others.flatMap((other) => secondRepository(inspection, other, collected))];
}

/** The work that the private folder already has. Its files are named as by `workAt`. */
interface Collected {
  readonly commits: ReadonlySet<string>;
  readonly files: ReadonlySet<string>;
}

async function otherBranch(
  { github, org, lab }: Inspection,
  owner: string,
  repository: Repository,
  { name, commit }: Head,
): Promise<Observation> {
  const pushes = await github.pushes(org, { ...repository, default_branch: name });
  const pushedAt = pushes?.find((push) => push.commit === commit)?.at;
  return { kind: 'other-branch', name, commit, clone: clonePath(lab, owner), pushedAt };
}

function wrongFolder(clone: Clone, url: string, lab: Lab): Observation[] {
  const entries = clone.fetchBranches(url).flatMap(({ commit }) => clone.entries(commit, []));
  const name = misplacedFile(entries, lab);
  return name === undefined
    ? []
    : [{ kind: 'wrong-folder', name, expected: `skeletons/${lab.manifest.folder}/` }];
}

/** Looks for new work in another repository. That may be a stranger's, so no copy is kept. */
function secondRepository(
  { lab, book, token }: Inspection,
  other: Repository,
  collected: Collected,
): Observation[] {
  try {
    const commit = withScratch('collect', (folder) => {
      const clone = new Clone(folder, other.clone_url, token);
      const heads = clone.fetchBranches(other.clone_url).map(({ commit }) => commit);
      const starter = Starter.of(starterHistory(lab, book.folder));
      return heads.find(
        (head) =>
          !collected.commits.has(head) &&
          workAt(clone, head, lab).some((file) => !collected.files.has(file)) &&
          !starter.covers(versionAt(clone, head, lab)),
      );
    });
    return commit === undefined ? [] : [{ kind: 'second-repository', name: other.name, commit }];
  } catch (error) {
    return [unfetchable(error, other)];
  }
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
