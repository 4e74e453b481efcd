import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { FILE, readCourseHere, textHere } from '../../../course/course-here.ts';
import {
  type Course,
  type DatedCourse,
  hasDates,
  readCourse,
  readDatedCourse,
} from '../../../course/policy/course.ts';
import { readTableFile } from '../../../files/csv.ts';
import { writeJson } from '../../../files/json.ts';
import { readText } from '../../../files/text.ts';
import { UsageError } from '../../../usage-error.ts';
import { readReleases } from './releases.ts';
import { readSubmissions } from './submissions.ts';

/** The dates and rules of a term at its first release, unless the folder has its own `course.json`. */
export const RELEASED_COURSE = 'released-course.json';
/** The edits of `labs/course.json` that don't apply to this term, one on each line. */
export const DECLINED_RULES = 'declined-rules.jsonl';

/** The policy for the grades in a private folder. */
export interface Policy {
  readonly text: string;
  readonly course: DatedCourse;
}

/** Reads the policy for a private folder. Throws `UsageError` if it is invalid, has no dates, or can't be that of the term. */
export function readPolicy(folder: string): Policy {
  const own = ownPolicyFile(folder);
  // Stored rules aren't compared with today's labs, so that an old term always opens.
  if (own === undefined) readCourseHere();
  const text = own === undefined ? textHere() : readText(own, 'json');
  const course = readDatedCourse(text, own ?? FILE);
  if (own === undefined) requireSameTerm(folder, course);
  else if (!hasSavedRules(folder)) warnOfUnseenLimit(own, course);
  return { text, course };
}

/** The course of a private folder, for commands that need no dates. */
export function readCourseOf(folder: string): Course {
  return ownPolicyFile(folder) === undefined ? readCourseHere() : readPolicy(folder).course;
}

/** Saves the dates and rules of a term, so that preparing the next one in the checkout changes no grade. */
export function keepCourse(folder: string, { $schema: _, ...course }: DatedCourse): void {
  if (ownPolicyFile(folder) === undefined) writeJson(join(folder, RELEASED_COURSE), course);
}

/** `keepCourse` for a term that an earlier version of the tool has released. */
export function keepReleasedCourse(folder: string): void {
  if (ownPolicyFile(folder) !== undefined || !existsSync(join(folder, 'releases.jsonl'))) return;
  if (hasDates(readCourseHere())) keepCourse(folder, readPolicy(folder).course);
}

export function hasSavedRules(folder: string): boolean {
  return ownPolicyFile(folder) === join(folder, RELEASED_COURSE);
}

function ownPolicyFile(folder: string): string | undefined {
  return ['course.json', RELEASED_COURSE].map((name) => join(folder, name)).find(existsSync);
}

/** Earlier versions didn't save the dates of a term. Late days in a lab without late submissions show that the dates have changed. */
function requireSameTerm(folder: string, course: DatedCourse): void {
  // Errors in these files are reported when the book is read.
  const releases = readReleases(folder, course, []);
  if (releases.length === 0) return;
  const table = readTableFile(join(folder, 'submissions.csv'), []);
  const rows = readSubmissions(table, { course, students: new Map() }, []);
  for (const { id, deadline } of course.labs) {
    const scores = Object.values(releases.findLast(({ lab }) => lab === id)?.scores ?? {});
    const times = rows.flatMap(({ lab, submittedAt }) => (lab === id ? (submittedAt ?? []) : []));
    const due = Temporal.PlainDateTime.from(deadline).toZonedDateTime(course.timeZone).epochMilliseconds;
    if (times.length === 0 || times.some((time) => Date.parse(time) > due)) continue;
    if (scores.every(({ days }) => days === undefined)) continue;
    throw new UsageError(
      `${id} was released with late days, but no submission is after its deadline in ${FILE}, ${deadline}. That file seems to describe another term.\nSave the version with the dates of this term as ${join(folder, 'course.json')}.`,
    );
  }
}

const warned = new Set<string>();

/** Assignment repositories get the course of the checkout, and students must see a limit before they submit. */
function warnOfUnseenLimit(path: string, own: DatedCourse): void {
  if (own.safetyLimit !== true || warned.has(path)) return;
  if (readCourse(textHere(), FILE).safetyLimit === true) return;
  warned.add(path);
  console.error(
    `Warning: safetyLimit is on in ${path}, but off in ${FILE}, so students don't see the limit before they submit. Turn it on there too, and update the assignment repositories.`,
  );
}
