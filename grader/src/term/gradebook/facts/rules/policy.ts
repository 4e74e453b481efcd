import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Temporal } from 'temporal-polyfill';
import { manualPage } from '../../../../course/command-line.ts';
import { FILE, readCourseHere, textHere } from '../../../../course/course-here.ts';
import {
  type Course,
  type DatedCourse,
  hasDates,
  readCourse,
  readDatedCourse,
} from '../../../../course/policy/course.ts';
import { spanOf, timesIn } from '../../../../course/policy/sections.ts';
import { formatJson, writeJson } from '../../../../files/json.ts';
import { readText } from '../../../../files/text.ts';
import { UsageError, unlessInvalid } from '../../../../usage-error.ts';
import { COURSE_ID_FILE, readCourseId } from '../../folder/course-id.ts';
import { undoInterruptedChange } from '../../folder/journal.ts';
import { readTermRecord, SYNTHETIC_MARKER, TERM_RECORD, writeTermRecord } from '../../folder/term-record.ts';
import { readDecidedTable } from '../records/decided.ts';
import { readReleases } from '../tables/releases.ts';
import { readSubmissions, type SubmissionRow } from '../tables/submissions.ts';
import type { Harm } from './harm.ts';
import { harmOf } from './harm.ts';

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
  // The report's server outlives other commands, and each of its requests starts here.
  undoInterruptedChange(folder);
  const written = writtenPolicy(folder);
  return heldEditOf(folder, written.course)?.policy ?? written;
}

function writtenPolicy(folder: string): Policy {
  const own = ownPolicyFile(folder);
  // Stored rules aren't compared with today's labs, so that an old term always opens.
  if (own !== undefined) return policyOf(readText(own, 'json'), own);
  const last = rulesLeftBehind(folder);
  if (last !== undefined) return last;
  requireOwnCourse(folder);
  readCourseHere();
  const policy = policyOf(textHere(), FILE);
  requireSameTerm(folder, policy.course);
  return policy;
}

function policyOf(text: string, path: string): Policy {
  return { text, course: readDatedCourse(text, path) };
}

/** The course of a private folder, for commands that need no dates. */
export function readCourseOf(folder: string): Course {
  const course = writtenCourse(folder);
  return heldEditOf(folder, course)?.policy.course ?? course;
}

function writtenCourse(folder: string): Course {
  if (ownPolicyFile(folder) === undefined) return rulesLeftBehind(folder)?.course ?? readCourseHere();
  undoInterruptedChange(folder);
  return writtenPolicy(folder).course;
}

/** An edit that makes collected work worse off. The term keeps the rules that it last used, until a person says yes. */
export interface HeldEdit {
  readonly policy: Policy;
  /** The edited file, and its rules. */
  readonly file: string;
  readonly edited: DatedCourse;
  readonly harms: readonly Harm[];
}

/** Undefined for a term with saved rules, which follows no edit by itself. */
export function heldEdit(folder: string): HeldEdit | undefined {
  const course = unlessInvalid(() => writtenCourse(folder));
  return course && heldEditOf(folder, course);
}

function heldEditOf(folder: string, edited: Course): HeldEdit | undefined {
  const policy = replacedPolicy(folder, edited);
  if (policy === undefined || !hasDates(edited)) return undefined;
  const harms = harmOf(folder, policy.course, edited) ?? [];
  return harms.length === 0 ? undefined : { policy, file: ownPolicyFile(folder) ?? FILE, edited, harms };
}

/** The rules that the term last used, if they aren't those that it would follow now. */
function replacedPolicy(folder: string, written: Course): Policy | undefined {
  if (hasSavedRules(folder)) return undefined;
  const { rules } = readTermRecord(folder);
  if (rules === undefined || isDeepStrictEqual(rules, asStored(written))) return undefined;
  return policyOf(formatJson(rules), join(folder, TERM_RECORD));
}

function asStored(course: Course): unknown {
  return JSON.parse(formatJson(course));
}

/** Makes these the rules that the term last used. */
export function acceptRules(folder: string, course: DatedCourse): void {
  writeTermRecord(folder, { ...readTermRecord(folder), rules: asStored(course) });
}

/** Until its first release, a term follows `labs/course.json`. Returns the rules that it last used, if that file is now another term's. */
function rulesLeftBehind(folder: string): Policy | undefined {
  const { rules } = readTermRecord(folder);
  if (rules === undefined) return undefined;
  const last = policyOf(formatJson(rules), join(folder, TERM_RECORD));
  const isLeft = isOtherCourse(folder) || (isPastTerm(last.course) && hasWorkIn(folder, last.course));
  return isLeft ? last : undefined;
}

/** Without work from before its last day, a term hasn't taken place, and later dates only correct it. */
function hasWorkIn(folder: string, course: DatedCourse): boolean {
  const end = instantOf(course.lastDay, course);
  return submissionsIn(folder, course).some(
    ({ submittedAt }) => !submittedAt || Date.parse(submittedAt) <= end,
  );
}

/**
 * Notes the course that uses a folder, and its rules, and returns them. Another course, the dates of a later term, and an edit that
 * may need a person's yes leave no trace.
 */
export function noteCourse(folder: string): Course | undefined {
  // The commands that need the rules report their errors.
  const course = unlessInvalid(() => writtenCourse(folder));
  if (isOtherCourse(folder) || course === undefined) return course;
  const isOwn = ownPolicyFile(folder) !== undefined;
  const isPast = unlessInvalid(() => isPastTerm(course)) !== false;
  if (isPast && !isOwn) return course;
  const last = readTermRecord(folder);
  const courseId = last.courseId ?? (isPast ? undefined : readCourseId());
  const replaced = replacedPolicy(folder, course);
  const isAccepted = hasDates(course) && (!replaced || harmOf(folder, replaced.course, course)?.length === 0);
  writeTermRecord(folder, { courseId, rules: isAccepted ? asStored(course) : last.rules });
  return course;
}

/** Whether the checkout has the dates of a later term, and so its checks. */
export function isPastTerm({ lastDay }: Course): boolean {
  return (
    lastDay !== undefined &&
    readCourse(textHere(), FILE)
      .labs.flatMap(({ deadline }) => timesIn(deadline))
      .every(({ time = '' }) => time > lastDay)
  );
}

export function isOtherCourse(folder: string): boolean {
  const recorded = readTermRecord(folder).courseId;
  const own = readCourseId();
  return recorded !== undefined && own !== undefined && recorded !== own;
}

/** Whether the rules and checks of this checkout say nothing about the term in a folder. */
export function isOtherTerm({
  folder,
  course,
}: {
  readonly folder: string;
  readonly course: Course;
}): boolean {
  return isOtherCourse(folder) || isPastTerm(course);
}

/** Throws `UsageError` if the folder belongs to another course. */
export function requireOwnCourse(folder: string): void {
  if (!isOtherCourse(folder)) return;
  throw new UsageError(
    `The private folder ${folder} belongs to another course: the id in its ${TERM_RECORD} is not that in ${COURSE_ID_FILE}.\nTo work on its term, run this command in that course.\n${newTermAdvice()}`,
  );
}

/** Like `requireOwnCourse`, and also throws if the course has the dates of a later term. */
export function requireCurrentTerm(folder: string): void {
  requireOwnCourse(folder);
  const course = readCourseOf(folder);
  if (!isLeftBehind(folder, course)) return;
  throw new UsageError(
    `${FILE} has the dates of a later term than the one in ${folder}, whose last day is ${course.lastDay?.slice(0, 10)}.\n\`report\`, \`adjust\` and \`release\` still work on that term. To collect more of its work, restore its dates in ${FILE}.\n${newTermAdvice()}`,
  );
}

/** The dates of a made-up term are always in the past. */
function isLeftBehind(folder: string, course: Course): boolean {
  return isPastTerm(course) && !existsSync(join(folder, SYNTHETIC_MARKER));
}

/** What staff must do so that `requireCurrentTerm` accepts the folder, if anything. */
export function wayBackToTerm(folder: string, course: Course): string | undefined {
  if (isOtherCourse(folder)) return 'This term belongs to another course. Change to that course';
  if (!isLeftBehind(folder, course)) return undefined;
  return `${FILE} has the dates of a later term. Restore those of this one`;
}

function newTermAdvice(): string {
  return `To start a new term, create a new private folder with its roster, and choose it with --private or $LABS_PRIVATE. See "Start next year" in ${manualPage('for-teachers/common-tasks.md')}.`;
}

/** Saves the dates and rules of a term, so that preparing the next one in the checkout changes no grade. */
export function keepCourse(folder: string, { $schema: _, ...course }: DatedCourse): void {
  if (ownPolicyFile(folder) === undefined) writeJson(join(folder, RELEASED_COURSE), course);
}

/** `keepCourse` for a term that has releases, but no saved rules. */
export function keepReleasedCourse(folder: string): void {
  if (ownPolicyFile(folder) !== undefined || !existsSync(join(folder, 'releases.jsonl'))) return;
  if (hasDates(readCourseHere())) keepCourse(folder, readPolicy(folder).course);
}

export function hasSavedRules(folder: string): boolean {
  return ownPolicyFile(folder) === join(folder, RELEASED_COURSE);
}

export function ownPolicyFile(folder: string): string | undefined {
  return ['course.json', RELEASED_COURSE].map((name) => join(folder, name)).find(existsSync);
}

/** In a released term without saved rules, late days in a lab without late submissions show that the dates have changed. */
function requireSameTerm(folder: string, course: DatedCourse): void {
  const releases = readReleases(folder, course, []);
  if (releases.length === 0) return;
  const rows = submissionsIn(folder, course);
  for (const { id, deadline: written } of course.labs) {
    const deadline = spanOf(written).first;
    const scores = Object.values(releases.findLast(({ lab }) => lab === id)?.scores ?? {});
    const times = rows.flatMap(({ lab, submittedAt }) => (lab === id ? (submittedAt ?? []) : []));
    const due = instantOf(deadline, course);
    if (times.length === 0 || times.some((time) => Date.parse(time) > due)) continue;
    if (scores.every(({ days }) => days === undefined)) continue;
    throw new UsageError(
      `${id} was released with late days, but no submission is after its deadline in ${FILE}, ${deadline}. That file seems to describe another term.\nSave the version with the dates of this term as ${join(folder, 'course.json')}.`,
    );
  }
}

/** Errors in the table are reported when the book is read. */
function submissionsIn(folder: string, course: DatedCourse): readonly SubmissionRow[] {
  const table = readDecidedTable(folder, 'submissions.csv', []);
  return readSubmissions(table, { course, students: new Map() }, []);
}

function instantOf(time: string, { timeZone }: Course): number {
  return Temporal.PlainDateTime.from(time).toZonedDateTime(timeZone).epochMilliseconds;
}
