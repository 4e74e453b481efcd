import { type Adjustment, notRevoked } from '../../course/policy/adjustments.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { plainText } from '../../plain-text.ts';
import { isAttempt, type StudentEntry } from '../gradebook/gradebook.ts';
import { AdjustmentWords } from './adjustment-words.tsx';
import { TakeBack, timeText } from './decisions.tsx';
import type { View } from './frame/site-view.tsx';

/** Adjustments of some students, with whether they still apply. */
export function AdjustmentsTable({
  view,
  members,
  rows,
}: {
  readonly view: View;
  readonly members: readonly StudentEntry[];
  readonly rows: readonly Adjustment[];
}) {
  const inForce = new Set(
    members.flatMap(({ grades }) => [
      ...grades.general,
      ...grades.labs.flatMap(({ adjustment }) => adjustment.rows),
    ]),
  );
  const attempts = new Set(
    members.flatMap(({ grades }) => grades.labs.flatMap(({ approval }) => approval?.attempts ?? [])),
  );
  const standing = new Set(notRevoked(view.term.book.adjustments));
  const stateOf = (row: Adjustment): string => {
    if (!inForce.has(row))
      return row.kind === 'oral-not-passed' && standing.has(row) ? 'passed later' : 'revoked';
    return isAttempt(row.kind) && !attempts.has(row) ? 'doesn’t count' : 'yes';
  };
  return (
    <DataTable
      id="adjustments-table"
      label="Adjustments"
      rows={rows}
      columns={[
        { title: 'Id', cell: ({ id, source }) => <span title={source}>{plainText(id)}</span> },
        { title: 'Student', isOmitted: members.length === 1, cell: ({ login }) => login },
        { title: 'Lab', cell: ({ lab }) => (lab === undefined ? 'all' : labNumber(lab)) },
        { title: 'Decision', cell: (row) => <AdjustmentWords book={view.term.book} row={row} /> },
        { title: 'Reason', cell: ({ reason }) => plainText(reason) },
        { title: 'By', cell: ({ by }) => plainText(by) },
        { title: 'At', cell: ({ at }) => plainText(timeText(at, view.term.book.course.timeZone)) },
        {
          title: 'In force',
          cell: (row) => (row.kind === 'revoke' ? '' : stateOf(row)),
        },
        {
          title: 'Undo',
          isOmitted: !view.isServed,
          cell: ({ id, kind }) => {
            const decision = view.term.book.decisions.withId(id);
            return kind !== 'revoke' && decision && <TakeBack view={view} decision={decision} />;
          },
        },
      ]}
    />
  );
}
