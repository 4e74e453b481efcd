import { Temporal } from 'temporal-polyfill';
import * as z from 'zod';
import { parseJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import { resolveDate, WRITTEN_DAY, WRITTEN_TIME, yearOfWeek } from './course-dates.ts';
import { byLabNumber, LAB_ID } from './lab-id.ts';
import { Rational } from './rational.ts';

const timeZone = z
  .string()
  .refine(isTimeZone, { error: 'is not a time zone; write one such as Europe/Oslo' });

const writtenTime = z.string().regex(WRITTEN_TIME, {
  error: ({ input }) =>
    `"${input}" is not a time; write a week (1 to 53), day and time, such as "week 4, Thursday 23:59", or an exact time, such as "2027-01-28T23:59"`,
});

const writtenDay = z.string().regex(WRITTEN_DAY, {
  error: ({ input }) =>
    `"${input}" is not a day; write a week (1 to 53) and day, such as "week 17, Thursday", or an exact date, such as "2027-04-29"`,
});

const CourseLab = z
  .strictObject({
    id: z.string().regex(LAB_ID),
    title: z.string().min(1),
    work: z.enum(['individual', 'group']),
    /** A `practice` lab is scored, but need not be passed, and uses no slip days. */
    grading: z.enum(['pass-fail', 'points', 'practice']),
    /** The lab's weight in the lab grade. */
    weight: z.number().positive().optional(),
    /** Expected hours of work, from and to. */
    hours: z.tuple([z.number().positive(), z.number().positive()]),
    deadline: writtenTime,
  })
  .refine((lab) => (lab.grading === 'points') === (lab.weight !== undefined), {
    error: 'must be given if the lab is graded with "points", and only then',
    path: ['weight'],
  })
  .refine((lab) => lab.hours[0] <= lab.hours[1], {
    error: 'must be a minimum and a maximum, in this order',
    path: ['hours'],
  });

/** `labs/course.json` as written. Everything about people is in the private folder. */
const CourseFile = z
  .strictObject({
    $schema: z.string().optional(),
    title: z.string().min(1),
    textbook: z.string().min(1),
    timeZone,
    /** The ISO year in which the term starts, for dates that are given by their week. */
    year: z
      .int()
      .min(2000, { error: 'is not a year; write one such as 2027' })
      .max(9998, { error: 'is not a year; write one such as 2027' })
      .optional(),
    /** A score or grade must be more than this to pass, in points. */
    passAbove: z.number().min(0).max(100),
    /** Limits a score to `passAbove` if a public check shows that the code is unsafe or stuck. Off if absent. */
    safetyLimit: z.boolean().optional(),
    labs: z.array(CourseLab).min(1),
    /** No submissions are accepted after this. */
    lastDay: writtenTime,
    oralExam: writtenDay,
    slipDays: z.strictObject({
      /** Free days per student for the whole term. */
      free: z.int().nonnegative(),
      /** Points deducted for each further day. */
      pointsPerExtraDay: z.number().nonnegative(),
      /** What extra days are deducted from: the lab grade, or the score of the late lab. */
      mode: z.enum(['lab-grade', 'lab-score']),
      graceMinutes: z.int().nonnegative(),
    }),
    /** Shares of the final grade in percent. */
    finalGrade: z.strictObject({
      labs: z.number().nonnegative(),
      project: z.number().nonnegative(),
      exam: z.number().nonnegative(),
    }),
  })
  .refine((course) => new Set(course.labs.map((lab) => lab.id)).size === course.labs.length, {
    error: 'lists a lab twice',
    path: ['labs'],
  })
  .refine(
    ({ finalGrade: { labs, project, exam } }) =>
      Rational.sum([labs, project, exam].map((share) => Rational.of(share))).equals(Rational.of(100)),
    { error: 'does not add up to 100 percent', path: ['finalGrade'] },
  );

/** A course's public policy. Dates are in ISO 8601; those given by week are undefined if the course has no year. */
export type Course<Date extends string | undefined = string | undefined> = Omit<
  z.infer<typeof CourseFile>,
  'labs' | 'lastDay' | 'oralExam'
> & {
  readonly labs: readonly (Omit<z.infer<typeof CourseLab>, 'deadline'> & { readonly deadline: Date })[];
  readonly lastDay: Date;
  readonly oralExam: Date;
};

/** A course in which all dates are known. */
export type DatedCourse = Course<string>;

/** Replaces weeks by dates, and adds an issue for each date that can't be right. */
const CourseWithDates = CourseFile.transform((file, context): Course => {
  const issue = (path: (string | number)[], message: string) =>
    context.addIssue({ code: 'custom', path, message });
  const earlier: string[] = [];
  const resolve = (written: string, ...path: (string | number)[]): string | undefined => {
    try {
      const date = resolveDate(written, file.year && yearOfWeek(written, file.year, earlier));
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
    .map(([index, lab]) => ({ index, lab, deadline: resolve(lab.deadline, 'labs', index, 'deadline') }))
    .sort((a, b) => a.index - b.index)
    .map(({ lab, deadline }) => ({ ...lab, deadline }));
  const lastDay = resolve(file.lastDay, 'lastDay');
  const oralExam = resolve(file.oralExam, 'oralExam');
  for (const { id, deadline } of labs) {
    if (deadline !== undefined && lastDay !== undefined && deadline > lastDay)
      issue(['lastDay'], `is before the deadline of ${id}; choose a later day`);
  }
  return { ...file, labs, lastDay, oralExam };
});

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
  const dates = [course.lastDay, course.oralExam, ...course.labs.map(({ deadline }) => deadline)];
  return dates.every((date) => date !== undefined);
}

/** The JSON Schema of `labs/course.json`, for editors. */
export function courseJsonSchema(): object {
  return z.toJSONSchema(CourseFile, { io: 'input' });
}

function isTimeZone(name: string): boolean {
  try {
    Temporal.Now.zonedDateTimeISO(name);
    return /^[A-Za-z]/.test(name);
  } catch {
    return false;
  }
}
