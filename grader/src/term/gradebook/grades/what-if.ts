/**
 * Answers "What if?" for staff: edit a copy of the book, derive the grades as usual, and word the difference.
 *
 * `bookWith` edits the rules and the results. An edit for one student needs only a copy of that student's record, which
 * `course/policy/what-if/edits.ts` makes. A decision is its own edit: `../effects/` reads the book before and after it.
 */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { localTime, plainTime } from '../../../course/policy/dates.ts';
import {
  type Grades,
  givenFinal,
  gradesOf,
  type LabAssessment,
  type StudentRecord,
  scoreOf,
} from '../../../course/policy/grades/grades.ts';
import type { Resit } from '../../../course/policy/resits.ts';
import type { Result } from '../../../judging/result/schema.ts';
import { groupBy } from '../../lookup.ts';
import { type Book, openBook } from '../facts/book/book.ts';
import { type ListResults, listResults } from '../facts/results/results.ts';
import { describeScore } from './score.ts';
import { formatPassed } from './verdict.ts';

interface Edits {
  readonly course?: DatedCourse;
  /** Replaces a stored result. */
  readonly result?: (stored: Result) => Result;
}

/** Nothing is written. Like any open book, the copy throws `PrivateFolderError` where it doesn't fit the tables. */
export function bookWith(book: Book, { course = book.course, result = (stored) => stored }: Edits): Book {
  const results: ListResults = (...args) =>
    listResults(...args).map((own) => ({
      ...own,
      read: (errors) => own.read(errors).map((one) => ({ ...one, result: result(one.result) })),
    }));
  return { ...openBook(book.folder, course, { results }), now: book.now };
}

/** Texts for staff, by name. A value that doesn't exist is undefined. */
type Values = Readonly<Record<string, string | undefined>>;

export type LabStanding = {
  readonly deadline: string;
  readonly resit: string | undefined;
  readonly score: string;
  /** The part of `score` that enters the grades, such as `80.00 (passed)`. */
  readonly result: string;
  readonly state: 'held back' | 'held back for now' | 'not final' | 'final' | undefined;
};

/** What the report shows about a student, as texts that can be compared. */
export interface Standing {
  readonly labs: ReadonlyMap<string, LabStanding>;
  readonly grades: Values;
}

/** A lab's state depends on its findings, so the caller gives it in `states`. */
export function standingOf(
  book: Book,
  grades: Grades,
  states?: ReadonlyMap<string, LabStanding['state']>,
): Standing {
  return {
    labs: new Map(grades.labs.map((one) => [one.lab, labStanding(book, one, states?.get(one.lab))])),
    grades: {
      'lab grade': grades.grade.grade?.toFixed2(),
      'lab part': formatPassed(grades.labPartPassed),
      'final grade': givenFinal(grades)?.toFixed2(),
      letter: grades.letter,
      course: formatPassed(grades.finalPassed),
    },
  };
}

function labStanding(book: Book, one: LabAssessment, state?: LabStanding['state']): LabStanding {
  return {
    deadline: plainTime(one.dueDates.deadline.local),
    resit: one.resits.map((resit) => describeResit(book, resit)).join(' and ') || undefined,
    score: describeScore(one),
    result: `${scoreOf(one)?.toFixed2() ?? 'exempt'} (${formatPassed(one.isWaiting ? undefined : one.passed)})`,
    state,
  };
}

function describeResit({ course }: Book, { from, until, cap }: Resit): string {
  // Its start is the last instant before it.
  const start = localTime(from.add({ milliseconds: 1 }), course.timeZone);
  return `from ${start} until ${plainTime(until)}${cap === undefined ? '' : `, for at most ${cap} points`}`;
}

export interface Difference {
  /** Undefined for a grade of the whole term. */
  readonly lab: string | undefined;
  readonly name: string;
  /** Such as `80.00 → 75.00`. */
  readonly text: string;
}

/** Those of the labs come first. */
export function differences(before: Standing, after: Standing): Difference[] {
  const among = (lab: string | undefined, old: Values = {}, now: Values = {}): Difference[] =>
    Object.keys({ ...old, ...now })
      .filter((name) => old[name] !== now[name])
      .map((name) => ({ lab, name, text: `${old[name] ?? 'none'} → ${now[name] ?? 'none'}` }));
  const labs = [...new Set([...before.labs.keys(), ...after.labs.keys()])];
  return [
    ...labs.flatMap((lab) => among(lab, before.labs.get(lab), after.labs.get(lab))),
    ...among(undefined, before.grades, after.grades),
  ];
}

/** The scores in a lab, with names only if they differ. */
export function describeScores(
  book: Book,
  records: readonly StudentRecord[],
  lab: string,
  hasDeadline = false,
): string {
  const scores = groupBy(records, (record) => {
    const assessment = gradesOf(book.course, record).labs.find((one) => one.lab === lab);
    if (assessment === undefined) return 'exempt';
    const { deadline, score } = labStanding(book, assessment);
    return hasDeadline ? `due ${deadline}, ${score}` : score;
  });
  return [...scores]
    .map(([text, same]) =>
      scores.size === 1 ? text : `${same.map(({ login }) => login).join(', ')}: ${text}`,
    )
    .join('; ');
}
