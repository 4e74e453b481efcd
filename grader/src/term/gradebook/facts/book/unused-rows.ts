/** Rows that staff typed into `submissions.csv`, and that count for no one. */
import { sameName } from '../../../names.ts';
import { fitText } from '../people/people.ts';
import { isGroupLab, unknownOwner } from '../tables/owners.ts';
import { folderName, isUpload, type SubmissionRow } from '../tables/submissions.ts';
import type { Facts } from './facts.ts';

export function unusedRows(facts: Facts, rows: readonly SubmissionRow[]): SubmissionRow[] {
  const isUsed = ({ lab, owner }: SubmissionRow): boolean => facts.isOwner(lab, owner);
  return rows.filter((row) => {
    if (isUsed(row) || isCollected(facts, row) || hasLeft(facts, row)) return false;
    // A folder under the login of a member has its own finding.
    if (row.commit === '' && facts.enrollment.byLogin.has(row.owner)) return false;
    // Staff have entered it again for its owner, or it corrects collected work that no longer counts.
    return !rows.some(
      (other) =>
        isSameWork(row, other) &&
        (isUsed(other)
          ? other.submittedAt === (row.submittedAt ?? other.submittedAt)
          : isCollected(facts, other) && sameName(other.owner, row.owner)),
    );
  });
}

export function unusedRowText(
  { course, enrollment }: Facts,
  { lab, owner, typedOwner, source }: SubmissionRow,
): string {
  const holders = enrollment.ids.holdersOf(owner);
  const wanted = isGroupLab(course, lab) ? 'group' : 'login';
  return holders.length > 0
    ? `${source} is not used: "${owner}" ${fitText(owner, holders)}; write the ${wanted} if the row should count, or delete it`
    : `${source} is not used: ${unknownOwner(course, lab, typedOwner ?? owner)}; correct its owner or lab`;
}

/** Staff may copy a collected row with its `timeSource`, so the owner must have been collected too. */
function isCollected({ searches }: Facts, row: SubmissionRow): boolean {
  if (row.commit === '') return isUpload(row) && sameName(row.repository.split('/')[2] ?? '', row.owner);
  const isNamed = row.repository.toLowerCase().split(/[/.]/).includes(row.owner.toLowerCase());
  if (!isNamed && !searches.some(({ owner }) => sameName(owner, row.owner))) return false;
  return row.timeSource === 'none' ? row.repository.startsWith('repositories/') : row.timeSource !== 'staff';
}

function isSameWork(a: SubmissionRow, b: SubmissionRow): boolean {
  return (
    a.lab === b.lab &&
    a.commit === b.commit &&
    (a.commit !== '' || folderName(a.repository) === folderName(b.repository))
  );
}

/** Whether the owner is a student who left, or a group of such students. */
function hasLeft({ enrollment, groups, formerRows, searches }: Facts, { owner }: SubmissionRow): boolean {
  if (enrollment.hasLeft(owner)) return true;
  if (groups.some((one) => sameName(one.owner, owner))) return false;
  const logins = [
    ...formerRows.flatMap(({ group = '', login }) => (sameName(group, owner) ? login : [])),
    ...searches
      .filter((one) => sameName(one.owner, owner))
      .flatMap(({ authors, members = [] }) => [...authors, ...members.map(({ login }) => login)]),
  ];
  return logins.length > 0 && logins.every((login) => !enrollment.byLogin.has(login));
}
