/** What a grade would become. Computed in memory from one student's record, so a page can show many. */

import type { AdjustmentKind } from '../../../../course/policy/adjustments.ts';
import type { StudentRecord } from '../../../../course/policy/grades/grades.ts';
import { distinctSubmissions } from '../../../../course/policy/submissions.ts';
import {
  submissionsIn,
  withAdjustment,
  withChoice,
  withoutExtension,
  withWork,
} from '../../../../course/policy/what-if/edits.ts';
import { parseArrival } from '../../../../files/times.ts';
import type { Book } from '../../facts/book/book.ts';
import { keptGroupIn } from '../../facts/book/kept-groups.ts';
import { rowsOfferedFor } from '../../facts/book/searches.ts';
import { describeScores } from '../../grades/what-if.ts';
import type { Step } from './action.ts';
import { missingFields, type Offer } from './offers.ts';

/** Such as `64 points, 1 late day`. Undefined if that depends on what staff enter, or on grading. */
export function previewOf(book: Book, offer: Offer, lab: string): string | undefined {
  if (missingFields(offer).some((field) => field !== 'reason')) return undefined;
  const records = offer.logins.flatMap((login) => recordAfter(book, book.recordOf(login), offer) ?? []);
  return records.length === 0 ? undefined : describeScores(book, records, lab, offer.type === 'extension');
}

function recordAfter(
  book: Book,
  record: StudentRecord,
  { type, lab, values }: Step,
): StudentRecord | undefined {
  const { commit = '', id = '', until = '', remove } = values;
  const submissions = submissionsIn(record, lab);
  const withRow = (kind: AdjustmentKind, value: string): StudentRecord =>
    withAdjustment(record, { lab: lab || undefined, kind, value, at: book.now });
  const [named, other] = submissions.filter(({ commits }) => commits.some((one) => one.startsWith(commit)));
  const isGraded = named !== undefined && other === undefined;
  switch (type) {
    case 'confirm':
      return keptGroupIn(values.finding) === undefined ? record : undefined;
    case 'points':
      return withRow('points', values.points ?? '');
    case 'choose':
      return !remove && isGraded && named.at !== undefined ? withChoice(record, lab, named) : undefined;
    case 'time': {
      const at = parseArrival(values.at ?? '', book.course.timeZone).value;
      const isOfFiles = book
        .workOf(record.login)
        .filter((one) => one.lab === lab)
        .some((one) => at && rowsOfferedFor(book, one, at).some((row) => row.commit.startsWith(commit)));
      const times = isOfFiles
        ? { writtenAt: at }
        : ({ at, writtenAt: undefined, timeSource: 'staff' } as const);
      const pushes = submissions
        .flatMap((one) => one.pushes)
        .map((push) => (push.commit.startsWith(commit) ? { ...push, ...times } : push));
      return isGraded
        ? withWork(record, lab, distinctSubmissions(pushes), record.work.get(lab)?.choice)
        : undefined;
    }
    case 'revoke':
      return book.decisions.withId(id)?.adjustment && withRow('revoke', id);
    case 'lift':
      return withRow('lift-limit', commit);
    case 'extension':
      return remove && until ? withoutExtension(record, lab, until) : undefined;
    default:
      return undefined;
  }
}
