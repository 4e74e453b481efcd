/** Until when a student can repair a lab. Her page, her notifications and the list for staff all name the same time. */

import { Temporal } from 'temporal-polyfill';
import { isBy } from '../../../course/policy/submissions.ts';
import {
  costsPoints,
  isLostToDays,
  type Offer,
  offerFor,
  type Repair,
  repairAt,
} from '../../../course/policy/what-if/repairs.ts';
import { type Book, oncePerLab, type StudentEntry, type StudentLabEntry } from '../../gradebook/gradebook.ts';
import { knownTo } from './known.ts';
import { loadErrors } from './load-errors.ts';
import { isFailing, isFixed, isRequired, noticeOf } from './notices.ts';
import { ownHolds } from './own-holds.ts';

/** The student and staff get a reminder this long before her last chance ends. */
export const REMINDER_MS = 48 * 3_600_000;

const offersIn = oncePerLab(() => new WeakMap<StudentEntry, Offer>());

/** It uses only what the student may know. */
export function offerOf(book: Book, student: StudentEntry, lab: string): Offer {
  const cached = offersIn(book, lab).get(student);
  if (cached !== undefined) return cached;
  const { record } = knownTo(book, student);
  const failed = student.labs.flatMap((one) => (isFailing(noticeOf(book, one)) ? one.work.lab : []));
  const offer = offerFor(book.course, record, lab, failed, book.now);
  offersIn(book, lab).set(student, offer);
  return offer;
}

/** Whether her page offers a repair. If late days fail the labs, more points in her last released lab may outweigh another day. */
export function hasOffer(book: Book, student: StudentEntry, one: StudentLabEntry): boolean {
  if (isFixed(one)) return false;
  const notice = noticeOf(book, one);
  if (notice?.state === 'held' && loadErrors(book, one).length > 0) return true;
  if (notice) return notice.state === 'open' || isFailing(notice) || ownHolds(book, one).length > 0;
  const latest = student.labs.findLast(({ score }) => score.released?.points !== undefined);
  return one === latest && knownTo(book, student).lost === 'yes';
}

/** A page isn't pushed each day. It drops the days that cost no points when all of them are over, and likewise the others. */
export function shownRepairs({ now }: Book, { repairs }: Offer): readonly Repair[] {
  const firstCostly = Math.max(0, repairs.findIndex(costsPoints));
  const periods = [repairs.slice(0, firstCostly), repairs.slice(firstCostly)];
  return periods.filter((days) => days.some(({ by }) => isBy(now, by))).flat();
}

/**
 * The last instant, in milliseconds, at which a push can pass this lab and the labs. It may be past.
 * Undefined if the lab isn't due, if she needs no repair, or if no late work could pass. That may depend on unreleased points.
 */
export function lastChanceOf(book: Book, student: StudentEntry, lab: string): number | undefined {
  const one = student.labs.find(({ work }) => work.lab === lab);
  if (one === undefined) return undefined;
  const needsRepair = noticeOf(book, one) ? !one.assessment.line.passed : hasOffer(book, student, one);
  return needsRepair ? offerOf(book, student, lab).repairs.at(-1)?.by.epochMilliseconds : undefined;
}

/** For staff: whether she fails as things stand, and a further push can still pass this lab and the labs. */
export function canRepair(book: Book, one: StudentLabEntry): boolean {
  const { lab, line, resits, windows } = one.assessment;
  if (!isRequired(book, one) || !windows.some(({ end }) => isBy(book.now, end))) return false;
  if (line.passed && !isLostToDays(book.course, one.grades.grade)) return false;
  const times = [Temporal.Instant.from(book.now), ...resits.map(({ end }) => end)];
  return times.filter((at) => isBy(book.now, at)).some(repairAt(book.course, book.recordOf(one.login), lab));
}
