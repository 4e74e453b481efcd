/** Derives each student's grades and findings from the book, for the report and the plan. */

import type { DatedCourse } from '../../../../course/policy/course.ts';
import { finalParts } from '../../../../course/policy/grades/final-grade.ts';
import { type Grades, gradesOf } from '../../../../course/policy/grades/grades.ts';
import { isPractice } from '../../../../course/policy/grades/lab-grade.ts';
import { withOutlook } from '../../../../course/policy/grades/outlook.ts';
import { once } from '../../../lookup.ts';
import type { Book, OwnerWork } from '../../facts/book/book.ts';
import type { Graded } from '../../facts/results/results.ts';
import type { Release } from '../../facts/tables/releases.ts';
import type { Student } from '../../facts/tables/roster.ts';
import { awaitedBy } from '../../grades/age/awaited.ts';
import type { Unseen } from '../../grades/age/sources.ts';
import { knowsItsAge } from '../../grades/age/sources.ts';
import { untilFinal } from '../../grades/age/until-final.ts';
import { type ShownScore, shownScore } from '../../grades/score.ts';
import { type StudentLab, studentLab } from '../../grades/student-lab.ts';
import type { Finding } from '../finding.ts';
import { doubtOf } from '../holds/doubts.ts';
import { concernsGrade, openCases } from '../holds/open-cases.ts';
import { BLOCKING, findingsOf } from '../holds/rules.ts';
import { isNote } from '../list.ts';
import { ruleEffects } from './rule-effects.ts';

/** One lab of one student in the report. */
export interface StudentLabEntry extends StudentLab {
  readonly student: Student;
  readonly score: ShownScore;
  readonly findings: readonly Finding[];
  /** The findings that hold the student back. */
  readonly blockers: readonly Finding[];
  readonly awaited: Unseen | undefined;
  /** All is settled, except for a request or a suspicion. */
  readonly isDisputed: boolean;
  /** All work was seen and graded, and nothing about it needs a decision. */
  readonly isFinal: boolean;
}

/** One student in the report. */
export interface StudentEntry {
  readonly student: Student;
  readonly grades: Grades;
  readonly labs: readonly StudentLabEntry[];
  /** All labs that count are final, and no missing mark, approval, exam or answer could change the outcome. */
  readonly isFinal: boolean;
  /** How a yes to the edited rules would change the grade. */
  readonly ruleEffects: readonly string[];
  /** An exemption can lower the lab grade. Undefined for students without exemptions. */
  readonly withoutExemptions: Grades | undefined;
}

/** All grades of a term. */
export interface Term {
  readonly book: Book;
  /** In the order of the roster. */
  readonly students: readonly StudentEntry[];
  readonly labs: readonly LabEntry[];
}

/** One lab in the report. */
export interface LabEntry extends Readonly<DatedCourse['labs'][number]> {
  /** The last release of the lab. */
  readonly release: Release | undefined;
  /** All students or groups, including those without a submission. */
  readonly owners: readonly OwnerEntry[];
}

/** The work of a student or group on one lab. */
export interface OwnerEntry {
  readonly work: OwnerWork;
  /** Each result that counts for at least one member. */
  readonly counted: readonly Graded[];
  readonly members: readonly StudentEntry[];
  /** This lab of each member. */
  readonly labs: readonly StudentLabEntry[];
}

/** The grades of a term. Each is computed when it is first needed, so a page about one student is fast in a large class. */
export function termOf(book: Book): Term {
  const students = book.students.map((student) => studentEntry(book, student));
  const members = new Map<OwnerWork, readonly StudentEntry[]>();
  for (const entry of students) {
    for (const work of book.workOf(entry.student.login))
      members.set(work, (members.get(work) ?? []).concat(entry));
  }
  const labs = book.course.labs.map(
    (lab): LabEntry => ({
      ...lab,
      release: book.releases.findLast((one) => one.lab === lab.id),
      owners: book.work
        .filter((one) => one.lab === lab.id)
        .map((one) => ownerEntry(one, members.get(one) ?? [])),
    }),
  );
  return { book, students, labs };
}

function studentEntry(book: Book, student: Student): StudentEntry {
  const { course } = book;
  const effects = once(() => ruleEffects(book, student.login));
  const computed = once(() => {
    const record = book.recordOf(student.login);
    const known = gradesOf(course, record);
    const entries = known.labs.map(({ lab }) => {
      const one = studentLab(book, student.login, lab, known);
      const findings = findingsOf(book, one, BLOCKING);
      const [doubt, awaited] = [doubtOf(book, one, findings), awaitedBy(book, one)];
      const isSettled = !doubt && !awaited && !findings.some(({ category }) => BLOCKING.includes(category));
      const cases = isSettled ? openCases(book, one) : [];
      const isFinal =
        isSettled &&
        !cases.some((found) => concernsGrade(book, one, found)) &&
        findingsOf(book, one, ['failure']).every(isNote);
      const blockers = findings.filter(({ isBlocking }) => isBlocking);
      return {
        lab,
        findings,
        doubt,
        state: { blockers, awaited, isDisputed: cases.length > 0, isFinal },
      };
    });
    const doubts = new Map(entries.flatMap(({ lab, doubt }) => (doubt ? [[lab, doubt]] : [])));
    const hasOtherMarks = entries.some(({ findings }) => findings.some(({ isAboutMarks }) => isAboutMarks));
    const marks = hasOtherMarks ? new Map() : record.marks;
    const open = entries.flatMap(({ lab, state }) => (state.isFinal || isPractice(course, lab) ? [] : lab));
    const withDoubts = (grades: Grades): Grades => {
      const outlook = doubts.size === 0 ? grades : withOutlook(course, grades, marks, doubts);
      if (effects().length > 0)
        return {
          ...outlook,
          // As in `untilFinal`, a failure is open while something can still end it.
          labPartPassed: outlook.labPartPassed || undefined,
          final: undefined,
          letter: undefined,
          finalPassed: undefined,
        };
      return open.length > 0 && knowsItsAge(book)
        ? untilFinal(course, outlook, marks, doubts, open)
        : outlook;
    };
    const grades = withDoubts(known);
    const hasMarks = finalParts(course).every(({ name, share }) => share === 0 || marks.has(name));
    const isFinal =
      open.length === 0 &&
      grades.finalPassed !== undefined &&
      (course.letters ? grades.letter !== undefined : hasMarks || !grades.finalPassed);
    const labs = entries.map(({ lab, state }) =>
      studentLabEntry(book, student, studentLab(book, student.login, lab, grades), state),
    );
    const withoutExemptions =
      record.exemptions.length === 0
        ? undefined
        : withDoubts(gradesOf(course, { ...record, exemptions: [] }));
    return { grades, labs, isFinal, withoutExemptions };
  });
  return {
    student,
    get grades() {
      return computed().grades;
    },
    get labs() {
      return computed().labs;
    },
    get isFinal() {
      return computed().isFinal;
    },
    get ruleEffects() {
      return effects();
    },
    get withoutExemptions() {
      return computed().withoutExemptions;
    },
  };
}

function studentLabEntry(
  book: Book,
  student: Student,
  one: StudentLab,
  state: Pick<StudentLabEntry, 'blockers' | 'awaited' | 'isDisputed' | 'isFinal'>,
): StudentLabEntry {
  const findings = once(() => findingsOf(book, one));
  return {
    student,
    score: shownScore(one.release, one.login, one.assessment),
    get findings() {
      return findings();
    },
    ...one,
    ...state,
  };
}

function ownerEntry(work: OwnerWork, members: readonly StudentEntry[]): OwnerEntry {
  const labs = once(() => labsOf(members, [work.lab]));
  const counted = once(() => [...new Set(labs().flatMap(({ graded }) => graded ?? []))]);
  return {
    work,
    members,
    get labs() {
      return labs();
    },
    get counted() {
      return counted();
    },
  };
}

/** Some labs of some students, ordered by student. */
export function labsOf(students: readonly StudentEntry[], labs: readonly string[]): StudentLabEntry[] {
  return students.flatMap((entry) => entry.labs.filter(({ work }) => labs.includes(work.lab)));
}
