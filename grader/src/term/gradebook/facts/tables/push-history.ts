import { comparePushes } from '../../../../course/policy/submissions.ts';
import { groupBy } from '../../../lookup.ts';
import { folderName, type SubmissionRow, TRUST } from './submissions.ts';

type Row = Omit<SubmissionRow, 'source'>;

/** A workflow run that starts within this time of a push of its commit belongs to that push. */
const MAX_RUN_DELAY_MS = 3_600_000;

/** The rows of one lab and owner, oldest first, without those that another row corrects or repeats. */
export function pushHistory<T extends Row>(rows: readonly T[]): readonly T[] {
  if (rows.length < 2) return rows;
  const ordered = rows.toSorted(compareRows);
  const keyOf = ({ commit, repository }: Row): string => {
    if (commit === '') return `folder ${folderName(repository)}`;
    if (commit.length >= 40) return commit;
    return rows.find((row) => row.commit.length >= 40 && row.commit.startsWith(commit))?.commit ?? commit;
  };
  const kept = new Set([...groupBy(ordered, keyOf).values()].flatMap((same) => pushesOfCommit(same, rows)));
  return ordered.filter((row) => kept.has(row));
}

export function compareRows(a: Row, b: Row): number {
  return comparePushes({ ...a, at: a.submittedAt }, { ...b, at: b.submittedAt });
}

export function isFromPlatform({ timeSource }: Row): boolean {
  return timeSource === 'push' || timeSource === 'workflow';
}

/** A force push can go back to a commit, so a commit can be pushed several times. `same` is ordered. */
function pushesOfCommit<T extends Row>(same: readonly T[], all: readonly T[]): readonly T[] {
  if (same.length === 1) return same;
  const recorded = same
    .filter(isFromPlatform)
    .filter((row, index, rows) => !rows.slice(0, index).some((earlier) => isSamePush(earlier, row)));
  const byStaff = same.filter(({ timeSource }) => timeSource === 'staff');
  const corrected = byStaff.map(
    (own) =>
      recorded.find(({ sequence }) => sequence === own.sequence) ??
      recorded.find((row) => !isOtherPush(own, row, all)),
  );
  const trusted = [...byStaff, ...recorded.filter((row) => !corrected.includes(row))];
  const unverified = same.filter(
    (row) =>
      TRUST[row.timeSource] > TRUST.push &&
      same.every(
        (other) =>
          TRUST[other.timeSource] >= TRUST[row.timeSource] ||
          (compareRows(other, row) < 0 && isOtherPush(row, other, all)),
      ),
  );
  return [...trusted, ...unverified];
}

function isSamePush(earlier: Row, row: Row): boolean {
  if (earlier.timeSource === row.timeSource) return compareRows(earlier, row) === 0;
  return Date.parse(row.submittedAt ?? '') - Date.parse(earlier.submittedAt ?? '') <= MAX_RUN_DELAY_MS;
}

/** Whether another commit was pushed between two rows. Only rows that `collect` wrote, with a hash, have a reliable sequence. */
function isOtherPush(row: Row, other: Row, all: readonly Row[]): boolean {
  const [from, to] = [Math.min(row.sequence, other.sequence), Math.max(row.sequence, other.sequence)];
  return (
    row.codeHash !== undefined &&
    all.some(({ commit, sequence }) => commit !== row.commit && from < sequence && sequence < to)
  );
}
