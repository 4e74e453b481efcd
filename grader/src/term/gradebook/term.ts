import { type LabStanding, type Standing, standingOf } from '../../course/policy/standing.ts';
import type { Anomaly } from './anomalies.ts';
import { type BestGrade, bestGrade } from './best-grade.ts';
import type { Book, OwnerWork } from './book.ts';
import { countedLab, type LabReview, reviewOf } from './lab-review.ts';
import { once } from './lookup.ts';
import { type Release, releaseFor } from './releases.ts';
import type { Graded } from './results.ts';
import type { CountedLab, Flag } from './review.ts';
import type { Student } from './roster.ts';
import { type ShownScore, shownScore } from './score.ts';

/** One lab of one student in the report. */
export interface StudentLab extends CountedLab {
  /** Undefined while the grade is a draft for this student. */
  readonly release: Release | undefined;
  readonly score: ShownScore;
  /** The reasons why the lab can't be released yet. */
  readonly blockers: readonly string[];
  readonly flags: readonly Flag[];
  /** Each is also among the blockers or flags. */
  readonly anomalies: readonly Anomaly[];
}

/** One student in the report. */
export interface StudentEntry {
  readonly student: Student;
  readonly standing: Standing;
  readonly labs: readonly StudentLab[];
  /** The grades with the best choice of submissions. A function, because it is slow and only reports need it. */
  readonly best: () => BestGrade;
  /** An exemption can lower the lab grade. Undefined for students without exemptions. */
  readonly withoutExemptions: Standing | undefined;
}

/** All grades of a term. */
export interface Term {
  readonly book: Book;
  /** In the order of the roster. */
  readonly students: readonly StudentEntry[];
  readonly labs: readonly LabEntry[];
}

/** One lab in the report. */
export interface LabEntry {
  readonly id: string;
  readonly title: string;
  readonly deadline: string;
  readonly work: 'individual' | 'group';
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
}

/** The grades of a term. Each is computed when it is first needed, so a page about one student is fast in a large class. */
export function termOf(book: Book): Term {
  const reviews = new Map(book.course.labs.map(({ id }) => [id, reviewOf(book, id)]));
  const students = book.students.map((student) => studentEntry(book, student, reviews));
  const members = new Map<OwnerWork, readonly StudentEntry[]>();
  for (const entry of students) {
    for (const work of book.workOf(entry.student.login))
      members.set(work, (members.get(work) ?? []).concat(entry));
  }
  const labs = book.course.labs.map(
    ({ id, title, deadline, work }): LabEntry => ({
      id,
      title,
      deadline,
      work,
      release: book.releases.findLast(({ lab }) => lab === id),
      owners: book.work.filter(({ lab }) => lab === id).map((one) => ownerEntry(one, members.get(one) ?? [])),
    }),
  );
  return { book, students, labs };
}

function studentEntry(book: Book, student: Student, reviews: ReadonlyMap<string, LabReview>): StudentEntry {
  const { course } = book;
  const grades = once(() => {
    const record = book.recordOf(student.login);
    const standing = standingOf(course, record);
    const labs = standing.labs.flatMap((own) => {
      const review = reviews.get(own.lab);
      return review === undefined ? [] : [studentLab(book, standing, own, review)];
    });
    const withoutExemptions =
      record.exemptions.length === 0 ? undefined : standingOf(course, { ...record, exemptions: [] });
    return { standing, labs, withoutExemptions };
  });
  return {
    student,
    get standing() {
      return grades().standing;
    },
    get labs() {
      return grades().labs;
    },
    get withoutExemptions() {
      return grades().withoutExemptions;
    },
    best: once(() => bestGrade(book, student.login)),
  };
}

function studentLab(book: Book, standing: Standing, own: LabStanding, review: LabReview): StudentLab {
  const one = countedLab(book, standing.login, own);
  const release = releaseFor(book.releases, own.lab, standing.login);
  const reviewed = once(() => ({
    blockers: review.blockersOf(standing, one),
    flags: review.flagsOf(standing, one),
  }));
  return {
    standing: own,
    work: one.work,
    graded: one.graded,
    release,
    get score() {
      return shownScore(release, standing.login, own);
    },
    get blockers() {
      return reviewed().blockers;
    },
    get anomalies() {
      return book.anomaliesOf(standing.login, own);
    },
    get flags() {
      return reviewed().flags;
    },
  };
}

function ownerEntry(work: OwnerWork, members: readonly StudentEntry[]): OwnerEntry {
  return {
    work,
    members,
    get counted() {
      return [...new Set(members.flatMap(({ labs }) => labs.find((one) => one.work === work)?.graded ?? []))];
    },
  };
}
