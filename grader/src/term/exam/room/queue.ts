import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { listedLabNumbers } from '../../../course/catalogue.ts';
import type { Course } from '../../../course/policy/course.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { KINDS, type Question } from '../../../feedback/questions/question.ts';
import {
  type Attempt,
  adjustmentsOf,
  attemptsIn,
  decisiveExam,
  oncePerBook,
  packetId,
  type StudentEntry,
  type StudentLabEntry,
  type Term,
} from '../../gradebook/gradebook.ts';
import { isCurrent, packetFile, savedExam } from '../draw.ts';
import { DEFAULT_MINUTES, planExam } from '../plan.ts';
import { replayCommandLine } from '../replay-command.ts';
import { type Draft, openDrafts, questionId } from '../saved-drafts.ts';
import type { Exam } from '../saved-packet.ts';

const labsWithFolder = oncePerBook(({ course }) => {
  const numbers = listedLabNumbers(course);
  return course.labs.filter(({ id }) => numbers.includes(labNumber(id)));
});

export interface Examinee {
  readonly entry: StudentEntry;
  readonly attempts: readonly Attempt[];
  readonly isPassed: boolean;
  readonly labs: readonly StudentLabEntry[];
}

export interface Entry {
  /** The same for the same question, also after the questions are prepared again. */
  readonly id: string;
  readonly lab: string;
  readonly question: Question;
  readonly exam: Exam;
  readonly own: StudentLabEntry;
}

/** What a student can be asked. */
export interface Agenda {
  readonly course: Course;
  /** A lab has no exam until the questions for this attempt are prepared. */
  readonly labs: readonly { readonly own: StudentLabEntry; readonly exam: Exam | undefined }[];
  readonly entries: readonly Entry[];
  /** The entries of the ready exam. */
  readonly plan: readonly Entry[];
  readonly minutes: number;
  /** An examiner has begun this attempt, so its questions stay. */
  readonly isOpen: boolean;
}

/** The labs that an exam is about: those that have groups or points or, without any, all. */
export function examinedLabs({ book }: Term): string[] {
  const labs = labsWithFolder(book);
  const major = labs.filter(({ work, grading }) => work === 'group' || grading === 'points');
  return (major.length > 0 ? major : labs).map(({ id }) => id);
}

/** Another lab is examined too once `oral --lab` has written a packet for it. */
export function examineeOf(term: Term, entry: StudentEntry): Examinee {
  const rows = adjustmentsOf(term.book, entry.student.login);
  const examined = examinedLabs(term);
  const labs = entry.labs.filter(
    (own) =>
      own.graded !== undefined &&
      (examined.includes(own.work.lab) || existsSync(packetFile(join(term.book.folder, 'oral'), own))),
  );
  const attempts = attemptsIn(rows).filter(({ isOral }) => isOral);
  return { entry, labs, attempts, isPassed: decisiveExam(rows)?.outcome === 'passed' };
}

export function agendaOf({ book }: Term, examinee: Examinee): Agenda {
  const labs = examinee.labs.map((own) => {
    const exam = savedExam(join(book.folder, 'oral'), own);
    return { own, exam: isCurrent(exam, book, own) ? exam : undefined };
  });
  const entries = labs.flatMap(({ own, exam }) => {
    const { lab } = own.work;
    return (
      exam?.questions.map((question) => ({ id: questionId(lab, question), lab, question, exam, own })) ?? []
    );
  });
  const minutes = book.course.oralExamMinutes ?? DEFAULT_MINUTES;
  return {
    course: book.course,
    labs,
    entries,
    plan: planExam(entries, minutes),
    minutes,
    isOpen: openDrafts(book, examinee.entry.student.login).length > 0,
  };
}

/**
 * Once an exam has begun, a lab that is prepared later must not change its plan. The draft then has all questions of the plan for the
 * labs that were prepared at the time.
 */
export function continuing(agenda: Agenda, { answers }: Draft): Agenda {
  const { entries, minutes } = agenda;
  const labs = new Set(entries.filter(({ id }) => id in answers).map(({ lab }) => lab));
  const subsets: string[][] = [[]];
  for (const lab of labs) subsets.push(...subsets.map((some) => [...some, lab]));
  const begun = subsets
    .sort((a, b) => b.length - a.length)
    .map((some) =>
      planExam(
        entries.filter(({ lab }) => some.includes(lab)),
        minutes,
      ),
    )
    .find((plan) => plan.length > 0 && plan.every(({ id }) => id in answers));
  return { ...agenda, plan: begun ?? agenda.plan };
}

/** The command that repeats the question's run, if it has one. */
export function replayOf(privateFolder: string, { lab, question, exam, own }: Entry): string | undefined {
  const packet = packetId({ lab, group: own.work.owner, login: own.login });
  return question.run && replayCommandLine(privateFolder, packet, exam.questions.indexOf(question) + 1);
}

/** How the record names a question. */
export function topicOf(lab: string, { kind, topic }: Question): string {
  return `${labName(lab)}, ${KINDS[kind].title.replace('?', '')}: ${topic}`;
}

/** Also if no bug was planted: the jail may have been too slow, or the repository out of reach. */
export function needsQuestions(exam: Exam | undefined): boolean {
  return !exam?.questions.some(({ kind }) => kind === 'planted-bug');
}
