import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { GitError } from '../git.ts';
import type { TimeSource } from '../gradebook/policy/submissions.ts';
import type { SubmissionLine } from '../grading/submissions-file.ts';
import type { Lab } from '../labs/catalogue.ts';
import { wantedOf } from '../sandbox/overlay.ts';
import { type Entry, prefixesOf, select, UnreadableSubmission } from '../sandbox/selection.ts';
import type { GitHub, PushEvent, Repository } from './client.ts';
import { Clone } from './clone.ts';
import type { Access } from './organization.ts';

/** The submissions of one student or group. */
interface Collected {
  readonly lines: readonly SubmissionLine[];
  /** Messages for staff. */
  readonly notes: readonly string[];
  /** A submission may be missing or have the wrong time. */
  readonly needsReview: boolean;
}

interface Collection extends Access {
  readonly org: string;
  readonly lab: Lab;
  readonly privateFolder: string;
}

/**
 * Fetches the repository of `owner` and lists the submissions of a lab: each distinct version of the student's files that was
 * pushed to the default branch, with the time of its first push. Unchanged starter code is not a submission.
 */
export async function collectOne(
  { github, org, lab, privateFolder, token }: Collection,
  owner: string,
  repository: Repository,
): Promise<Collected> {
  const { id } = lab.manifest;
  const path = `repositories/${id}/${owner}.git`;
  const url = repository.clone_url;
  let clone: Clone;
  let head: string | undefined;
  try {
    clone = new Clone(join(privateFolder, path), url, token);
    head = clone.fetchBranch(url, repository.default_branch);
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    return {
      lines: [],
      notes: [`${owner}: can't be fetched: ${error.message.split('\n').at(-1)}`],
      needsReview: true,
    };
  }
  if (head === undefined)
    return { lines: [], notes: [`${owner}: the repository is empty`], needsReview: false };

  const { pushes, source } = await findPushes(github, org, repository, clone, head);
  const notes: string[] = [];
  let needsReview = source === 'commit-unverified';
  if (needsReview) {
    notes.push(`${owner}: GitHub has no push time, so the submission has the unverified date of its commit`);
  }
  const seen = new Set([hashStarterCode(lab)]);
  const lines: SubmissionLine[] = [];
  for (const [sequence, { commit, at, isForced }] of pushes.entries()) {
    const push = `${owner}: ${commit.slice(0, 12)}, pushed ${at},`;
    if (!clone.fetchCommit(url, commit)) {
      notes.push(`${push} no longer exists: a force push removed it`);
      needsReview = true;
      continue;
    }
    if (isForced) notes.push(`${push} replaced earlier commits (force push)`);
    const files = hashFiles(clone.entries(commit, prefixesOf(lab.manifest)), lab);
    if (files === undefined || seen.has(files)) continue;
    seen.add(files);
    lines.push({ lab: id, owner, repository: path, commit, submittedAt: at, timeSource: source, sequence });
  }
  if (lines.length === 0) notes.push(`${owner}: no submission for ${id}`);
  return { lines, notes, needsReview };
}

/** The pushes to the default branch, oldest first, from the most reliable source that includes the current head. */
async function findPushes(
  github: GitHub,
  org: string,
  repository: Repository,
  clone: Clone,
  head: string,
): Promise<{ readonly pushes: readonly PushEvent[]; readonly source: TimeSource }> {
  const hasHead = (pushes: readonly PushEvent[]) => pushes.some(({ commit }) => commit === head);
  const pushes = await github.pushes(org, repository);
  if (pushes !== undefined && hasHead(pushes)) return { pushes, source: 'push' };
  const runs = await github.workflowRuns(org, repository);
  if (runs !== undefined && hasHead(runs)) return { pushes: runs, source: 'workflow' };
  return {
    pushes: [{ commit: head, at: clone.commitDate(head), isForced: false }],
    source: 'commit-unverified',
  };
}

/** A hash of the paths and contents of the student's files. Undefined if there are none. */
function hashFiles(entries: readonly Entry[], lab: Lab): string | undefined {
  try {
    return hashEntries(select(entries, wantedOf(lab)).taken);
  } catch (error) {
    if (!(error instanceof UnreadableSubmission)) throw error;
    // This is still a submission. Its author sees the error when it is graded.
    const folder = `skeletons/${lab.manifest.folder}/`;
    const own = entries.filter(({ path }) => path.startsWith(folder));
    return own.length === 0 ? undefined : hashEntries(own);
  }
}

function hashStarterCode(lab: Lab): string | undefined {
  const { folder, starterCode } = wantedOf(lab);
  const entries = Object.entries(starterCode).map(
    ([path, [id = '']]): Entry => ({ path: `skeletons/${folder}/${path}`, mode: '100644', id, size: 0 }),
  );
  return hashFiles(entries, lab);
}

function hashEntries(entries: readonly Entry[]): string {
  const lines = entries.map(({ path, id }) => `${path}\0${id}`).sort();
  return createHash('sha256').update(lines.join('\n')).digest('hex');
}
