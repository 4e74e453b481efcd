/** Until when a student can repair one lab, and on which terms. Once that time is over, it says only that. */

import { labName } from '../../../course/policy/lab-id.ts';
import { costsPoints } from '../../../course/policy/what-if/repairs.ts';
import {
  type Book,
  hasRepository,
  type StudentEntry,
  type StudentLabEntry,
} from '../../gradebook/gradebook.ts';
import { knownTo } from './known.ts';
import { offerOf, shownRepairs } from './last-chance.ts';
import { noticeOf } from './notices.ts';
import { explainedTable, shortTime, whyNoRepair } from './repair-table.ts';

/** Paragraphs of Markdown. */
export function repairSection(book: Book, student: StudentEntry, one: StudentLabEntry): string[] {
  const { course } = book;
  const { lab } = one.assessment;
  const offer = offerOf(book, student, lab);
  const notice = noticeOf(book, one);
  const isOpen = notice?.state === 'open' || notice?.state === 'held';
  const repairs = shownRepairs(book, offer);
  const last = repairs.at(-1);
  if (last === undefined)
    return notice ? [`${whyNoRepair(course, lab, offer)}${isOpen ? '' : ' Talk to us.'}`] : [];

  const end = shortTime(course, last.by);
  const lastFree = repairs[repairs.findIndex(costsPoints) - 1];
  const lead = [
    ...(lastFree ? [`A repair by ${shortTime(course, lastFree.by)} costs no points.`] : []),
    isOpen
      ? `If it needs a repair, you have until ${end}.`
      : `You can ${notice ? 'repair it' : `improve ${labName(lab)}`} until ${end}.`,
    'The table shows the points with which you still pass the labs.',
    ...(one.work.members.length > 1 ? ['Late work costs each member their own days.'] : []),
  ];
  const verb = hasRepository(book, one.work) ? 'push' : 'submit';
  const { record } = knownTo(book, student);
  return [lead.join(' '), ...explainedTable(course, record, lab, { repairs, rivals: offer.rivals }, verb)];
}
