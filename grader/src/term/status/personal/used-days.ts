/** The late days of her last work. They follow from its time, so she hears the same whether it gained or lost points. */

import { daysLateOf } from '../../../course/policy/grades/due-dates.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { GOING_BACK } from '../../../course/rules/time-rule.ts';
import { formatCount } from '../../../plain-text.ts';
import { type Book, knowsDeadline, pendingRows, type StudentLabEntry } from '../../gradebook/gradebook.ts';
import { canSubmit } from './late-work-text.ts';
import { isRequired, lastWork } from './notices.ts';

export interface UsedDays {
  readonly lab: string;
  readonly days: number;
  /** Whether an earlier version is less late, and would count if she submitted it again. */
  readonly canGoBack: boolean;
}

/** Undefined if they aren't known yet, or if she can no longer change them. */
export function usedDays(book: Book, one: StudentLabEntry): UsedDays | undefined {
  const { course } = book;
  const { lab, dueDates, resits, adjustment, submissions, choice } = one.assessment;
  if (!isRequired(book, one) || !canSubmit(book, one) || !one.awaited || resits.length > 0) return undefined;
  if (!knowsDeadline(book, one.login, lab)) return undefined;
  const [last] = lastWork(book, one);
  if (!last?.trusted || pendingRows(course, one.assessment, one.work).length > 0) return undefined;
  const late = daysLateOf(dueDates, last);
  const days = Math.max(0, late - adjustment.forgivenDays);
  // A late version may still be her best one after she has gone back.
  if (course.counts === 'best') return days > 0 ? { lab, days, canGoBack: false } : undefined;
  const hasEarlier = submissions.some((other) => other.trusted && daysLateOf(dueDates, other) < late);
  return { lab, days, canGoBack: days > 0 && hasEarlier && choice === undefined };
}

/** A group hears of it if any member uses days. Extensions are personal, so its days count from the usual deadline. */
export function usedDaysOfGroup(book: Book, members: readonly StudentLabEntry[]): UsedDays | undefined {
  const all = members.flatMap((one) => {
    const used = usedDays(book, one);
    const [last] = lastWork(book, one);
    if (used === undefined || last === undefined) return [];
    const days = daysLateOf({ deadline: one.assessment.dueDates.usual }, last);
    return used.days > 0 || days === 0 ? { ...used, days } : [];
  });
  return all.find(({ days }) => days > 0) ?? all[0];
}

/** Sentences for a page or a mention. A group reads no number. */
export function usedDaysText({ course }: Book, used: UsedDays | undefined, isPersonal: boolean): string[] {
  if (used === undefined || used.days === 0) return [];
  const cost = isPersonal
    ? formatCount(used.days, 'late day')
    : 'late days of each member for whom it is late';
  const text =
    course.counts === 'best'
      ? `Your last submission for ${labName(used.lab)} has code from after the deadline. If it counts as your best one, it uses ${cost}.`
      : `Your submission for ${labName(used.lab)} has code from after the deadline, so it uses ${cost}.`;
  return used.canGoBack ? [text, GOING_BACK] : [text];
}
