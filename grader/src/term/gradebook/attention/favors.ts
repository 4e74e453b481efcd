import type { DatedCourse } from '../../../course/policy/course.ts';
import { decisiveFavors, type Favor, harmfulFavors } from '../../../course/policy/favors.ts';
import { gradesOf, type StudentRecord } from '../../../course/policy/grades.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { Found } from './finding.ts';
import type { Remedy } from './remedy.ts';

/** A favor makes another submission count, and the student is worse off for it. */
export function costlyFavors({ login, assessment }: StudentLab, { course, recordOf }: Book): Found[] {
  const { lab, line, submissions, counted, choice, adjustment } = assessment;
  const mayDiffer = line.ledger.days > 0 || submissions.length > 1 || adjustment.rows.length > 0;
  if (!mayDiffer || (choice !== undefined && line.ledger.days === 0)) return [];
  // This reads no results of other labs.
  if (decisiveFavors(course, recordOf(login, lab)).length === 0) return [];
  return harmfulFavors(course, recordOf(login), lab).map((favor) => ({
    kind: 'costly-favor',
    subject: `${favor.name} ${counted.submission?.first.commit ?? ''}`,
    text: `the result would be better without ${favor.source}, which makes another submission count`,
    remedies: choiceAgainst(course, recordOf(login), favor, lab),
  }));
}

/** The submission that would count without a favor, if choosing it ends the harm in the lab `harmed`. */
function choiceAgainst(course: DatedCourse, record: StudentRecord, favor: Favor, harmed: string): Remedy[] {
  const { lab = harmed } = favor;
  const { submission } = gradesOf(course, favor.without()).labs.find((one) => one.lab === lab)?.counted ?? {};
  if (submission?.at === undefined) return [];
  const { commit } = submission.first;
  const work = new Map(record.work).set(lab, {
    submissions: record.work.get(lab)?.submissions ?? [],
    choice: { commit, reason: '', source: '' },
  });
  if (harmfulFavors(course, { ...record, work }, harmed).some(({ name }) => name === favor.name)) return [];
  return [
    { type: 'choose', commit, ...(lab !== harmed && { lab, label: `Count ${submission.points} in ${lab}` }) },
  ];
}
