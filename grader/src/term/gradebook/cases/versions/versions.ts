/** Rules about which version of the code counts. */

import { isChosen } from '../../../../course/policy/grades/choice.ts';
import { gradesOf } from '../../../../course/policy/grades/grades.ts';
import { tooLateText } from '../../../../course/policy/grades/late-text.ts';
import type { Submission } from '../../../../course/policy/submissions.ts';
import { withWork } from '../../../../course/policy/what-if/edits.ts';
import { isInWindow } from '../../../../course/policy/windows.ts';
import { formatCount as countOf } from '../../../../plain-text.ts';
import type { Book } from '../../facts/book/book.ts';
import { pendingRows } from '../../facts/book/pending.ts';
import { timesOf } from '../../facts/tables/submissions.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import { platformRules } from '../platform-rules.ts';
import { rowName, timeRemedy, versionName } from '../version-text.ts';

/** The reasons why the version that counts isn't known yet. */
export function unknownVersion(own: StudentLab, book: Book): Found[] {
  const { assessment, work } = own;
  const { because, submission } = assessment.counted;
  const found: Found[] = [];
  for (const row of pendingRows(book.course, assessment, work))
    found.push({
      kind: 'not-graded',
      subject: row.commit,
      text: `not graded yet: ${rowName(book, row)} (${row.source})${row.submittedAt === undefined ? ', which has no time' : ''}`,
      remedies: [{ type: 'grade' }],
    });
  const mayCount = (one: Submission): boolean =>
    one === submission ||
    (book.course.counts === 'best' && because !== 'chosen' && one.points > (submission?.points ?? Infinity));
  for (const one of assessment.submissions.filter(({ trusted }) => !trusted)) {
    const { commit, at } = one.first;
    // That finding also offers the times that fit.
    if (
      at
        ? !mayCount(one)
        : platformRules()
            .undecidedTimes(own, book)
            .some(({ subject }) => subject === commit)
    )
      continue;
    const text = at
      ? `the submission time is only the date of commit ${commit.slice(0, 12)}, which can be set to anything`
      : `${versionName(book, work, one)} has no submission time`;
    found.push({ kind: 'no-time', subject: commit, text, remedies: [timeRemedy(work, commit)] });
  }
  return found;
}

export function ignoredSubmissions({ assessment, work }: StudentLab, { course }: Book): Found[] {
  const { counted, dueDates } = assessment;
  // `deadline` doesn't grade these pushes, but during the term they can mean that an extension is missing.
  const skipped =
    course.slipDays.maxLateDays === undefined
      ? []
      : work.ungraded.filter(
          (row) =>
            row.submittedAt !== undefined && !assessment.windows.some((one) => isInWindow(one, timesOf(row))),
        );
  const count = counted.tooLate.length + skipped.length;
  if (count === 0) return [];
  const text = `${countOf(count, 'submission')} ${tooLateText(course, dueDates)} ignored`;
  return [{ kind: 'too-late', text }];
}

/** No row makes a submission go away, so this is only a note. */
export function costlySubmissions({ login, assessment, grades }: StudentLab, book: Book): Found[] {
  const { lab, line, resit } = assessment;
  const { grade, extraDays } = grades.grade;
  if (line.ledger.days === 0 || extraDays === 0 || resit !== undefined || grade === undefined) return [];
  const ofResits = assessment.submissions.filter(({ arrival }) =>
    assessment.windows.some((one) => one.resit && isInWindow(one, arrival)),
  );
  const without = gradesOf(book.course, withWork(book.recordOf(login), lab, ofResits)).grade.grade;
  if (without === undefined || !without.exceeds(grade)) return [];
  const butFailed = line.passed ? ', but the lab would not be passed' : '';
  const text = `the late submission lowers the lab grade: without it, the grade would be ${without.toFixed2()} instead of ${grade.toFixed2()}${butFailed}`;
  return [
    { kind: 'costly-late-submission', subject: assessment.counted.submission?.first.commit ?? '', text },
  ];
}

/** Her page advises a merge if nothing is submitted. If the merged work fails and lowers her grade, a person sees that before it is final. */
export function costlyMerges(one: StudentLab, book: Book): Found[] {
  const { line, counted, submissions } = one.assessment;
  const [first] = submissions;
  if (line.passed || first === undefined || first !== counted.submission) return [];
  if (first.arrival.writtenAt === first.arrival.at) return [];
  // `one` may have the grades of only some labs.
  const grades = gradesOf(book.course, book.recordOf(one.login));
  return costlySubmissions({ ...one, grades }, book).map((found) => ({
    ...found,
    kind: 'worse-late-version',
    text: 'the merged work fails the lab, and its late days cost more than its points give',
    remedies: [{ type: 'extension' }, { type: 'confirm', label: 'Keep its late days' }],
  }));
}

/** A choice doesn't overrule an attempt that it didn't see. */
export function idleChoices({ assessment: { choice, counted } }: StudentLab): Found[] {
  if (choice === undefined || isChosen(choice, counted.submission)) return [];
  const text = `another attempt is better than the choice in ${choice.source}, and counts; to overrule it, enter the choice again`;
  return [{ kind: 'grading-note', text }];
}
