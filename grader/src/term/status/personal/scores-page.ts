/**
 * A student's personal page. It is published whenever its text changes, so it must not name today's date.
 *
 * `standing-section.ts` writes its top, with sentences from `verdict-text.ts` and costs from `repair-section.ts`.
 * `released-lab.ts` says what has been released, and `lab-grade-section.ts` explains the lab grade. What a whole group may
 * read is in `lab-pages.ts`. Students without a repository of their own get their page from `personal-files.ts`.
 */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { plainTime } from '../../../course/policy/dates.ts';
import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { type LedgerLine, slipLedger } from '../../../course/policy/ledger.ts';
import { escapeInline } from '../../../feedback/formats/markdown-text.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  adjustmentsOf,
  type Book,
  decisiveExam,
  formatScore,
  releasedDetails,
  releasedVerdict,
  runningUntil,
  type StudentEntry,
  scoreDetails,
} from '../../gradebook/gradebook.ts';
import { labGradeSection } from './lab-grade-section.ts';
import { noticeOf } from './notices.ts';
import { changesOf, isCurrent, isHeld, type ReleasedLab, releasedLab } from './released-lab.ts';
import { standingSection } from './standing-section.ts';

/** A student's verdicts, costs, deadlines and released scores. No one else may read it. Undefined if there is nothing to write. */
export function scoresPage(
  book: Book,
  student: StudentEntry,
  {
    isPublished = false,
    hasNews = false,
  }: { readonly isPublished?: boolean; readonly hasNews?: boolean } = {},
): string | undefined {
  const released = student.labs.flatMap((one) => releasedLab(one) ?? []);
  const hasNotices = student.labs.some((one) => noticeOf(book, one) || runningUntil(book, one.assessment));
  // A page from before the first release must lose a notice that no longer applies.
  const isWritable = released.length === 0 ? isPublished : !released.every(isHeld);
  if (!(isWritable || hasNotices || hasNews)) return undefined;
  return `${[
    '# All scores and late days',
    ...standingSection(book, student),
    ...(released.length === 0 ? [] : [releasedSection(book, student, released)]),
  ].join('\n\n')}\n`;
}

function releasedSection(book: Book, student: StudentEntry, released: readonly ReleasedLab[]): string {
  const { free } = book.course.slipDays;
  const ledger = slipLedger(
    free,
    released.map(({ release, score }) => ({ lab: release.lab, days: score.days ?? 0 })),
  );
  const changes = released.flatMap((one) =>
    changesOf(book, one, formatScore).map((line) => `- ${labName(one.release.lab)}, ${line}`),
  );
  const standing = released.filter(({ lab }) => (noticeOf(book, lab)?.state ?? 'failed') === 'failed');
  const reopened = released
    .filter((one) => !standing.includes(one))
    .map(({ release }) => labName(release.lab));
  const failed = standing.flatMap(({ lab: { score }, release: { lab } }) => {
    const verdict = releasedVerdict(book.course, lab, score) ?? 'passed';
    return verdict === 'passed' || verdict === 'waiting' || isPractice(book.course, lab)
      ? []
      : [labName(lab)];
  });
  const passed = standing.flatMap(({ lab: { score }, release: { lab } }) =>
    releasedVerdict(book.course, lab, score) === 'passed' ? labName(lab) : [],
  );
  const scores = new Map(released.map(({ release, score }) => [release.lab, score]));
  const exam = decisiveExam(adjustmentsOf(book, student.student.login));
  return [
    '## Released scores',
    '',
    `| Lab | Score | Submitted | ${free === 0 ? 'Late' : 'Slip'} days | Adjustments |`,
    '| --- | --- | --- | --- | --- |',
    ...released.map((one) => rowOf(book.course, one, ledger)),
    ...(passed.length === 0 ? [] : ['', `Passed: ${passed.join(', ')}.`]),
    ...(failed.length === 0 ? [] : ['', `Not passed: ${failed.join(', ')}.`]),
    ...reopened.flatMap((name) => [
      '',
      `The score of ${name} is from its last release, and may change. The top of this page says where it stands now.`,
    ]),
    ...student.grades.labs.flatMap(({ lab, resits }) =>
      resits.flatMap(({ until, cap }) => [
        '',
        `Resit of ${labName(lab)}: until ${plainTime(until)}${cap === undefined ? '' : `, for at most ${formatCount(cap, 'point')}`}.`,
      ]),
    ),
    ...(exam === undefined ? [] : ['', `Oral exam: ${exam.outcome}. ${escapeInline(exam.comment)}`.trim()]),
    ...labGradeSection(book.course, scores),
    ...(changes.length === 0 ? [] : ['', '## Changes since the first release', '', ...changes]),
  ].join('\n');
}

/** While a score has a later draft, its row shows only what the releases recorded. */
function rowOf(course: DatedCourse, one: ReleasedLab, releasedDays: readonly LedgerLine[]): string {
  const { assessment, login } = one.lab;
  const { submitted, reasons } = isCurrent(one)
    ? scoreDetails(course, assessment)
    : releasedDetails(one.release, login);
  const days = isCurrent(one)
    ? assessment.line.ledger
    : releasedDays.find(({ lab }) => lab === assessment.lab);
  const cells = [
    labName(assessment.lab),
    formatScore(one.score),
    submitted,
    chargedText(course, days),
    reasons.map(escapeInline).join('; '),
  ];
  return `| ${cells.join(' | ')} |`;
}

function chargedText({ slipDays }: DatedCourse, line: LedgerLine | undefined): string {
  if (line === undefined || line.days === 0) return '';
  if (slipDays.free === 0) return `${line.days}`;
  return `${line.free} free${line.extra > 0 ? `, ${line.extra} extra` : ''}`;
}
