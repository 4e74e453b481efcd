import type { Temporal } from 'temporal-polyfill';
import { labAdjustment, notRevoked } from '../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { decisiveFavors } from '../../../course/policy/favors.ts';
import {
  dueDatesOf,
  gradesOf,
  type LabAssessment,
  type StudentRecord,
} from '../../../course/policy/grades.ts';
import { isPractice } from '../../../course/policy/lab-grade.ts';
import { canFailByDays } from '../../../course/policy/late-rule.ts';
import { daysLate, lastInstant } from '../../../course/policy/lateness.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { contenders } from '../../../course/policy/windows.ts';
import { sameName } from '../../names.ts';
import { folderKey, isUpload, type SubmissionRow } from '../tables/submissions.ts';
import { readBook } from './book.ts';

/**
 * The ungraded rows of `submissions.csv` that a release needs, by their source: for each student, the last push, the last punctual one,
 * the one that staff chose, and those that can show that late code was pushed earlier. All accepted pushes are needed where the
 * best one counts, and where extra days may fail a lab that an earlier push passed.
 */
export function rowsThatCount(folder: string, course: DatedCourse): ReadonlySet<string> {
  const book = readBook(folder, course, { withChoices: false });
  const sources = new Set<string>();
  for (const { login } of book.students) {
    // Until all labs are graded, only an upper bound of the days used is known.
    let maxDaysUsed = 0;
    const record = book.recordOf(login);
    for (const own of gradesOf(course, record).labs) {
      const work = book.workOf(login).find(({ lab }) => lab === own.lab);
      if (work === undefined) continue;
      const { lab, owner, pushes, ungraded } = work;
      const { deadline, cutoff } = own.dueDates;
      const due = lastInstant(deadline, course.slipDays.graceMinutes);
      const chosen = book.choices
        .filter((choice) => choice.lab === lab && [login, owner].some((name) => sameName(name, choice.owner)))
        .flatMap(({ commit }) =>
          pushes.filter((row) => (row.commit || folderKey(row.repository)).startsWith(commit)),
        );
      const last = [cutoff, due].flatMap((end) => pushes.findLast((row) => isBy(row.submittedAt, end)) ?? []);
      const again =
        own.resits.length === 0 ? [] : own.windows.flatMap((window) => contenders(course, window, pushes));
      const unfavored = cutoffsWithoutFavors(course, record, lab).flatMap(
        (end) => pushes.findLast((row) => isBy(row.submittedAt, end)) ?? [],
      );
      const needed = new Set(
        [...last, ...chosen, ...again, ...unfavored].flatMap((row) => [
          row,
          ...possibleOrigins(row, pushes, due),
        ]),
      );
      const maxDays = maxChargedDays(course, own, [...last, ...chosen]);
      maxDaysUsed += maxDays;
      const mayFail = maxDays > 0 && maxDaysUsed > course.slipDays.free && canFailByDays(course, lab);
      if (chosen.length === 0 && (course.counts === 'best' || mayFail))
        for (const row of pushes) if (isBy(row.submittedAt, cutoff)) needed.add(row);
      // Without a result, a student who was only too late would be told that nothing was submitted.
      if (last.length === 0 && course.slipDays.maxLateDays !== undefined)
        for (const row of pushes.slice(-1)) needed.add(row);
      // Uploads are few, and staff need their points to choose between them.
      for (const row of ungraded) if (needed.has(row) || isUpload(row)) sources.add(row.source);
    }
  }
  return sources;
}

/** The push that would count without a favor shows whether the favor hurts. */
function cutoffsWithoutFavors(course: DatedCourse, record: StudentRecord, lab: string): Temporal.Instant[] {
  return decisiveFavors(course, record)
    .filter((favor) => favor.lab === lab)
    .map(({ without }) => {
      const { extensions, adjustments } = without();
      return dueDatesOf(course, lab, extensions, labAdjustment(notRevoked(adjustments), lab).forgivenDays)
        .cutoff;
    });
}

function maxChargedDays(course: DatedCourse, own: LabAssessment, rows: readonly SubmissionRow[]): number {
  if (own.exemption !== undefined || isPractice(course, own.lab)) return 0;
  const days = rows.map(({ submittedAt: at }) =>
    at === undefined ? 0 : daysLate(own.dueDates.deadline, at, course.slipDays.graceMinutes),
  );
  return Math.max(0, Math.max(own.daysLate, ...days) - own.adjustment.forgivenDays);
}

/** The earlier pushes that may have the code of a late one. Without a hash, only grading tells. */
function possibleOrigins(
  row: SubmissionRow,
  pushes: readonly SubmissionRow[],
  due: Temporal.Instant,
): SubmissionRow[] {
  if (isBy(row.submittedAt, due)) return [];
  return pushes
    .slice(0, pushes.indexOf(row))
    .filter(
      ({ codeHash }) => codeHash === undefined || row.codeHash === undefined || codeHash === row.codeHash,
    );
}
