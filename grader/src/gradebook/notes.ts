import type { Facts } from './facts.ts';
import { byOwner, groupBy } from './lookup.ts';
import { type Owner, unknownOwner, withoutGroup } from './owners.ts';
import type { Graded } from './results.ts';
import type { SubmissionRow } from './submissions.ts';
import { isOutdated } from './work.ts';

/** Warnings about rows and results that are ignored, and about students without a group. */
export function notesOf(
  { course, roster, groups }: Facts,
  owners: readonly Owner[],
  rows: readonly SubmissionRow[],
  results: readonly Graded[],
): string[] {
  const notes = [...roster.notes];
  const rowsOf = byOwner(rows);
  const current: Pick<SubmissionRow, 'lab' | 'owner' | 'source'>[] = [];
  for (const one of results) {
    const { lab, owner, path } = one;
    if (isOutdated(one, rowsOf(lab, owner)))
      notes.push(`${path}: ignored: submissions.csv has no row with this folder and time`);
    else current.push({ lab, owner, source: path });
  }
  // Groups change and students leave, so submissions without an owner are not errors.
  const ownersNamed = byOwner(owners);
  const ignored = [...current, ...rows].filter(({ lab, owner }) => ownersNamed(lab, owner).length === 0);
  const byReason = groupBy(ignored, ({ lab, owner }) => unknownOwner(course, lab, owner));
  for (const [reason, [first, ...others]] of byReason)
    notes.push(
      `${first?.source}${others.length === 0 ? '' : ` and ${others.length} more`}: ignored: ${reason}`,
    );
  for (const { id, work } of course.labs) {
    if (work !== 'group' || groups.length === 0) continue;
    for (const { login } of withoutGroup(id, roster.students, groups))
      notes.push(`${login} has no group for ${id}`);
  }
  return notes;
}
