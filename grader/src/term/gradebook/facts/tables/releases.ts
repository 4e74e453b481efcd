import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { Course } from '../../../../course/policy/course.ts';
import type { ValidationErrors } from '../../../../files/csv.ts';
import { upgradeRelease } from '../../../../files/formats/gradebook.ts';
import { parseValidJson } from '../../../../files/json.ts';
import { readInput } from '../../../../files/limits.ts';
import { reportMissingLab } from '../../folder/folder-errors.ts';

/** Whether a lab is passed, or the first reason why not. `waiting`: only the approval is missing. */
const Verdict = z.enum([
  'passed',
  'waiting',
  'out-of-days',
  'too-few-points',
  'oral-not-passed',
  'not-approved',
]);
export type Verdict = z.infer<typeof Verdict>;

const ReleasedApproval = z.strictObject({
  state: z.enum(['approved', 'rejected', 'waiting']),
  attemptCount: z.int().nonnegative(),
  /** Only while waiting. */
  attemptsLeft: z.int().nonnegative().optional(),
});
export type ReleasedApproval = z.infer<typeof ReleasedApproval>;

/** A student's score in one lab when it was released. */
export const ReleasedScore = z.strictObject({
  /** As a decimal number, such as `87.5`. Absent without a submission. */
  points: z
    .string()
    .regex(/^-?\d+(\.\d+|\/[1-9]\d*)?$/)
    .optional(),
  /** Points for extra days that are already taken off `points`, in mode `lab-score`. */
  deducted: z.string().optional(),
  /** Late days that were charged. */
  days: z.int().positive().optional(),
  /** The safety limit, if it lowered the score. */
  limitedTo: z.number().optional(),
  limitLifted: z.literal(true).optional(),
  oralNotPassed: z.literal(true).optional(),
  exempt: z.literal(true).optional(),
  /** Absent for exempt students. If another score has none, it follows from the points. */
  verdict: Verdict.optional(),
  approval: ReleasedApproval.optional(),
});
export type ReleasedScore = z.infer<typeof ReleasedScore>;

const ScoreDetails = z.strictObject({ submitted: z.string(), reasons: z.array(z.string()) });
export type ScoreDetails = z.infer<typeof ScoreDetails>;

/** A line of `releases.jsonl`. */
export const Release = z.strictObject({
  lab: z.string(),
  by: z.string().min(1),
  at: z.iso.datetime(),
  reveal: z.boolean(),
  /** Students without a release because of an open misconduct case. Lowercase logins. */
  held: z.array(z.string()).optional(),
  /** The released scores by lowercase login. A release without scores applies to all students. */
  scores: z.record(z.string(), ReleasedScore).optional(),
  /** The digest of the result behind each score, by lowercase login. */
  results: z.record(z.string(), z.string()).optional(),
  /** By lowercase login: see `grades/score-details.ts`. */
  details: z.record(z.string(), ScoreDetails).optional(),
  /** Higher than that of all releases that the folder had then. It orders releases after a merge, whatever the clocks say. */
  sequence: z.int().positive().optional(),
});
export type Release = z.infer<typeof Release>;
const StoredRelease = z.preprocess(upgradeRelease, Release);

/** A student's entry in the `scores` or `results` of a release. */
export function forLogin<T>(entries: Readonly<Record<string, T>> | undefined, login: string): T | undefined {
  const key = login.toLowerCase();
  return entries !== undefined && Object.hasOwn(entries, key) ? entries[key] : undefined;
}

/** The last release of a lab to this student. Undefined while the grade is a draft. */
export function releaseFor(releases: readonly Release[], lab: string, login: string): Release | undefined {
  return releases.findLast(
    (row) => row.lab === lab && (row.scores === undefined || forLogin(row.scores, login) !== undefined),
  );
}

export function readReleases(folder: string, course: Course, errors: ValidationErrors): Release[] {
  const path = join(folder, 'releases.jsonl');
  if (!existsSync(path)) return [];
  return readInput(path, 'log')
    .toString()
    .split(/\r?\n/)
    .flatMap((line, index): Release[] => {
      if (line.trim() === '') return [];
      const where = `releases.jsonl, row ${index + 1}`;
      const release = parseValidJson(line, StoredRelease);
      if (release === undefined)
        errors.push(`${where}: invalid release; it must have the fields lab, by, at and reveal`);
      else if (course.labs.some(({ id }) => id === release.lab)) return [release];
      else reportMissingLab(errors, release.lab, where);
      return [];
    })
    .sort(inOrder);
}

/** By number, and then by time. Releases without a number are the oldest. Those of the same second keep the order of the file. */
function inOrder(a: Release, b: Release): number {
  const order = (a.sequence ?? 0) - (b.sequence ?? 0) || Date.parse(a.at) - Date.parse(b.at);
  if (order !== 0 || a.sequence === undefined) return order;
  return JSON.stringify(a) < JSON.stringify(b) ? -1 : 1;
}
