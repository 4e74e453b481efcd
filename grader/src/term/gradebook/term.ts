import type { DatedCourse } from '../../course/policy/course.ts';
import { type Grades, gradesOf } from '../../course/policy/grades.ts';
import { type Doubt, withOutlook } from '../../course/policy/outlook.ts';
import { once } from '../lookup.ts';
import { doubtOf } from './attention/doubts.ts';
import type { Finding } from './attention/finding.ts';
import { BLOCKING, findingsOf } from './attention/rules.ts';
import type { Book, OwnerWork } from './book/book.ts';
import type { Graded } from './results/results.ts';
import { type BestGrade, bestGrade } from './scores/best-grade.ts';
import { type ShownScore, shownScore } from './scores/score.ts';
import { type StudentLab, studentLab } from './scores/student-lab.ts';
import type { Release } from './tables/releases.ts';
import type { Student } from './tables/roster.ts';

/** One lab of one student in the report. */
export interface StudentLabEntry extends StudentLab {
  readonly student: Student;
  readonly score: ShownScore;
  readonly findings: readonly Finding[];
  /** The findings that hold the student back. */
  readonly blockers: readonly Finding[];
}

/** One student in the report. */
export interface StudentEntry {
  readonly student: Student;
  readonly grades: Grades;
  readonly labs: readonly StudentLabEntry[];
  /** The grades with the best choice of submissions. A function, because it is slow and only reports need it. */
  readonly best: () => BestGrade;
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
  const computed = once(() => {
    const record = book.recordOf(student.login);
    const known = gradesOf(course, record);
    const entries = known.labs.map(({ lab }) => {
      const one = studentLab(book, student.login, lab, known);
      const findings = findingsOf(book, one, BLOCKING);
      return { one, findings, blockers: findings.filter(({ isBlocking }) => isBlocking) };
    });
    const doubts = new Map<string, Doubt>();
    const hasOtherMarks = entries.some(({ findings }) => findings.some(({ isAboutMarks }) => isAboutMarks));
    for (const { one, findings } of entries) {
      const doubt = doubtOf(book, one, findings);
      if (doubt !== undefined) doubts.set(one.work.lab, doubt);
    }
    const withDoubts = (grades: Grades): Grades =>
      doubts.size === 0
        ? grades
        : withOutlook(course, grades, hasOtherMarks ? new Map() : record.marks, doubts);
    const grades = withDoubts(known);
    const labs = entries.map(({ one, blockers }) =>
      studentLabEntry(book, student, studentLab(book, one.login, one.work.lab, grades), blockers),
    );
    const withoutExemptions =
      record.exemptions.length === 0
        ? undefined
        : withDoubts(gradesOf(course, { ...record, exemptions: [] }));
    return { grades, labs, withoutExemptions, withDoubts };
  });
  return {
    student,
    get grades() {
      return computed().grades;
    },
    get labs() {
      return computed().labs;
    },
    get withoutExemptions() {
      return computed().withoutExemptions;
    },
    best: once(() => bestGrade(book, student.login, computed().withDoubts)),
  };
}

function studentLabEntry(
  book: Book,
  student: Student,
  one: StudentLab,
  blockers: readonly Finding[],
): StudentLabEntry {
  const findings = once(() => findingsOf(book, one));
  return {
    ...one,
    student,
    get score() {
      return shownScore(one.release, one.login, one.assessment);
    },
    get findings() {
      return findings();
    },
    blockers,
  };
}

function ownerEntry(work: OwnerWork, members: readonly StudentEntry[]): OwnerEntry {
  return {
    work,
    members,
    get labs() {
      return labsOf(members, [work.lab]);
    },
    get counted() {
      return [...new Set(this.labs.flatMap(({ graded }) => graded ?? []))];
    },
  };
}

/** Some labs of some students, ordered by student. */
export function labsOf(students: readonly StudentEntry[], labs: readonly string[]): StudentLabEntry[] {
  return students.flatMap((entry) => entry.labs.filter(({ work }) => labs.includes(work.lab)));
}
