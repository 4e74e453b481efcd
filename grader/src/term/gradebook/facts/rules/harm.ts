/** Whether a change of the rules makes work that is already collected worse off. */

import { isDeepStrictEqual } from 'node:util';
import type { DatedCourse } from '../../../../course/policy/course.ts';
import type {
  Grades,
  LabAssessment,
  LabSubmissions,
  StudentRecord,
} from '../../../../course/policy/grades/assessment.ts';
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
  /** Undefined for the lab grade. */
  readonly lab: string | undefined;
  /** Such as `late days 0 → 7`. */
  readonly text: string;
}

/** Undefined if the term's tables don't fit the `next` rules. Tables that fit only these leave nothing to compare. */
export function harmOf(folder: string, old: DatedCourse, next: DatedCourse): Harm[] | undefined {
  // The tables may already have rows for a new lab.
  const added = next.labs.filter(({ id }) => old.labs.every((lab) => lab.id !== id));
  const after = unlessInvalid(() => openBook(folder, next));
  const before = after && unlessInvalid(() => openBook(folder, { ...old, labs: [...old.labs, ...added] }));
  if (after === undefined) return undefined;
  if (before === undefined) return [];
  return unlessInvalid(() => before.students.flatMap(({ login }) => harmTo(before, after, login)));
}

function harmTo(before: Book, after: Book, login: string): Harm[] {
  const collected = before.workOf(login).filter(({ pushes, graded }) => pushes.length + graded.length > 0);
  if (collected.length === 0) return [];
  const labs = collected.map(({ lab }) => lab);
  const isPending = collected.some(({ ungraded }) => ungraded.length > 0);
  // Work that isn't graded yet may get full points, or just enough.
  const cases: readonly (Supposed | undefined)[] = isPending
    ? [undefined, () => FULL, (lab) => highestFailing(passMarkOf(before.course, lab)) + 1]
    : [undefined];
  const found = cases.flatMap((points) => {
    const supposed = points === undefined ? new Map() : supposedWork(before, login, points);
    return differences(
      gradesWith(before, login, labs, supposed),
      gradesWith(after, login, labs, supposed),
      labs,
    );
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

function differences(before: Grades, after: Grades, labs: readonly string[]): Omit<Harm, 'login'>[] {
  const ofLabs = labs.flatMap((lab) => {
    const [old, now] = [before, after].map((grades) => grades.labs.find((one) => one.lab === lab));
    const text = old && (now === undefined ? 'is no longer in the course' : harmIn(old, now));
    return text === undefined ? [] : { lab, text };
  });
  if (ofLabs.length > 0) return ofLabs;
  const [old, now] = [before.grade, after.grade];
  if (old.grade && now.grade && old.grade.exceeds(now.grade))
    return [{ lab: undefined, text: 'the lab grade so far falls' }];
  return old.passed && now.passed === false
    ? [{ lab: undefined, text: 'the lab grade so far no longer passes' }]
    : [];
}

function harmIn(old: LabAssessment, now: LabAssessment): string | undefined {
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
