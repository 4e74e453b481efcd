/** `collect` found another time for the files of a stored push, and left the decision to staff. */

import { localTime } from '../../../course/policy/dates.ts';
import { daysLate } from '../../../course/policy/lateness.ts';
import { candidatesAmong } from '../../../course/policy/what-if/candidates.ts';
import { isInWindow } from '../../../course/policy/windows.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Book,
  type Found,
  offeredTimes,
  rowName,
  type StudentLab,
  timesOf,
  versionsOf,
} from '../../../term/gradebook/gradebook.ts';

/** Only for work that may count, and whose late days would change. */
export function otherFileTimes({ work, assessment }: StudentLab, book: Book): Found[] {
  const { course } = book;
  const dayOf = (at: string): number => daysLate(assessment.dueDates.deadline, at);
  return [...offeredTimes(book, work)].flatMap(([row, writtenAt]): Found[] => {
    const versions = versionsOf(work);
    const own = versions.find(({ commit, at }) => commit === row.commit && at === row.submittedAt);
    const [stored, days] = [dayOf(row.writtenAt ?? writtenAt), dayOf(writtenAt)];
    // It may have the time of an earlier push with the same code.
    const charged = dayOf(own?.writtenAt ?? writtenAt);
    if (own === undefined || days === stored || (charged < stored && charged <= days)) return [];
    const redated = { ...own, writtenAt };
    const roles = candidatesAmong(
      course,
      assessment,
      versions.map((one) => (one === own ? redated : one)),
    );
    const isCounted = assessment.counted.submission?.equivalentCommits.includes(row.commit);
    if (!isCounted && roles.get(redated) !== 'decisive') return [];
    const isAccepted = isCounted || assessment.windows.some((window) => isInWindow(window, timesOf(row)));
    const text =
      `the newest file of ${rowName(book, row)} dates from ${localTime(writtenAt, course.timeZone)}, which gives ${formatCount(days, 'late day')} instead of ${charged}` +
      (isAccepted ? '' : '; it would no longer be too late, and could replace better work');
    return [
      {
        kind: 'other-file-time',
        subject: `${row.commit} ${writtenAt}`,
        text,
        remedies: [{ type: 'time', commit: row.commit, at: writtenAt, label: 'Use that time' }],
      },
    ];
  });
}
