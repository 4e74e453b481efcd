import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import type { CheckResult } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import type { LabEntry } from '../gradebook/term.ts';
import { type View, workPath } from './site-view.tsx';
import { violatedRequirements } from './statistics.ts';

/** The title of a check, with its id as a tooltip. */
export function CheckTitle({ check }: { readonly check: Pick<CheckResult, 'id' | 'title' | 'hidden'> }) {
  return (
    <span title={check.id}>
      {check.title}
      {check.hidden ? <span class="tag soft"> hidden</span> : null}
    </span>
  );
}

/** A sentence of the handout, with code in backticks and variables in asterisks. */
export function HandoutText({ text }: { readonly text: string }) {
  const parts = text.split(/(`[^`]+`|\*\w+\*)/).map((part) => {
    if (part.startsWith('`')) return <code>{part.slice(1, -1)}</code>;
    return part.startsWith('*') ? <i>{part.slice(1, -1)}</i> : part;
  });
  return <>{parts}</>;
}

const MAX_REQUIREMENTS = 10;

/** What many submissions got wrong, with a link to one of them. */
export function RequirementsTable({
  view,
  labs,
}: {
  readonly view: View;
  readonly labs: readonly LabEntry[];
}) {
  const rows = violatedRequirements(labs).slice(0, MAX_REQUIREMENTS);
  if (rows.length === 0) return null;
  return (
    <>
      <h2>
        What the class got wrong<small>by the first requirement that a failed check is about</small>
      </h2>
      <DataTable
        id="requirements"
        label="Requirements"
        rows={rows}
        columns={[
          { title: 'No.', fit: 'w', cell: ({ id }) => id },
          { title: 'Requirement', fit: 'wide', cell: ({ text }) => <HandoutText text={text} /> },
          { title: 'Submissions', numeric: true, cell: ({ owners }) => owners.length },
          {
            title: 'Example',
            fit: 'w',
            cell: ({ lab, owners: [owner = ''], check }) => (
              <a href={`${view.up}${workPath({ lab, owner })}#${check}`}>{plainText(owner)}</a>
            ),
          },
        ]}
      />
    </>
  );
}
