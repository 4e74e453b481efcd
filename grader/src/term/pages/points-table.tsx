import type { ComponentChildren, JSX } from 'preact';
import { FULL_POINTS } from '../../course/policy/pass-mark.ts';
import { Table } from '../../feedback/viewer/page/data-table.tsx';
import { plainText } from '../../plain-text.ts';
import { formatPoints } from '../grade-report/score.tsx';
import type { ShownScore } from '../gradebook/gradebook.ts';

interface PointsRow {
  readonly name: ComponentChildren;
  readonly lines: readonly string[];
  readonly score: ShownScore;
}

interface PointsTableProps {
  /** The title of the column with the names. */
  readonly title: string;
  readonly rows: readonly PointsRow[];
}

/** The way from full points to each score. Rows without lines are left out. */
export function PointsTable({ title, rows: all }: PointsTableProps): JSX.Element | null {
  const rows = all.filter(({ lines }) => lines.length > 0);
  if (rows.length === 0) return null;
  return (
    <>
      <h2>
        Points lost and added<small>starting from {FULL_POINTS}</small>
      </h2>
      <Table
        rows={rows}
        columns={[
          { title, fit: 'w', cell: ({ name }) => name },
          {
            title: 'Points and cause',
            cell: ({ lines }) =>
              lines.map((line) => <div style="overflow-wrap:anywhere">{plainText(line)}</div>),
          },
          { title: 'Score', numeric: true, cell: ({ score }) => formatPoints(score.current) },
        ]}
      />
    </>
  );
}
