/**
 * The grading rules of a course.
 *
 * `settings.ts` describes course.json. This file reads it, with the dates from `course-dates.ts`, and rejects what
 * `contradictions.ts` finds. Single rules are beside it, such as `lateness.ts` and `pass-mark.ts`. `grades/` combines them
 * into the grades of a student, and `what-if/` asks how other work would change these.
 */

import { parseJson } from '../../files/json.ts';
import { type ParsedTime, parseDate, parseLocalTime } from '../../files/times.ts';
import { UsageError } from '../../usage-error.ts';
import { contradictionsIn } from './contradictions.ts';
import { resolveDate, yearOfWeek } from './course-dates.ts';
import { byLabNumber } from './lab-id.ts';
import type { LabDeadline } from './sections.ts';
import { mapTimes, timesIn } from './sections.ts';
import { Settings } from './settings.ts';

type WrittenSlipDays = Settings['slipDays'];
type SlipDays = WrittenSlipDays & {
  readonly [Key in 'pointsPerExtraDay' | 'mode' | 'passing' | 'passFail']: NonNullable<WrittenSlipDays[Key]>;
};

/**
 * A course's public policy, which is a valid `course.json` again. Dates are in ISO 8601; those given by week are undefined if the
 * course has no year. A course without an oral exam lacks that key.
 */
export type Course<Date extends string | undefined = string | undefined> = Omit<
  Settings,
  'labs' | 'lastDay' | 'oralExam' | 'slipDays'
> & {
  readonly labs: readonly (Omit<Settings['labs'][number], 'deadline'> & {
    readonly deadline: LabDeadline<Date>;
  })[];
  readonly lastDay: Date;
  readonly oralExam?: Date;
  readonly slipDays: SlipDays;
  /** Only the rules of a person who learns alone have this. They come from no file. */
  readonly isSelfStudy?: true;
};

/** A course in which all dates are known. */
export type DatedCourse = Course<string>;

/** Replaces weeks by dates, and adds an issue for each date or setting that can't be right. */
const CourseWithDates = Settings.transform((file, context): Course => {
  const issue = (path: (string | number)[], message: string) =>
    context.addIssue({ code: 'custom', path, message });
  for (const { path, message } of contradictionsIn(file)) issue([...path], message);
  const earlier: string[] = [];
  const parseTime = (text: string): ParsedTime => parseLocalTime(text, file.timeZone);
  const resolve = (
    written: string,
    parse: typeof parseTime,
    ...path: (string | number)[]
  ): string | undefined => {
    try {
      const date = resolveDate(written, file.year && yearOfWeek(written, file.year, earlier), parse);
      if (date !== undefined) earlier.push(date);
      return date;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      issue(path, error.message);
      return undefined;
    }
  };
  const labs = [...file.labs.entries()]
    .sort(([, a], [, b]) => byLabNumber(a.id, b.id))
    .map(([index, lab]) => ({
      index,
      lab,
      deadline: mapTimes(lab.deadline, (time: string, section) =>
        resolve(time, parseTime, 'labs', index, 'deadline', ...(section === undefined ? [] : [section])),
      ),
    }))
    .sort((a, b) => a.index - b.index)
    .map(({ lab, deadline }) => ({ ...lab, deadline }));
  const lastDay = resolve(file.lastDay, parseTime, 'lastDay');
  const oralExam =
    file.oralExam === undefined ? {} : { oralExam: resolve(file.oralExam, parseDate, 'oralExam') };
  for (const { id, deadline } of labs) {
    if (timesIn(deadline).some(({ time }) => time !== undefined && lastDay !== undefined && time > lastDay))
      issue(['lastDay'], `the deadline of ${id} is after this day; choose a later day`);
  }
  return { ...file, labs, lastDay, ...oralExam, slipDays: withDefaults(file.slipDays) };
});

function withDefaults(written: WrittenSlipDays): SlipDays {
  const {
    pointsPerExtraDay = 0,
    mode = 'lab-score',
    passing = written.percentPerExtraDay === undefined ? 'before-deduction' : 'after-deduction',
    passFail = 'ignore',
  } = written;
  return { ...written, pointsPerExtraDay, mode, passing, passFail };
}

/** Reads a course's policy from its text. `path` is the file that errors name. Throws `UsageError`. */
export function readCourse(text: string, path: string): Course {
  return parseJson(text, path, CourseWithDates, { maxProblems: 20 });
}

/** Like `readCourse`, for commands that need all dates: throws `UsageError` if the course has no year. */
export function readDatedCourse(text: string, path: string): DatedCourse {
  const course = readCourse(text, path);
  if (hasDates(course)) return course;
  throw new UsageError(
    `${path} has no \`year\`, so its deadlines have no dates. Add the year of the course, for example:  "year": 2027`,
  );
}

export function hasDates(course: Course): course is DatedCourse {
  const dates = [
    course.lastDay,
    ...(hasOralExam(course) ? [course.oralExam] : []),
    ...course.labs.flatMap(({ deadline }) => timesIn(deadline).map(({ time }) => time)),
  ];
  return dates.every((date) => date !== undefined);
}

export function hasOralExam(course: Course): boolean {
  return 'oralExam' in course;
}
