import type { JSX } from 'preact';
import { labName } from '../../../course/policy/lab-id.ts';
import { Table } from '../../../feedback/viewer/page/data-table.tsx';
import { plainText } from '../../../plain-text.ts';
import type { Attempt, Term } from '../../gradebook/gradebook.ts';
import { renderRoom } from './page.tsx';
import { type Examinee, examinedLabs, examineeOf } from './queue.ts';
import { formatReadiness } from './readiness.ts';

export const SERVER_GONE =
  'The connection to the server is lost. Reload, or start the server again and open its new address.';

export function pathOf(login: string, action: string): string {
  return `${encodeURIComponent(login)}.${action}`;
}

/** Its script adds the examiner's desk to the address. */
export function WindowLink({ window }: { readonly window: string }): JSX.Element {
  return (
    <a class="window" href={window} target="_blank" rel="noreferrer">
      Open the student’s window
    </a>
  );
}

export function AttemptView({
  attempt: { id, login, outcome, by, at },
}: {
  readonly attempt: Attempt;
}): JSX.Element {
  return (
    <form class="attempt" method="post" action={pathOf(login, 'undo')}>
      {plainText(`${outcome} (${by}, ${at.slice(0, 10)})`)}
      <button type="submit" name="id" value={id}>
        Undo
      </button>
    </form>
  );
}

/** Those who have yet to pass come first, and partners stay together. */
export function queuePage(term: Term, window: string): string {
  const groupOf = ({ labs }: Examinee): string => labs.at(-1)?.work.owner ?? '';
  const rows = term.students
    .map((entry) => examineeOf(term, entry))
    .sort((a, b) => Number(a.isPassed) - Number(b.isPassed) || groupOf(a).localeCompare(groupOf(b), 'en'));
  return renderRoom(
    'Oral exams',
    <main class="queue" data-role="examiner" data-window={window}>
      <p>
        <a href="../report/index.html">← Report</a> · <WindowLink window={window} />
      </p>
      <h1>Oral exams</h1>
      <div data-results="exam" />
      <p>
        {rows.filter(({ isPassed }) => isPassed).length} of {rows.length} have passed. The exam covers{' '}
        {examinedLabs(term).map(labName).join(', ')}.
      </p>
      <Table
        rows={rows}
        columns={[
          {
            title: 'Student',
            cell: ({ entry: { student } }) => (
              <a href={pathOf(student.login, 'html')}>{plainText(student.name)}</a>
            ),
          },
          { title: 'Group', cell: groupOf },
          {
            title: 'Labs',
            cell: ({ labs }) => labs.map(({ work }) => labName(work.lab)).join(', ') || 'none is graded',
          },
          { title: 'Exam', cell: (examinee) => plainText(formatReadiness(term.book, examinee)) },
          {
            title: 'Attempts',
            cell: ({ attempts }) =>
              attempts.length === 0 ? 'open' : attempts.map((one) => <AttemptView attempt={one} />),
          },
        ]}
      />
    </main>,
    SERVER_GONE,
  );
}
