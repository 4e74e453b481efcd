/** The sentences about work that has no released score. They name no deadline or cost, so a group may read them. */

import { studentCommandLine } from '../../../course/command-line.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { lateRuleOf } from '../../../course/policy/late-rule.ts';
import { markText, passMarkOf } from '../../../course/policy/pass-mark.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { isInWindow } from '../../../course/policy/windows.ts';
import { escapeInline } from '../../../feedback/formats/markdown-text.ts';
import { toUtc } from '../../../files/times.ts';
import { endedPublicly } from '../../../judging/result/audience.ts';
import type { CheckResult, Result } from '../../../judging/result/schema.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Book,
  hasRepository,
  ownFreeUntil,
  type StudentLabEntry,
  waitsForOwnDays,
} from '../../gradebook/gradebook.ts';
import type { Known } from './known.ts';
import { failedToLoad, requiredPublicChecks } from './load-errors.ts';
import { isFixed, type Notice } from './notices.ts';
import { ownHolds } from './own-holds.ts';
import { shortTime } from './repair-table.ts';

const VERBS = {
  passes: 'passes so far',
  enough: 'has enough points so far',
  fails: "doesn't pass",
  failed: "doesn't pass",
} as const;

export function verdictText(
  book: Book,
  one: StudentLabEntry,
  notice: Notice,
  known: Known,
  readers: readonly StudentLabEntry[] = [one],
): string {
  const holds = ownHolds(book, one).map(
    ({ text, advice }) => `Please check: ${escapeInline(text)}. ${advice}`,
  );
  return [stateText(book, one, notice, known, readers), ...holds].join('\n\n');
}

function stateText(
  book: Book,
  one: StudentLabEntry,
  { state, submission }: Notice,
  known: Known,
  readers: readonly StudentLabEntry[],
): string {
  const { course } = book;
  const { work, assessment, score } = one;
  const bold = (text: string): string => `**${labName(work.lab)}: ${text}.**`;
  if (state === 'open' || state === 'held') return bold('no score yet');
  const need = needText(course, known, work.lab);
  // A released failure keeps its cause until the next release.
  if (assessment.adjustment.setTo !== undefined && (state !== 'failed' || score.status === 'released')) {
    const verdict = state === 'failed' ? 'not passed' : `it ${VERBS[state]}`;
    const resit = isFixed(one) ? '' : ' Only new code in your resit can raise it.';
    return `${bold(verdict)} Staff have set its score, so the checks don't decide it.${resit}`;
  }
  const accepted = submission?.pushes.findLast((push) =>
    assessment.windows.some((window) => isInWindow(window, push)),
  );
  const at = (accepted ?? submission?.arrival)?.at;
  if (at === undefined && state === 'failed') return `${bold('not passed')} ${need}`;
  if (at === undefined && state === 'fails')
    return `${bold("no submission counts, so it doesn't pass")} ${need}`;
  const whose = work.members.length > 1 ? "your group's" : 'your';
  // Canvas doesn't tell when work was uploaded.
  const name =
    at === undefined || !hasRepository(book, work)
      ? `${whose} work`
      : `${whose} ${course.counts === 'best' || assessment.resits.length > 0 ? 'work up to the ' : ''}push of ${dayOf(course, at)}`;
  const headline = bold(`${name} ${VERBS[state]}`);
  if (state === 'failed') return `${headline} ${need}`;
  const result = work.resultOf(submission)?.result;
  const follows = `Your score and the details follow ${whenReleased(book, one, readers)}.`;
  if (state !== 'fails') return `${headline} That includes the hidden checks. ${follows}`;
  const check = `To see the public checks, run \`${studentCommandLine(work.lab, '--check')}\`.`;
  const deducted = Rational.ZERO.exceeds(assessment.adjustment.points) ? ['Staff have deducted points.'] : [];
  return [headline, need, ...deducted, ...(result ? [publicText(result), check] : []), follows].join(' ');
}

/** Several readers get the earliest of their dates, since a later one would tell of an extension. */
function whenReleased(
  book: Book,
  { work: { lab }, release }: StudentLabEntry,
  readers: readonly StudentLabEntry[],
): string {
  const isFirst = book.releases.every((one) => one.lab !== lab);
  if (release !== undefined || !(isFirst || readers.every((one) => waitsForOwnDays(book, one))))
    return 'with the next release';
  const end = Math.min(...readers.map(({ assessment }) => ownFreeUntil(book.course, assessment)));
  return `from ${dayOf(book.course, toUtc(end + 1))}`;
}

/** It depends on the late days, and never on hidden points. */
function needText(course: DatedCourse, { grade }: Known, lab: string): string {
  const line = grade.labs.find((one) => one.lab === lab);
  if (line?.isOutOfDays) return 'It has too many late days to pass, whatever its points.';
  const isReduced = lateRuleOf(course, lab)?.fails === 'reduced' && (line?.ledger.extra ?? 0) > 0;
  return `You need ${markText(passMarkOf(course, lab))} points${isReduced ? ' after the deduction for late days' : ''}.`;
}

function dayOf(course: DatedCourse, at: string): string {
  return shortTime(course, at).slice(0, -' 00:00'.length);
}

/** Only what she sees on her own machine. Secret seeds change verdicts, and hidden checks can change deductions. */
function publicText(result: Result): string {
  const checks = requiredPublicChecks(result);
  const passed = checks.filter((check) => check.verdict === 'pass' || !endedPublicly(check, result));
  const sum = (some: readonly CheckResult[]): number => some.reduce((total, { points }) => total + points, 0);
  if (result.deductions === undefined) return `It has ${sum(passed)} of the ${sum(checks)} public points.`;
  // Code that can't be loaded also sets the limit, but its error is the cause to name.
  const isUnloaded = checks.some((check) => check.id === result.limit?.check && failedToLoad(check));
  const limit =
    result.limit && !isUnloaded ? `, and the safety limit of ${result.limit.points} points applies` : '';
  return `It fails ${checks.length - passed.length} of the ${formatCount(checks.length, 'public check')}${limit}.`;
}
