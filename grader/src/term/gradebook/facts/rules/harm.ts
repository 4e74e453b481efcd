/** Whether a change of the rules makes work that is already collected worse off. */

import { isDeepStrictEqual } from 'node:util';
import type { DatedCourse } from '../../../../course/policy/course.ts';
import type { Grades, LabSubmissions, StudentRecord } from '../../../../course/policy/grades/assessment.ts';
import { gradesOf, scoreOf } from '../../../../course/policy/grades/grades.ts';
import { highestFailing, passMarkOf } from '../../../../course/policy/pass-mark.ts';
import { Rational } from '../../../../course/policy/rational.ts';
import type { Submission } from '../../../../course/policy/submissions.ts';
import { FULL, supposedPush } from '../../../../course/policy/what-if/repairs.ts';
import { unlessInvalid } from '../../../../usage-error.ts';
import { groupBy } from '../../../lookup.ts';
import type { Book } from '../book/book.ts';
import { openBook } from '../book/book.ts';
import { pendingRows } from '../book/pending.ts';
export interface Harm {
  readonly login: string;
  /** Undefined for a grade of the whole term. */
  readonly lab: string | undefined;
  /** Such as `late days 0 → 7`. */
  readonly text: string;
}

/** Undefined if the term's tables don't fit the `next` rules. */
export function harmOf(folder: string, old: DatedCourse, next: DatedCourse): Harm[] | undefined {
  return unlessInvalid(() => {
    const after = openBook(folder, next);
    const before =
      unlessInvalid(() => openBook(folder, old)) ??
      unlessInvalid(() => openBook(folder, withLabsOf(next, old)));
    return after.students.flatMap(({ login }) => {
      if (before !== undefined) return harmTo(before, after, login);
      const text = "the effect is unknown, because the tables don't fit the earlier rules";
      return collectedLabs(after, login).map((lab) => ({ login, lab, text }));
    });
  });
}

/** The tables may already have rows for a new lab, or for new group work. */
function withLabsOf(next: DatedCourse, old: DatedCourse): DatedCourse {
  const labs = next.labs.map((lab) => ({
    ...(old.labs.find(({ id }) => id === lab.id) ?? lab),
    work: lab.work,
  }));
  return { ...old, labs };
}

function collectedLabs(book: Book, login: string): string[] {
  return book
    .workOf(login)
    .flatMap(({ lab, pushes, graded }) => (pushes.length + graded.length > 0 ? lab : []));
}

function harmTo(before: Book, after: Book, login: string): Harm[] {
  const labs = collectedLabs(before, login);
  if (labs.length === 0) return [];
  const isPending = before.workOf(login).some(({ ungraded }) => ungraded.length > 0);
  // Work that isn't graded yet may get full points, or just enough.
  const cases: readonly (Supposed | undefined)[] = isPending
    ? [undefined, () => FULL, (lab) => highestFailing(passMarkOf(before.course, lab)) + 1]
    : [undefined];
  const found = cases.flatMap((points): Omit<Harm, 'login'>[] => {
    const supposed = points === undefined ? new Map() : supposedWork(before, login, points);
    const [old, now] = [gradesWith(before, login, labs, supposed), gradesWith(after, login, labs, supposed)];
    const ofLabs = labs.flatMap((lab) => {
      const text = harmInLab(old, now, lab);
      return text === undefined ? [] : { lab, text };
    });
    const text = ofLabs.length === 0 ? harmInTerm(old, now, after.course) : undefined;
    return text === undefined ? ofLabs : [{ lab: undefined, text }];
  });
  const regraded: Omit<Harm, 'login'>[] = labs
    .filter((lab) => isGradedDifferently(before.course, after.course, lab))
    .map((lab) => ({ lab, text: 'is graded with other stages or a new safety limit' }));
  // The first case that shows a harm describes it.
  return [...groupBy([...found, ...regraded], ({ lab = '' }) => lab).values()].map(([first]) => ({
    login,
    ...first,
  }));
}

/** The points of ungraded work in a lab. */
type Supposed = (lab: string) => number;

function supposedWork(book: Book, login: string, points: Supposed): Map<string, readonly Submission[]> {
  const { labs } = gradesOf(book.course, recordOf(book, login));
  return new Map(
    book.workOf(login).map((work) => {
      const pending = labs.flatMap((one) =>
        one.lab === work.lab ? pendingRows(book.course, one, work) : [],
      );
      const pushes = pending.flatMap(({ submittedAt, writtenAt }) =>
        submittedAt === undefined ? [] : supposedPush(submittedAt, points(work.lab), writtenAt),
      );
      return [work.lab, pushes];
    }),
  );
}

/** The grades as if the course had only these labs. */
function gradesWith(
  book: Book,
  login: string,
  labs: readonly string[],
  supposed: ReadonlyMap<string, readonly Submission[]>,
): Grades {
  const record = recordOf(book, login);
  const work = [...record.work].map(([lab, own]): [string, LabSubmissions] => [
    lab,
    { ...own, submissions: [...own.submissions, ...(supposed.get(lab) ?? [])] },
  ]);
  const others = book.course.labs.flatMap(({ id }) =>
    labs.includes(id) ? [] : { lab: id, reason: '', source: '' },
  );
  return gradesOf(book.course, {
    ...record,
    work: new Map(work),
    exemptions: [...record.exemptions, ...others],
  });
}

/** A choice can name work that isn't graded yet. */
function recordOf(book: Book, login: string): StudentRecord {
  return (
    unlessInvalid(() => book.recordOf(login)) ??
    book.course.labs.reduce((plain, { id }) => plain.withoutChoicesIn(id), book).recordOf(login)
  );
}

function harmInTerm(old: Grades, now: Grades, { letters = {} }: DatedCourse): string | undefined {
  if (now.grade.grade && old.grade.grade?.exceeds(now.grade.grade)) return 'the lab grade so far falls';
  const isLower = (letters[old.letter ?? ''] ?? 0) > (letters[now.letter ?? ''] ?? Infinity);
  if (isLower || (now.final && old.final?.exceeds(now.final))) return 'the final grade so far falls';
  const isLost =
    (old.grade.passed && now.grade.passed === false) || (old.finalPassed && now.finalPassed === false);
  return isLost ? 'the grade so far no longer passes' : undefined;
}

function harmInLab(before: Grades, after: Grades, lab: string): string | undefined {
  const [old, now] = [before, after].map(({ labs }) => labs.find((one) => one.lab === lab));
  if (old === undefined || now === undefined) return 'is no longer in the course';
  const [was, is] = [old.line.ledger, now.line.ledger];
  if (old.counted.submission && !now.counted.submission && !now.exemption) return 'the work no longer counts';
  if (is.days > was.days) return `late days ${was.days} → ${is.days}`;
  if (is.extra > was.extra) return `extra days ${was.extra} → ${is.extra}`;
  if (scoreOf(old)?.exceeds(scoreOf(now) ?? Rational.of(FULL))) return 'the score falls';
  const isLost = (old.passed && !now.passed) || (old.line.passed && !now.line.passed);
  return isLost ? 'it may no longer pass' : undefined;
}

function isGradedDifferently(old: DatedCourse, next: DatedCourse, lab: string): boolean {
  const [before, after] = [old, next].map(({ labs }) => labs.find(({ id }) => id === lab)?.stages ?? {});
  return !isDeepStrictEqual(before, after) || (next.safetyLimit === true && !old.safetyLimit);
}
