/** Like git's index: the last status is kept with a stamp of all that it depends on, so finding that nothing is new takes no grades. */

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { builtFile } from 'harness/runtime';
import { hashJson } from '../../course/checks-hash.ts';
import { textHere } from '../../course/course-here.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { daysLate, lastInstant } from '../../course/policy/lateness.ts';
import { sha256 } from '../../files/hash.ts';
import { writeJson } from '../../files/json.ts';
import { now } from '../../files/times.ts';
import { checkpointsOf, dueAt } from '../gradebook/age/moments.ts';
import { checksHere } from '../gradebook/age/results.ts';
import { resultFilesIn } from '../gradebook/results/result-file.ts';
import { comparisonPath } from '../gradebook/results/saved-pairs.ts';
import { isSource, readSeen, SEEN_FILE } from '../gradebook/tables/seen.ts';
import type { Term } from '../gradebook/term.ts';
import { lastChances } from './at-risk.ts';
import { endOfDay } from './next-step.ts';
import type { Need } from './staff/need.ts';
import type { Status } from './status.ts';

const FILE = join('report', 'status.json');

export interface SavedStatus {
  readonly status: Status;
  /** Whether a person has something to settle. */
  readonly isOpen: boolean;
  readonly needs: readonly Need[];
  /** The lists "Roster" and "Needs attention", and the options that their commands have. */
  readonly attention: { readonly lines: readonly string[]; readonly options: string };
}

interface Stamped extends SavedStatus {
  readonly files: string;
  readonly times: string;
  readonly moments: readonly number[];
}

/** Take it before the book is read, so that a change in between makes the status outdated. */
export function filesStamp(folder: string, course: DatedCourse): string {
  const versionOf = (path: string): string => {
    const stat = statSync(path, { throwIfNoEntry: false });
    return `${stat?.size} ${stat?.mtimeMs}`;
  };
  const tables = readdirSync(folder)
    .filter(
      (name) =>
        name !== SEEN_FILE &&
        !name.includes('.lock') &&
        statSync(join(folder, name), { throwIfNoEntry: false })?.isFile(),
    )
    // Commands write some tables again without changing them.
    .map((name) => [
      name,
      /\.(csv|jsonl?)$/.test(name) ? sha256(readFileSync(join(folder, name))) : versionOf(join(folder, name)),
    ]);
  return hashJson([
    [process.version, versionOf(builtFile('cli.cjs')), course, textHere(), tables],
    ['results', 'oral']
      .flatMap((name) => resultFilesIn(join(folder, name)))
      .map((path) => path + versionOf(path)),
    course.labs.map(({ id }) => [
      existsSync(join(folder, 'results', id)) && checksHere(id),
      versionOf(join(folder, comparisonPath(id))),
    ]),
  ]);
}

/** A time matters only by the moments that it has passed. */
function timesStamp(folder: string, time: string, moments: readonly number[]): string {
  const period = (at: string): number => {
    const ms = Date.parse(at);
    return moments.findIndex((moment) => ms <= moment);
  };
  return hashJson([
    period(time),
    readSeen(folder).map(({ lab, what, owner, at, hash }) => [
      lab,
      what,
      owner,
      at && period(at),
      isSource(what) || hash,
    ]),
  ]);
}

/** While work is accepted or a last chance is listed, a status holds only for today, and until any student's next late day begins. */
function endsOfDays({ book: { course, now: time }, students }: Term): number[] {
  const { graceMinutes } = course.slipDays;
  const lateDays = students
    .flatMap(({ grades }) => grades.labs.map(({ dueDates }) => dueDates.deadline))
    .map((due) => lastInstant(due, graceMinutes, daysLate(due, time, graceMinutes)).epochMilliseconds);
  return [...lateDays, ...[-1, 0].map((days) => endOfDay(Date.parse(time), course.timeZone, days))];
}

/** Call it after the report is written, within the same `changeFolder`. */
export function saveStatus(term: Term, files: string, saved: SavedStatus): void {
  const { book, students } = term;
  const { course, folder } = book;
  const all = students.flatMap(({ grades }) => grades.labs.flatMap((one) => checkpointsOf(course, one)));
  const isOver = all.every((at) => at < Date.parse(book.now)) && lastChances(term).length === 0;
  const moments = [
    ...new Set([
      ...course.labs.map(({ id }) => dueAt(course, id)),
      ...all,
      ...(isOver ? [] : endsOfDays(term)),
    ]),
  ].sort((a, b) => a - b);
  const stamped: Stamped = { ...saved, files, moments, times: timesStamp(folder, book.now, moments) };
  writeJson(join(folder, FILE), stamped);
}

export function forgetStatus(folder: string): void {
  rmSync(join(folder, FILE), { force: true });
}

/** The saved status, if it still holds. Finding that out is skipped unless it `isWanted`. */
export function savedStatus(
  folder: string,
  course: DatedCourse,
  isWanted: (status: Status) => boolean,
): SavedStatus | undefined {
  try {
    const saved: Stamped = JSON.parse(readFileSync(join(folder, FILE), 'utf8'));
    return isWanted(saved.status) &&
      saved.times === timesStamp(folder, now(), saved.moments) &&
      saved.files === filesStamp(folder, course)
      ? saved
      : undefined;
  } catch {
    // The status is computed again, which reports any error in the folder.
    return undefined;
  }
}
