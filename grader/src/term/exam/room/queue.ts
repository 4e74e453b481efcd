import { join } from 'node:path';
import { labNumbers } from '../../../course/catalogue.ts';
import { type Attempt, attemptsIn, decisiveExam } from '../../gradebook/tables/attempts.ts';
import type { StudentEntry, StudentLabEntry, Term } from '../../gradebook/term.ts';
import { isCurrent, savedExam } from '../draw.ts';
import type { Exam } from '../saved-packet.ts';

export interface Examinee {
  readonly entry: StudentEntry;
  readonly attempts: readonly Attempt[];
  readonly isPassed: boolean;
  readonly labs: readonly StudentLabEntry[];
}

/** The labs that an exam is about: the group labs or, in a course without any, all that have points. */
export function examinedLabs({ book: { course } }: Term): string[] {
  const labs = course.labs.filter(({ id }) => labNumbers().some((number) => id === `lab${number}`));
  const choices = [
    labs.filter(({ work }) => work === 'group'),
    labs.filter(({ grading }) => grading === 'points'),
    labs,
  ];
  return choices.find(({ length }) => length > 0)?.map(({ id }) => id) ?? [];
}

export function examineeOf(term: Term, entry: StudentEntry): Examinee {
  const rows = term.book.adjustments.filter(({ login }) => login === entry.student.login);
  const labs = entry.labs.filter(
    ({ work, graded }) => graded !== undefined && examinedLabs(term).includes(work.lab),
  );
  const attempts = attemptsIn(rows).filter(({ isOral }) => isOral);
  return { entry, labs, attempts, isPassed: decisiveExam(rows)?.outcome === 'passed' };
}

/** Undefined until the questions for this attempt are prepared. */
export function examOf({ book }: Term, own: StudentLabEntry): Exam | undefined {
  const exam = savedExam(join(book.folder, 'oral'), own);
  return isCurrent(exam, book, own) ? exam : undefined;
}

/** Also if no bug was planted: the jail may have been too slow, or the repository out of reach. */
export function needsQuestions(exam: Exam | undefined): boolean {
  return !exam?.questions.some(({ kind }) => kind === 'planted-bug');
}
