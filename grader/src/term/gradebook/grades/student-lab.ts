import {
  countedAlone,
  type Grades,
  gradesOf,
  type LabAssessment,
} from '../../../course/policy/grades/grades.ts';
import { UsageError } from '../../../usage-error.ts';
import { once } from '../../lookup.ts';
import type { Book, OwnerWork } from '../facts/book/book.ts';
import type { Graded } from '../facts/results/results.ts';
import { type Release, releaseFor } from '../facts/tables/releases.ts';

/** One lab of one student. */
export interface StudentLab {
  readonly login: string;
  readonly assessment: LabAssessment;
  /** For all labs. Unless `studentLab` was given them, they may lack the submissions of other labs. */
  readonly grades: Grades;
  readonly work: OwnerWork;
  /** The result of the submission that counts. */
  readonly graded: Graded | undefined;
  /** Undefined while the grade is a draft for this student. */
  readonly release: Release | undefined;
}

/** Without `grades`, this reads only the results that decide the lab's score. Throws `UsageError` if the course has no such lab. */
export function studentLab(book: Book, login: string, lab: string, given?: Grades): StudentLab {
  const work = book.workOf(login).find((one) => one.lab === lab);
  if (work === undefined) throw new UsageError(`The course has no ${lab}.`);
  const grades = once(() => given ?? gradesForLab(book, login, lab));
  const assessment = (): LabAssessment => {
    const own = grades().labs.find((one) => one.lab === lab);
    if (own === undefined) throw new RangeError(`the grades have no ${lab}`);
    return own;
  };
  // Questions about a whole class often need only the results that count.
  const alone = given ? undefined : countedAlone(book.course, book.recordOf(login, lab), lab);
  const graded = work.resultOf((alone ?? assessment().counted).submission);
  const release = releaseFor(book.releases, lab, login);
  if (alone === undefined)
    return { login, assessment: assessment(), grades: grades(), work, graded, release };
  return {
    login,
    work,
    graded,
    release,
    get assessment() {
      return assessment();
    },
    get grades() {
      return grades();
    },
  };
}

/** The grades that decide one lab's score. Reads the results of other labs only if their late days can change it. */
function gradesForLab({ course, recordOf }: Book, login: string, lab: string): Grades {
  const alone = gradesOf(course, recordOf(login, lab));
  const { mode, passFail } = course.slipDays;
  const sharesDays =
    (mode === 'lab-score' || passFail === 'fail' || course.counts === 'best') &&
    alone.labs.some(({ line }) => line.ledger.days > 0);
  const hasResit = alone.labs.some((one) => one.lab === lab && one.resits.length > 0);
  return sharesDays || hasResit ? gradesOf(course, recordOf(login)) : alone;
}
