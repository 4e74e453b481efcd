import { Temporal } from 'temporal-polyfill';
import * as z from 'zod';
import { LAB_ID } from './lab-id.ts';
import { DEFAULT_SEARCH_FACTOR } from './search-factor.ts';

const timeZone = z
  .string()
  .refine(isTimeZone, { error: 'is not a time zone; write one such as Europe/Oslo' });

// `course.ts` parses these, because that takes the year and the time zone.
const writtenTime = z.string().meta({ examples: ['week 4, Thursday 23:59', '2027-03-12 23:59'] });
const writtenDay = z.string().meta({ examples: ['week 17, Thursday', '2027-04-29'] });

const percentage = z.number().min(0).max(100);
const passAt = percentage.positive({
  error: 'must be more than 0; for a lab that need not be passed, use "grading": "practice"',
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
    /** One time for the whole class, or one for each section of the roster. */
    deadline: z.union([writtenTime, z.record(z.string(), writtenTime)], {
      error:
        'must be a time, such as "2027-03-12 23:59", or have one for each section, such as { "Tue": "2027-03-09 23:59", "Thu": "2027-03-11 23:59" }',
    }),
    /** Replaces the course's pass mark for this lab. */
    passAt: passAt.optional(),
    /** The points of stages, before the total is scaled to 100. A stage with 0 is dropped. */
    stages: z.record(z.string(), z.number().min(0).max(1000)).optional(),
  })
  .refine((lab) => (lab.grading === 'points') === (lab.weight !== undefined), {
    error: 'must be given if the lab is graded with "points", and only then',
    path: ['weight'],
  })
  .refine((lab) => lab.hours[0] <= lab.hours[1], {
    error: 'must be a minimum and a maximum, in this order',
    path: ['hours'],
  });

const SlipDays = z.strictObject({
  /** Free days per student for the whole term. Further days are extra days. */
  free: z.int().nonnegative(),
  pointsPerExtraDay: z.number().nonnegative().optional(),
  /** In percent of the score of the late lab. */
  percentPerExtraDay: percentage.positive().optional(),
  /** What extra days are deducted from: the lab grade, or the score of the late lab. */
  mode: z.enum(['lab-grade', 'lab-score']).optional(),
  graceMinutes: z.int().nonnegative().default(0),
  /** Later pushes are ignored. Free days count as late days here. */
  maxLateDays: z.int().nonnegative().max(366).optional(),
  /** Which score of a lab with points must reach the pass mark. */
  passing: z.enum(['before-deduction', 'after-deduction']).optional(),
  /** What extra days do to a pass/fail lab. */
  passFail: z.enum(['ignore', 'deduct', 'fail']).optional(),
});

const FinalPart = z.union(
  [
    percentage,
    z.strictObject({
      share: percentage,
      passAt: percentage.optional(),
      outOf: z.number().positive().optional(),
    }),
  ],
  {
    error:
      'must be a share in percent, such as 60, or have its own passing score or maximum, such as { "share": 60, "passAt": 40, "outOf": 80 }',
  },
);

/** `labs/course.json` as written. Everything about people is in the private folder. */
const PLATFORMS = ['github', 'canvas', 'moodle', 'gradescope', 'folder'] as const;

export const Settings = z.strictObject({
  $schema: z.string().optional(),
  title: z.string().min(1),
  textbook: z.string().min(1).optional(),
  timeZone,
  /** The ISO year in which the term starts, for dates that are given by their week. */
  year: z
    .int()
    .min(2000, { error: 'is not a year; write one such as 2027' })
    .max(9998, { error: 'is not a year; write one such as 2027' })
    .optional(),
  /** A score or grade must be more than this to pass, in points. */
  passAbove: percentage.optional(),
  /** Or at least this. */
  passAt: passAt.optional(),
  /** Keeps a score from passing if a public check shows that the code is unsafe or stuck. Off if absent. */
  safetyLimit: z.boolean().optional(),
  /** A submission that counts and would pass gets so many times the random runs, for no points. 10 if absent, and 1 is off. */
  searchFactor: z.int().min(1).max(100).optional(),
  /** Reports may say which edit makes a failing run pass. Off if absent. */
  suggestEdits: z.boolean().optional(),
  /** From their own deadline on, students are told whether their work passes so far. Off if absent. */
  earlyVerdict: z.boolean().optional(),
  /** Where students submit. If absent, the rules name the platforms that the term has used. */
  platform: z
    .union([z.enum(PLATFORMS), z.array(z.enum(PLATFORMS)).min(1)], {
      error: `must be one of ${PLATFORMS.join(', ')}, or a list of them`,
    })
    .optional(),
  labs: z.array(CourseLab).min(1),
  /** No submissions are accepted after this. */
  lastDay: writtenTime,
  oralExam: writtenDay.optional(),
  slipDays: SlipDays,
  /** Which submission counts. The last one if absent. */
  counts: z.enum(['last', 'best']).optional(),
  /** A lab is passed only when an assistant has approved it too. */
  approval: z
    .strictObject({
      /** For each lab. */
      attempts: z.int().positive(),
      /** Attempts after the first, for all labs together. */
      retriesPerTerm: z.int().nonnegative().optional(),
      /** All but practice labs if absent. */
      labs: z.array(z.string()).min(1).optional(),
    })
    .optional(),
  /** The lab part stays open until a student has passed the oral exam. */
  oralExamRequired: z.boolean().optional(),
  /** The length of an oral exam, which decides how many questions it has. */
  oralExamMinutes: z.int().min(5).max(60).optional(),
  /** Announces resits in the students' rules. `cap` is their highest score, unless a resit has its own. */
  resits: z.strictObject({ cap: percentage.optional() }).optional(),
  /** Shares of the final grade in percent, by the name of the part. */
  finalGrade: z
    .object({
      labs: z
        .number({ error: 'must be the share of the lab grade in percent; write 0 if it has none' })
        .min(0)
        .max(100),
    })
    .catchall(FinalPart)
    .default({ labs: 100 }),
  /** The final points that each letter takes. */
  letters: z.record(z.string().regex(/^\S(.*\S)?$/), percentage).optional(),
  /** By default: the last letter, and those that only points below the pass mark get. */
  failingLetters: z.array(z.string()).min(1).optional(),
});
export type Settings = z.infer<typeof Settings>;

/** What absent settings mean. Writing out one of these values is no change of the rules. */
export const DEFAULTS = {
  safetyLimit: false,
  searchFactor: DEFAULT_SEARCH_FACTOR,
  suggestEdits: false,
  earlyVerdict: false,
  counts: 'last',
  oralExamRequired: false,
} satisfies Partial<Settings>;

function isTimeZone(name: string): boolean {
  try {
    Temporal.Now.zonedDateTimeISO(name);
    return /^[A-Za-z]/.test(name);
  } catch {
    return false;
  }
}
