import { join } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { daysLate } from '../../course/policy/lateness.ts';
import type { TimeSource } from '../../course/policy/submissions.ts';
import { GitError } from '../../git.ts';
import { wantedOf } from '../../submissions/overlay.ts';
import { starterHistory } from '../../submissions/starter-history.ts';
import {
  type Book,
  compareRows,
  isFromPlatform,
  type OtherFileTime,
  type Owner,
  pushHistory,
  usualDeadlineOf,
} from '../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import { printNeed } from '../../term/status/staff/need.ts';
import { outsiderLogin, studentLogin } from './accounts.ts';
import { unmergedBranches } from './branches.ts';
import type { PushEvent, Repository, User } from './client.ts';
import { Clone } from './clone.ts';
import { FEEDBACK_BRANCHES } from './feedback-branch.ts';
import { withFileTimes } from './file-times.ts';
import { fetchedHeads, type Head } from './heads.ts';
import type { Access } from './organization.ts';
import { isTemplate, Starter } from './starter.ts';
import { isReleasedSince, keepStoredTimes } from './stored-times.ts';
import { type Version, type VersionFile, versionAt } from './versions.ts';

/** A repository as it was collected. */
export interface Snapshot {
  readonly heads: readonly Head[];
  readonly pushes: readonly PushEvent[] | undefined;
}

/** The submissions of one student or group. */
interface Collected {
  /** Including those that were collected before. */
  readonly lines: readonly SubmissionLine[];
  /** Messages for staff. */
  readonly notes: readonly string[];
  /** A submission may be missing or have the wrong time. */
  readonly needsReview: boolean;
  readonly branches: readonly Head[];
  /** Undefined if the repository changed while it was collected. */
  readonly snapshot?: Snapshot | undefined;
  readonly otherTimes?: readonly OtherFileTime[];
  readonly fetchError?: string;
  /** Pushes whose commit was removed before it could be collected. */
  readonly lost: readonly Pick<PushEvent, 'commit' | 'at'>[];
}

const NOTHING: Collected = { lines: [], notes: [], needsReview: false, branches: [], lost: [] };

export interface Inspection extends Access {
  readonly org: string;
  readonly lab: Lab;
  readonly book: Book;
}

interface Pushed extends SubmissionLine {
  readonly submittedAt: string;
  /** It has a row in `submissions.csv`. */
  readonly isKnown: boolean;
  readonly isForced?: boolean;
  readonly actor?: User | undefined;
}

type Place = Pick<SubmissionLine, 'lab' | 'owner' | 'repository'>;

/** Relative to the private folder. */
export function clonePath({ manifest }: Lab, owner: string): string {
  return `repositories/${manifest.id}/${owner}.git`;
}

/**
 * Fetches the repository of `owner` and lists the submissions of a lab: each push to the default branch that changed the student's
 * files, even back to an earlier version of their work. `file-times.ts` says how late they are.
 */
export async function collectOne(
  inspection: Inspection,
  { owner, members }: Omit<Owner, 'lab'>,
  repository: Repository,
): Promise<Collected> {
  const { github, org, lab, book, token } = inspection;
  const { id } = lab.manifest;
  const place: Place = { lab: id, owner, repository: clonePath(lab, owner) };
  const url = repository.clone_url;
  try {
    const clone = new Clone(join(book.folder, place.repository), url, token);
    const head = clone.fetchBranch(url, repository.default_branch);
    const all = await github.pushes(org, repository, 'all');
    const events = all?.filter(({ otherBranch }) => otherBranch === undefined);
    const versions = new Map<string, Version | undefined>();
    const read = (commit: string): Version | undefined => {
      if (!versions.has(commit))
        versions.set(commit, clone.fetchCommit(url, commit) ? versionAt(clone, commit, lab) : undefined);
      return versions.get(commit);
    };
    let starter = Starter.of(starterHistory(lab, book.folder));
    const [first] = events ?? [];
    if (first && repository.created_at && !isByStudent(book, first)) {
      const version = read(first.commit);
      if (version && isTemplate(repository, first, clone, version)) starter = starter.with(version);
    }
    const pushes = head ? await findPushes(inspection, place, repository, clone, head, events) : [];
    const own = pushes.filter((push) => !isOfOtherBranch(push, all));
    const found = head
      ? submissionsAmong(own, inspection, owner, starter, read)
      : { ...NOTHING, notes: [`${owner}: the repository is empty`] };
    const withWork = (all ?? []).filter(
      (one) => !FEEDBACK_BRANCHES.includes(one.otherBranch ?? '') || isByStudent(book, one),
    );
    const byStaff = book
      .rowsOf(id, owner)
      .filter(({ timeSource, commit }) => timeSource === 'staff' && /^[0-9a-f]{7,64}$/.test(commit));
    const timed = withFileTimes(
      [...pushes.filter((push) => !own.includes(push)), ...found.lines],
      (line) => needsFileTime(line, inspection, { owner, members }),
      {
        clone,
        starter,
        events: withWork,
        byStaff,
        read,
        outsiderLogin: (user) => outsiderLogin(book, { lab: id, owner, members }, user),
      },
    );
    const { lines, otherTimes } = keepStoredTimes(book, { lab: id, owner, members }, timed);
    const branches = unmergedBranches(
      clone,
      url,
      head,
      lab,
      starter,
      lines.flatMap(({ commit }) => read(commit) ?? []),
    );
    const heads = fetchedHeads(join(book.folder, place.repository));
    const isSteady = heads && heads.find(({ name }) => name === repository.default_branch)?.commit === head;
    return {
      ...found,
      lines,
      otherTimes,
      branches,
      snapshot: isSteady ? { heads, pushes: events } : undefined,
    };
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    printNeed(`read ${repository.name}`, `${owner}: can't be fetched: ${error.message}`);
    return { ...NOTHING, needsReview: true, fetchError: error.message };
  }
}

/** The pushes to the default branch, oldest first, including those that GitHub no longer lists. The last one is its head. */
async function findPushes(
  { github, org, book }: Inspection,
  place: Place,
  repository: Repository,
  clone: Clone,
  fetched: string,
  events: readonly PushEvent[] | undefined,
): Promise<readonly Pushed[]> {
  const known = book
    .rowsOf(place.lab, place.owner)
    .toSorted(compareRows)
    .flatMap(({ submittedAt, ...row }): Pushed[] =>
      submittedAt !== undefined && /^[0-9a-f]{40,64}$/.test(row.commit)
        ? [{ ...row, submittedAt, isKnown: true }]
        : [],
    );
  let pushes = merge(known.filter(isFromPlatform), events, 'push', place);
  if (pushes.at(-1)?.commit === fetched) return pushes;
  pushes = merge(pushes, await github.workflowRuns(org, repository), 'workflow', place);
  if (pushes.at(-1)?.commit === fetched) return pushes;
  // The student may have pushed since the fetch.
  const head = clone.fetchBranch(repository.clone_url, repository.default_branch) ?? fetched;
  if (pushes.at(-1)?.commit === head) return pushes;

  const unverified = known.filter(({ timeSource }) => timeSource === 'commit-unverified');
  const last = [...pushes, ...unverified].sort(compareRows).at(-1);
  if (last?.commit === head) return [...pushes, last];
  // The head was pushed after all others, whatever its date says.
  const date = clone.commitDate(head);
  const submittedAt =
    last !== undefined && Date.parse(last.submittedAt) > Date.parse(date) ? last.submittedAt : date;
  const sequence = [...pushes, ...known].reduce((next, one) => Math.max(next, one.sequence + 1), 0);
  return [
    ...pushes,
    { ...place, commit: head, submittedAt, timeSource: 'commit-unverified', sequence, isKnown: false },
  ];
}

/** Adds the events that are not among `earlier`, and numbers them. */
function merge(
  earlier: readonly Pushed[],
  events: readonly PushEvent[] | undefined,
  timeSource: TimeSource,
  place: Place,
): readonly Pushed[] {
  const unlisted = [...earlier];
  const listed = (events ?? []).map(({ commit, at, isForced, actor }): Pushed => {
    const index = unlisted.findIndex((one) => one.commit === commit && one.submittedAt === at);
    const [same] = index < 0 ? [] : unlisted.splice(index, 1);
    return {
      ...place,
      commit,
      submittedAt: at,
      timeSource,
      sequence: 0,
      isKnown: false,
      isForced,
      actor,
      ...same,
    };
  });
  let sequence = -1;
  return pushHistory(
    [...unlisted, ...listed]
      .sort((a, b) => Date.parse(a.submittedAt) - Date.parse(b.submittedAt))
      .map((push) => {
        sequence = push.isKnown ? push.sequence : sequence + 1;
        return { ...push, sequence };
      }),
  );
}

/** A stored submission may be a push to another branch. It stays, but isn't part of the default branch's history. */
function isOfOtherBranch({ commit, submittedAt }: Pushed, all: readonly PushEvent[] = []): boolean {
  const same = all.filter((one) => one.commit === commit && one.at === submittedAt);
  return same.length > 0 && same.every(({ otherBranch }) => otherBranch !== undefined);
}

/**
 * Only a late push needs the time of its files. A row that was stored without one may be part of a grade, so it stays as it is,
 * unless staff still have an open question about its merge.
 */
function needsFileTime(
  line: SubmissionLine,
  inspection: Inspection,
  { owner, members }: Omit<Owner, 'lab'>,
): boolean {
  const { book } = inspection;
  const { lab, commit, submittedAt } = line;
  if (!isFromPlatform(line) || submittedAt === undefined || !isLate(submittedAt, inspection, owner))
    return false;
  const stored = book
    .rowsOf(lab, owner)
    .find((row) => row.commit === commit && row.submittedAt === submittedAt);
  if (stored === undefined || stored.writtenAt !== undefined) return true;
  const observed = book.searchesOf(lab, owner).flatMap(({ findings }) => findings);
  return (
    observed.some((one) => one.kind === 'merged-branch' && one.commit === commit) &&
    !book.confirmations.some(({ anomaly }) => anomaly === `merged-branch ${commit}`) &&
    !isReleasedSince(book, { lab, owner, members }, submittedAt)
  );
}

/** `read` returns undefined for a commit that no longer exists. */
function submissionsAmong(
  pushes: readonly Pushed[],
  inspection: Inspection,
  owner: string,
  starter: Starter,
  read: (commit: string) => Version | undefined,
): Omit<Collected, 'branches'> {
  const { id } = inspection.lab.manifest;
  const notes: string[] = [];
  const lost: Pick<PushEvent, 'commit' | 'at'>[] = [];
  const changes: { readonly push: Pushed; readonly version: Version | undefined }[] = [];
  const versions: Version[] = [];
  for (const push of pushes) {
    const { commit, submittedAt: at } = push;
    const name = `${owner}: ${commit.slice(0, 12)}, pushed ${at},`;
    const version = read(commit);
    const previous = changes.at(-1);
    if (push.isForced) notes.push(`${name} replaced earlier commits (force push)`);
    if (push.isKnown) changes.push({ push, version });
    else if (version === undefined) {
      notes.push(`${name} no longer exists: a force push removed it`);
      lost.push({ commit, at });
    } else if ([previous?.version, versions.at(-1)].every((other) => other?.files !== version.files)) {
      // Late work must change more than our files or their comments, because it costs days.
      const isOurs =
        starter.covers(version) ||
        (isLate(at, inspection, owner) &&
          (starter.coversCode(version) ||
            (!isByStudent(inspection.book, push) && isUpdate(version, versions, starter, inspection.lab))));
      if (!isOurs) changes.push({ push, version });
    }
    if (version !== undefined) versions.push(version);
  }
  // Hashes depend on the version of the parser, so a new push renews all of them.
  const isHashed = changes.every(({ push }) => push.codeHash !== undefined);
  const found = changes.map(({ push, version }) =>
    isHashed ? push : { ...push, codeHash: version?.codeHash() ?? push.codeHash },
  );
  const byStaff = inspection.book.rowsOf(id, owner).filter(({ timeSource }) => timeSource === 'staff');
  const uncorrected = new Set(pushHistory<SubmissionLine>([...byStaff, ...found]));
  const lines = found.filter((line) => uncorrected.has(line));
  const isUnverified = lines.some(({ timeSource }) => timeSource === 'commit-unverified');
  if (isUnverified)
    notes.push(`${owner}: GitHub has no push time, so the submission has the unverified date of its commit`);
  if (found.length === 0) notes.push(`${owner}: no submission for ${id}`);
  // A row that staff corrected stands for its push.
  const corrections = byStaff.filter(({ commit }) => found.some((line) => line.commit === commit));
  return { lines: [...lines, ...corrections], notes, lost, needsReview: isUnverified || lost.length > 0 };
}

function isLate(at: string, { lab, book }: Inspection, owner: string): boolean {
  return daysLate(usualDeadlineOf(book, lab.manifest.id, owner), at) > 0;
}

function isByStudent(book: Book, { actor }: Pick<PushEvent, 'actor'>): boolean {
  return actor !== undefined && studentLogin(book, actor).length > 0;
}

/** Whether a version only brings starter code that is new to the repository, or drops files that the lab no longer has. */
function isUpdate({ taken }: Version, earlier: readonly Version[], starter: Starter, lab: Lab): boolean {
  const before = earlier.at(-1)?.taken;
  if (taken === undefined || before === undefined) return false;
  const isIn = (files: Version['taken'], { key }: VersionFile): boolean =>
    files?.some((one) => one.key === key) === true;
  const isNew = (file: VersionFile): boolean => !earlier.some((one) => isIn(one.taken, file));
  const isMissing = ({ path }: VersionFile): boolean =>
    path in wantedOf(lab).starterCode && !taken.some((one) => one.path === path);
  return (
    taken.every((file) => isIn(before, file) || (starter.has(file) && isNew(file))) &&
    before.every((file) => isIn(taken, file) || (starter.has(file) && !isMissing(file)))
  );
}
