/**
 * What students are notified of. Each topic, such as the verdict in Lab 3, has a value, and is news when that value changes.
 *
 * All topics of a student go to her home, the repository with her personal page. If she has joined none, her group's repository gets
 * the topics that are the same for all members. `heard.ts` records which values were announced.
 */

import { hashJson } from '../../course/checks-hash.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { isBy } from '../../course/policy/submissions.ts';
import {
  type Book,
  type OwnerEntry,
  releasedVerdict,
  type StudentEntry,
  type StudentLabEntry,
  usualDeadlineOf,
} from '../gradebook/gradebook.ts';
import { hasJoined, homeOf } from './personal/home.ts';
import { releasedGrade } from './personal/lab-grade-section.ts';
import { hasOffer, offerOf, REMINDER_MS } from './personal/last-chance.ts';
import { uncountedBranches } from './personal/late-work-text.ts';
import { loadErrors } from './personal/load-errors.ts';
import { isFailing, isVerdict, lastWork, noticeOf } from './personal/notices.ts';
import { ownHolds } from './personal/own-holds.ts';
import { type UsedDays, usedDays, usedDaysOfGroup } from './personal/used-days.ts';

export interface Topic {
  /** `all` for the lab grade. */
  readonly lab: string;
  /** `release` is a group's first result, whatever the scores of its members. */
  readonly kind:
    | 'verdict'
    | 'score'
    | 'release'
    | 'deadline'
    | 'hold'
    | 'error'
    | 'late'
    | 'branch'
    | 'last-chance'
    | 'grade';
  /** A hash of facts that the page shows. */
  readonly value: string;
  /** When the last chance ends, in milliseconds. */
  readonly until?: number;
  /** Of the topic `late`. */
  readonly used?: UsedDays;
}

export interface Audience {
  /** The owners of the repository. */
  readonly members: readonly StudentEntry[];
  /** Those of them who are mentioned. */
  readonly students: readonly StudentEntry[];
  readonly isPersonal: boolean;
  readonly topics: readonly Topic[];
}

/** The students who are notified in an owner's repository. Undefined if there are none. */
export function audienceOf(book: Book, entry: OwnerEntry): Audience | undefined {
  if (!book.course.earlyVerdict) return undefined;
  const { members, work } = entry;
  const readers = members.filter((one) => hasJoined(book, one, work));
  const student = readers.find((one) => homeOf(book, one) === work);
  if (student) {
    const topics = [...personalTopics(book, student), gradeOf(book, student)];
    return { members, students: [student], isPersonal: true, topics };
  }
  const students = readers.filter((one) => !hasJoined(book, one, homeOf(book, one)));
  return students.length > 0
    ? { members, students, isPersonal: false, topics: groupTopics(book, entry) }
    : undefined;
}

function personalTopics(book: Book, student: StudentEntry): Topic[] {
  return student.labs.flatMap((one) => {
    const { lab, dueDates, resits, exemption } = one.assessment;
    const deadline = topic(lab, 'deadline', dueDates.deadline.local, ...resits.map(({ until }) => until));
    return [
      ...(exemption ? [] : [deadline]),
      ...verdictOf(book, one, dueDates.deadline.local),
      ...scoreOf(book, one),
      ...holdOf(book, one),
      ...errorOf(book, one),
      ...lateOf(usedDays(book, one)),
      ...branchOf(book, one),
      ...reminderOf(book, student, one),
    ];
  });
}

/** A group's page has a verdict until all members have a release, and a result only while none is held back. */
function groupTopics(book: Book, { work: { lab, owner }, labs }: OwnerEntry): Topic[] {
  const deadline = topic(lab, 'deadline', usualDeadlineOf(book, lab, owner).local);
  const isReleased = labs.every(({ release }) => release !== undefined);
  const [first = [], ...others] = labs.map((one) => {
    if (!isReleased)
      return [
        ...verdictOf(book, one, deadline.value),
        ...holdOf(book, one),
        ...errorOf(book, one),
        ...branchOf(book, one),
      ];
    if (one.blockers.length > 0) return [];
    return [
      topic(lab, 'release'),
      topic(lab, 'score', one.score.released?.points),
      ...verdictOf(book, one, deadline.value),
      ...branchOf(book, one),
    ];
  });
  const shared = first.filter(({ value }) => others.every((own) => own.some((one) => one.value === value)));
  return [deadline, ...shared, ...lateOf(usedDaysOfGroup(book, labs))];
}

/** That of her section or group. */
export function usualDeadline({ datesOf }: Book, login: string, lab: string): Topic {
  return topic(lab, 'deadline', datesOf(login, lab).usual.local);
}

/** A failure is news again when a moved deadline has passed, because late days start then. */
function verdictOf(book: Book, one: StudentLabEntry, deadline: string): Topic[] {
  const { lab, dueDates } = one.assessment;
  const notice = noticeOf(book, one);
  const commit = notice?.submission?.first.commit;
  if (isBy(book.now, lastInstant(dueDates.deadline))) return [];
  if (isFailing(notice)) return [topic(lab, 'verdict', 'fails', commit, deadline)];
  return isVerdict(notice) ? [topic(lab, 'verdict', notice.state, commit)] : [];
}

function scoreOf({ course }: Book, { work: { lab }, score }: StudentLabEntry): Topic[] {
  if (score.released === undefined) return [];
  const { points, days } = score.released;
  return [topic(lab, 'score', points, days, releasedVerdict(course, lab, score))];
}

function gradeOf({ course }: Book, { labs }: StudentEntry): Topic {
  const scores = new Map(labs.map(({ work, score }) => [work.lab, score.released]));
  return topic('all', 'grade', releasedGrade(course, scores).grade?.toFixed2());
}

/** A branch is news while a merge is accepted. Further commits on it are not. */
function branchOf(book: Book, one: StudentLabEntry): Topic[] {
  const names = uncountedBranches(book, one);
  return names.length > 0 ? [topic(one.work.lab, 'branch', names)] : [];
}

/** A hold is news again after another submission. */
function holdOf(book: Book, one: StudentLabEntry): Topic[] {
  const kinds = [...new Set(ownHolds(book, one).map(({ kind }) => kind))];
  return kinds.length === 0 ? [] : [topic(one.work.lab, 'hold', kinds, one.work.pushes.length)];
}

/** It is news again if another submission can't be loaded either. */
function errorOf(book: Book, one: StudentLabEntry): Topic[] {
  if (loadErrors(book, one).length === 0) return [];
  return [topic(one.work.lab, 'error', lastWork(book, one).at(-1)?.first.commit)];
}

/** Late days are news when their number changes. */
function lateOf(used: UsedDays | undefined): Topic[] {
  return used ? [{ ...topic(used.lab, 'late', used.days), used }] : [];
}

function reminderOf(book: Book, student: StudentEntry, one: StudentLabEntry): Topic[] {
  const { lab } = one.work;
  if (!hasOffer(book, student, one) || noticeOf(book, one)?.state === 'open') return [];
  const last = offerOf(book, student, lab).repairs.at(-1)?.by.epochMilliseconds ?? 0;
  const left = last - Date.parse(book.now);
  return left >= 0 && left <= REMINDER_MS ? [{ ...topic(lab, 'last-chance', last), until: last }] : [];
}

function topic(lab: string, kind: Topic['kind'], ...facts: readonly unknown[]): Topic {
  return { lab, kind, value: hashJson([lab, kind, facts]).slice(0, 8) };
}
