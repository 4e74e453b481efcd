/** Until when a student can repair one lab, and on which terms. Once that time is over, it says only that. */

import { byLabNumber, labName } from '../../../course/policy/lab-id.ts';
import { costsPoints, type Repair } from '../../../course/policy/what-if/repairs.ts';
import { hasRepository } from '../../gradebook/age/sources.ts';
import type { Book } from '../../gradebook/book/book.ts';
import type { StudentEntry, StudentLabEntry } from '../../gradebook/term.ts';
import { knownTo } from './known.ts';
import { offerOf, shownRepairs } from './last-chance.ts';
import { noticeOf } from './notices.ts';
import { repairTable, shortTime } from './repair-table.ts';

const LIST = new Intl.ListFormat('en-GB');

/** Paragraphs of Markdown. */
export function repairSection(book: Book, student: StudentEntry, one: StudentLabEntry): string[] {
  const { course } = book;
  const { lab, windows } = one.assessment;
  const offer = offerOf(book, student, lab);
  const notice = noticeOf(book, one);
  const isOpen = notice?.state === 'open' || notice?.state === 'held';
  const repairs = shownRepairs(book, offer);
  const last = repairs.at(-1);
  const all = offer.rivals.length > 0 ? namesOf([lab, ...offer.rivals]) : undefined;
  if (last === undefined)
    return notice ? [`${whyNone(book, offer.repairs.at(-1), all)}${isOpen ? '' : ' Talk to us.'}`] : [];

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
  const isClosed = windows.every((window) => window.end.epochMilliseconds <= last.by.epochMilliseconds);
  return [
    lead.join(' '),
    repairTable(course, knownTo(book, student).record, lab, repairs, verb),
    ...assumptions(last, all),
    isClosed
      ? `After ${end}, no new code is accepted.`
      : `After ${end}, ${all ? `repairing ${all}` : 'a repair'} costs so much that you can't pass the labs, even with full points. Talk to us before then.`,
  ];
}

/** `all` names the labs that she has to repair, if there are several. */
function whyNone({ course }: Book, missed: Repair | undefined, all: string | undefined): string {
  if (missed)
    return `The time for ${all ? `repairing ${all}` : 'a repair'} is over: it ended on ${shortTime(course, missed.by)}.`;
  if (course.slipDays.maxLateDays === 0) return "Late work isn't accepted.";
  return `Later work${all ? ` in ${all}` : ''} would cost so much that you can no longer pass the labs with it.`;
}

function assumptions({ openLabs }: Repair, all: string | undefined): string[] {
  const texts: string[] = [];
  if (openLabs.length > 0)
    texts.push(
      `"Other labs" means ${openLabs.length > 1 ? 'each of ' : ''}${namesOf(openLabs)}. The table assumes that you get those points too, and use no further late days.`,
    );
  if (all)
    texts.push(
      `${all} share your late days. The first cost holds if you repair this lab first. The points and the total assume that you repair them on the same day.`,
    );
  return texts;
}

function namesOf(labs: readonly string[]): string {
  return LIST.format(labs.toSorted(byLabNumber).map((lab) => labName(lab)));
}
