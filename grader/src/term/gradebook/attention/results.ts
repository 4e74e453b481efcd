/** Rules about how a submission was graded. */

import { FULL_POINTS } from '../../../course/catalogue.ts';
import { gradesOf } from '../../../course/policy/grades.ts';
import { isInResit } from '../../../course/policy/resits.ts';
import type { Submission } from '../../../course/policy/submissions.ts';
import { forStudent } from '../../../judging/result/audience.ts';
import { wasJudged } from '../../../judging/result/final.ts';
import { OTHER_WORK } from '../../../submissions/overlay.ts';
import { whyOutdated } from '../age/results.ts';
import type { Book } from '../book/book.ts';
import { unreadableReason } from '../results/results.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { isResultOfRow, isUpload } from '../tables/submissions.ts';
import type { Found } from './finding.ts';
import type { FindingKind } from './kinds.ts';
import type { Remedy } from './remedy.ts';
import { choices, timeRemedy, versionName } from './version-text.ts';

/** Buttons for the latest submissions. The page of the submission offers all. */
const MAX_CHOICES = 4;

export function unreliableResult({ assessment, graded, work }: StudentLab, book: Book): Found[] {
  if (graded === undefined) return [];

  const { result, grading, key } = graded;
  const found: Found[] = [];
  const add = (kind: FindingKind, text: string, remedies: Remedy[] = [{ type: 'grade' }]): void => {
    found.push({ kind, subject: key, text, remedies });
  };
  const unreadable = unreadableReason(graded)?.replace(/\.$/, '');
  // That has a finding of its own.
  const isCountedUpload =
    assessment.choice === undefined &&
    graded === work.resultOf(assessment.counted.submission) &&
    work.pushes.some((row) => isUpload(row) && isResultOfRow(row, graded));
  // Staff can decide that an unreadable submission counts, with 0 points.
  if (
    unreadable !== undefined &&
    !isCountedUpload &&
    assessment.counted.because !== 'chosen' &&
    !(assessment.resit && assessment.choice)
  )
    add(
      'unreadable',
      `${grading.commit === undefined ? 'upload' : 'commit'} ${(grading.commit ?? key).slice(0, 12)} can't be read (${unreadable})`,
      choices(
        ...assessment.submissions
          .filter((one) => work.resultOf(one) === graded || !assessment.counted.tooLate.includes(one))
          .slice(-MAX_CHOICES),
      ),
    );
  if (result.provisional) add('provisional', 'provisional result: some checks are inconclusive');
  if (result.scope !== 'all') add('public-only', 'hidden checks were not run');
  const outdated = whyOutdated(book, graded);
  if (outdated !== undefined) add('other-conditions', outdated, [{ type: 'grade-lab' }]);
  if (grading.sandbox === 'none') add('no-jail', 'graded without the jail');
  for (const reason of result.unofficial) add('unofficial', `unofficial result: ${reason}`);
  return found;
}

/** Where the best submission counts, the grade also depends on the others: an unreliable one might win with full points. */
export function possiblyBetterResults(one: StudentLab, book: Book): Found[] {
  const { submission, because, tooLate } = one.assessment.counted;
  if (book.course.counts !== 'best' || because === 'chosen' || submission === undefined) return [];
  return one.assessment.submissions.flatMap((other): Found[] => {
    if (other === submission || other.at === undefined) return [];
    const { commit } = other.first;
    const start = `${versionName(book, one.work, other)} may be the best`;
    if (!other.trusted && other.points > submission.points) {
      const text = `${start}: its time is only the date of the commit`;
      return [{ kind: 'untrusted-time', subject: commit, text, remedies: [timeRemedy(one.work, commit)] }];
    }
    const { choice } = one.assessment;
    const isChosen = choice !== undefined && other.commits.some((id) => id.startsWith(choice.commit));
    if (tooLate.includes(other) || isChosen) return [];
    const problems = unreliableResult({ ...one, graded: one.work.resultOf(other) }, book);
    if (problems.length === 0 || !couldWin(book, one, other)) return [];
    return problems.map((problem) => ({ ...problem, text: `${start}: ${problem.text}` }));
  });
}

function couldWin({ course, recordOf }: Book, { login, assessment }: StudentLab, other: Submission): boolean {
  const record = recordOf(login);
  const points = FULL_POINTS;
  const perfect: Submission = { ...other, points, first: { ...other.first, points, limit: undefined } };
  const submissions = assessment.submissions.map((one) => (one === other ? perfect : one));
  const work = new Map(record.work).set(assessment.lab, { submissions, choice: undefined });
  return gradesOf(course, { ...record, work }).labs.some(({ counted }) => counted.submission === perfect);
}

/** A resit doesn't count if its result is worse, but that may be the result's fault. */
export function doubtfulResits(one: StudentLab, book: Book): Found[] {
  const { resits, submissions } = one.assessment;
  return resits.flatMap((resit) => {
    const graded = one.work.resultOf(submissions.findLast(({ first }) => isInResit(resit, first.at)));
    const other = { ...one, graded: graded === one.graded ? undefined : graded };
    return [...unreliableResult(other, book), ...overlookedWork(other)].map((found) => ({
      ...found,
      text: `in the resit: ${found.text}`,
      // A choice is about the first attempt.
      remedies: found.remedies?.filter(({ type }) => type !== 'choose') ?? [],
    }));
  });
}

/** Work that may exist, but was not graded. */
export function overlookedWork({ graded }: StudentLab): Found[] {
  if (graded === undefined || graded.result.points === graded.result.of) return [];
  const { result, key } = graded;
  const remedies: Remedy[] = [
    {
      type: 'submission',
      repository: '',
      commit: '',
      at: graded.grading.submittedAt,
      label: 'Grade a corrected copy',
    },
  ];
  const missing = result.problems
    .filter(({ kind, line }) => kind === 'missing' && line === 0)
    .map(({ path }) => path);
  const texts = [
    ...result.flags.filter((flag) => flag.startsWith(OTHER_WORK)),
    ...(missing.length === 0 ? [] : [`${missing.join(', ')} may have another name or be in an archive`]),
  ];
  return texts.length === 0
    ? []
    : [{ kind: 'overlooked-work', subject: key, text: texts.join('; '), remedies }];
}

export function resultNotes({ graded }: StudentLab): Found[] {
  if (graded === undefined) return [];
  const { result } = graded;
  const effect = wasJudged(result) ? 'an error blocks checks' : 'not graded';
  return [
    ...result.checks
      .filter(({ cause }) => cause === 'search')
      .map(
        ({ id, title, reason }): Found => ({
          kind: 'no-verdict',
          subject: id,
          text: `no points for “${title}”, which has no verdict: ${reason}`,
        }),
      ),
    ...result.problems.map(
      ({ path, line, message }): Found => ({
        kind: 'code-error',
        subject: `${path}:${line}`,
        text: `${effect}: ${path}:${line} ${message}`,
      }),
    ),
    ...result.flags.map(
      (text): Found => ({
        kind: 'grading-note',
        text,
        isSecret: !forStudent(result).flags.includes(text),
      }),
    ),
  ];
}
