/**
 * A student's personal page.
 *
 * `standing-section.ts` writes its top, with sentences from `verdict-text.ts` and costs from `repair-table.ts`.
 * `released-lab.ts` says what has been released, and `lab-grade-section.ts` explains the lab grade. What a whole group may
 * read is in `lab-pages.ts`. Students without a repository of their own get their page from `personal-files.ts`.
 */
import type { DatedCourse } from '../../course/policy/course.ts';
import { dayCount, plainTime } from '../../course/policy/dates.ts';
import type { LabAssessment } from '../../course/policy/grades/grades.ts';
import { isPractice } from '../../course/policy/grades/lab-grade.ts';
import { tooLateText } from '../../course/policy/grades/late-text.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { escapeInline } from '../../feedback/formats/markdown-text.ts';
import { counted } from '../../plain-text.ts';
import { runningUntil } from '../../term/gradebook/age/moments.ts';
import type { Book } from '../../term/gradebook/book/book.ts';
import { describeLimit } from '../../term/gradebook/scores/limit-text.ts';
import { formatScore, releasedVerdict } from '../../term/gradebook/scores/score.ts';
import { reasonForStudent } from '../../term/gradebook/tables/adjustment-rows.ts';
import { decisiveExam } from '../../term/gradebook/tables/attempts.ts';
import type { StudentEntry } from '../../term/gradebook/term.ts';
import { noticeOf } from '../../term/status/notices.ts';
import { labGradeSection } from './lab-grade-section.ts';
import { changesOf, isCurrent, isHeld, type ReleasedLab, releasedLab } from './released-lab.ts';
import { standingSection } from './standing-section.ts';

/** A student's verdicts, costs, deadlines and released scores. No one else may read it. `published` is its last version. */
export function scoresPage(book: Book, student: StudentEntry, published: string): string | undefined {
  const released = student.labs.flatMap((one) => releasedLab(one) ?? []);
  const hasNotices = student.labs.some((one) => noticeOf(book, one) || runningUntil(book, one.assessment));
  // A page from before the first release must lose a notice that no longer applies.
  if (released.every(isHeld) && !hasNotices && (released.length > 0 || published === '')) return undefined;
  return `${[
    '# All scores and late days',
    ...standingSection(book, student),
    ...(released.length === 0 ? [] : [releasedSection(book, student, released, published)]),
  ].join('\n\n')}\n`;
}

function releasedSection(
  book: Book,
  student: StudentEntry,
  released: readonly ReleasedLab[],
  published: string,
): string {
  const { free } = book.course.slipDays;
  const changes = released.flatMap((one) =>
    changesOf(book, one, formatScore).map((line) => `- ${labName(one.release.lab)}, ${line}`),
  );
  const failed = released.flatMap(({ lab: { score }, release: { lab } }) => {
    const verdict = releasedVerdict(book.course, lab, score) ?? 'passed';
    return verdict === 'passed' || verdict === 'waiting' || isPractice(book.course, lab)
      ? []
      : [labName(lab)];
  });
  const passed = released.flatMap(({ lab: { score }, release: { lab } }) =>
    releasedVerdict(book.course, lab, score) === 'passed' ? labName(lab) : [],
  );
  const exam = decisiveExam(book.adjustments.filter(({ login }) => login === student.student.login));
  return [
    '## Released scores',
    '',
    `| Lab | Score | Submitted | ${free === 0 ? 'Late' : 'Slip'} days | Adjustments |`,
    '| --- | --- | --- | --- | --- |',
    ...released.map((one) => rowOf(book.course, one, published)),
    ...(passed.length === 0 ? [] : ['', `Passed: ${passed.join(', ')}.`]),
    ...(failed.length === 0 ? [] : ['', `Not passed: ${failed.join(', ')}.`]),
    ...student.grades.labs.flatMap(({ lab, resits }) =>
      resits.flatMap(({ until, cap }) => [
        '',
        `Resit of ${labName(lab)}: until ${plainTime(until)}${cap === undefined ? '' : `, for at most ${counted(cap, 'point')}`}.`,
      ]),
    ),
    ...(exam === undefined ? [] : ['', `Oral exam: ${exam.outcome}. ${escapeInline(exam.comment)}`.trim()]),
    ...labGradeSection(book.course, new Map(released.map(({ release, score }) => [release.lab, score]))),
    ...(changes.length === 0 ? [] : ['', '## Changes since the first release', '', ...changes]),
  ].join('\n');
}

function submittedText(
  course: DatedCourse,
  { counted: { submission, because }, dueDates, daysLate, adjustment }: LabAssessment,
): string {
  if (adjustment.isCarried) return 'carried over';
  if (because === 'resit') return 'in the resit';
  if (because === 'all-too-late') return `only ${tooLateText(course, dueDates)}`;
  if (submission === undefined) return 'no';
  return daysLate === 0 ? 'on time' : `${dayCount(daysLate)} late`;
}

function rowOf(course: DatedCourse, one: ReleasedLab, published: string): string {
  const { lab, line, adjustment, approval } = one.lab.assessment;
  const start = `| ${labName(lab)} | ${formatScore(one.score)} |`;
  // A release doesn't record the other cells, and their current values are drafts.
  if (!isCurrent(one)) return published.split('\n').find((row) => row.startsWith(start)) ?? `${start} | | |`;
  const late = submittedText(course, one.lab.assessment);
  const { days, free, extra } = line.ledger;
  const charged =
    days === 0
      ? ''
      : course.slipDays.free === 0
        ? days
        : `${free} free${extra > 0 ? `, ${extra} extra` : ''}`;
  const reasons = adjustment.rows
    .filter(({ kind }) => kind === 'points')
    .map((row) => `${Number(row.value) > 0 ? '+' : ''}${row.value}: ${escapeInline(reasonForStudent(row))}`);
  const limit = describeLimit(one.lab.assessment);
  if (limit !== undefined) reasons.push(escapeInline(limit));
  for (const [index, { reason }] of (approval?.attempts ?? []).entries())
    reasons.push(`Attempt ${index + 1}: ${escapeInline(reason)}`);
  return `${start} ${late} | ${charged} | ${reasons.join('; ')} |`;
}
