import type { JSX } from 'preact';
import { type Adjustment, isFinalAbsence } from '../../course/policy/adjustments.ts';
import { plainTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { hasCommit } from '../../course/policy/limit.ts';
import { parseResit } from '../../course/policy/resits.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { Ratings } from '../grade-report/ratings.tsx';
import {
  adjustmentsOf,
  adjustmentText,
  type Book,
  isAttempt,
  parseMarks,
  versionName,
} from '../gradebook/gradebook.ts';

interface Props {
  readonly book: Book;
  readonly row: Adjustment;
}

/** What an adjustment decides, and below it the parts of its value that this leaves out. */
export function AdjustmentWords({ book, row }: Props): JSX.Element {
  const marks = row.kind === 'marks' ? parseMarks(row.value) : undefined;
  return (
    <>
      {adjustmentText(row).replace(/^./, (first) => first.toUpperCase())}
      {marks && <Ratings marks={marks} />}
      {detailsOf(book, row).map((line) => (
        <div class="soft">{plainText(line)}</div>
      ))}
    </>
  );
}

function detailsOf(book: Book, row: Adjustment): string[] {
  const { kind, value, login } = row;
  if (isFinalAbsence(row)) return ['no further exam'];
  if (kind === 'resit') return resitDetails(value);
  if (kind === 'revoke') {
    return adjustmentsOf(book, login)
      .filter(({ id }) => id === value)
      .map((target) => `${adjustmentText(target)} (id ${target.id})`);
  }
  const hasCommits = kind.startsWith('oral-') || kind === 'lift-limit' || isAttempt(kind);
  return hasCommits ? [...new Set(value.match(/\S+/g))].flatMap((id) => versionsOf(book, row, id)) : [];
}

function resitDetails(value: string): string[] {
  const { from, until, cap } = parseResit(value) ?? {};
  return [
    from === undefined ? [] : `from ${plainTime(from)}`,
    until === undefined ? [] : `until ${plainTime(until)}`,
    cap === undefined ? [] : `for at most ${formatCount(cap, 'point')}`,
  ].flat();
}

/** The submissions that a commit id names. Staff can type any id, so there may be none. */
function versionsOf(book: Book, { login, lab }: Adjustment, id: string): string[] {
  const found = book
    .workOf(login)
    .filter((work) => lab === undefined || work.lab === lab)
    .flatMap((work) => {
      const submission = work.submissions.findLast((one) => hasCommit(one, id));
      return submission === undefined ? [] : `${labName(work.lab)}: ${versionName(book, work, submission)}`;
    });
  return found.length > 0 ? found : [`commit ${id.slice(0, 12)}, which is not a graded submission`];
}
