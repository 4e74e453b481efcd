/** The sentences about points: the last line of a screen, and what limits, deductions and deadlines mean. */

import { Temporal } from 'temporal-polyfill';
import { lateNotice } from '../../course/policy/late-wording.ts';
import { FULL_POINTS, markText } from '../../course/policy/pass-mark.ts';
import { sectionName } from '../../course/policy/sections.ts';
import { isWarning } from '../../judging/points/deductions.ts';
import { isUnfinished, isUnsafe, isUnwritten, unlimitedHarm } from '../../judging/points/limit.ts';
import type { CheckResult, Deduction, Result } from '../../judging/result/schema.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { newFailures, unsafeCheck } from './findings.ts';

/** Such as `91 points, limited to 60 until this is fixed: …`; '' if there is no limit to tell about. */
export function formatLimit({
  limit,
  points,
  of,
  pointsBeforeLimit = points,
  hiddenNotRun,
  checks,
}: Result): string {
  if (limit === undefined) return '';
  const reason = `limited to ${limit.points} until this is fixed: ${plainText(limit.text)} (check ${limit.check})`;
  if (pointsBeforeLimit > points) return `${pointsBeforeLimit} points, ${reason}`;
  // Students who are far from passing know that they have code to write.
  const isToDo = checks.some((check) => check.id === limit.check && isUnwritten(check));
  if (isToDo && points + hiddenNotRun <= limit.points) return '';
  return `${points} of ${of} points. The score is ${reason}`;
}

/** Why an optional part earns nothing; '' if it isn't forfeited. */
export function formatForfeit({ title, forfeited }: Result['parts'][number]): string {
  return forfeited === undefined
    ? ''
    : sentence(
        `The part "${title}" earns no points until this is fixed: ${plainText(forfeited.text)} (check ${forfeited.check})`,
      );
}

export function formatDeduction(deduction: Deduction, result: Pick<Result, 'checks'>): string {
  const { requirement, points, failure } = deduction;
  if (isWarning(deduction, result))
    return `Warning: a step breaks requirement ${plainText(requirement)}. It costs no points.`;
  const nothing = failure === undefined ? 'nothing more: another failure has the same cause' : 'no points';
  const cost = points === 0 ? nothing : `${formatCount(points, 'point')} in total`;
  return `Requirement ${plainText(requirement)} costs ${cost}.`;
}

/** What must accompany a passing score if the result shows unsafe code; otherwise ''. */
export function formatReview(result: Result): string {
  const check = unlimitedHarm(result);
  return check === undefined ? '' : `The ${formatHarm(check)}, so staff will review a passing score.`;
}

function formatHarm({ id }: CheckResult): string {
  return `check ${id} broke a safety guarantee`;
}

export function sentence(text: string): string {
  return /[.…]$/.test(text) ? text : `${text}.`;
}

/** Such as `91 of 100 points`; '' if the checks have none. A selection has the sum of its checks, whatever the limit of the lab is. */
export function formatPoints({ points, pointsBeforeLimit = points, of, only }: Result): string {
  return of === 0 ? '' : `${only === undefined ? points : pointsBeforeLimit} of ${of} points`;
}

/** The points, and whether they are enough to pass. */
export function formatScore(result: Result): string {
  if (result.only !== undefined) return formatSelection(result, undefined);
  if (result.isSelfStudy) return formatLearnersScore(result);
  const { points, of, outlook, hiddenNotRun, needsApproval, lateness } = result;
  const mark = markText(result);
  const needed = `You need ${mark} of ${FULL_POINTS} to pass.`;
  const limit = formatLimit(result);
  if (limit !== '')
    return `${sentence(limit)} ${needed}${hiddenNotRun === 0 ? '' : " Hidden checks don't lift the limit."}`;
  const score = `${points} of ${of} points`;
  const hidden = hiddenNotRun === 0 ? '' : ` Hidden checks are worth ${hiddenNotRun} more.`;
  if (outlook !== 'passed' && outlook !== 'certain') return `${score}. ${needed}${hidden}`;
  const review = ` ${formatReview(result)}`.trimEnd();
  const unscored = review === '' ? formatUnscored(result) : '';
  if (unscored !== '') {
    const risk = unsafeCheck(result) ? ' Staff review unsafe code that passes.' : '';
    return `${score}, but ${unscored}.${risk}${hidden}`;
  }
  const conditions = [
    (lateness?.days ?? 0) > 0 ? ' before late days' : '',
    needsApproval ? ', if an assistant approves the lab' : '',
  ].join('');
  const verdict = outlook === 'passed' && conditions === '' ? 'passed' : 'enough to pass';
  return `${score}: ${verdict} (${mark})${conditions}.${review}${hidden}`;
}

/** The last line of a screen, right below the failure `explained`. A limit names its check instead of its reason. */
export function formatShortScore(result: Result, explained: string | undefined): string {
  const { points, of, limit, pointsBeforeLimit = points } = result;
  if (result.only !== undefined) return formatSelection(result, explained);
  if (limit === undefined || formatLimit(result) === '' || result.isSelfStudy) return formatScore(result);
  const score =
    pointsBeforeLimit > points ? `${pointsBeforeLimit} points,` : `${points} of ${of} points, and`;
  return `${score} limited to ${limit.points} ${until(limit.check, explained)}. You need ${markText(result)}.`;
}

/** Without a course there is no pass mark, so only the points and unsafe code are left to report. */
function formatLearnersScore(result: Result): string {
  const { points, of, pointsBeforeLimit = points } = result;
  const unsafe = unsafeCheck(result);
  if (unsafe !== undefined && pointsBeforeLimit > points)
    return `${pointsBeforeLimit} points, limited to ${points} because the ${formatHarm(unsafe)}.`;
  const caveat = unsafe?.verdict === 'fail' ? `the ${formatHarm(unsafe)}` : formatUnscored(result);
  return `${points} of ${of} points${caveat && `, but ${caveat}`}.`;
}

/** The points of `--only`, and what a failure costs outside of these checks. */
function formatSelection(result: Result, explained: string | undefined): string {
  const { limit, parts, checks } = result;
  const points = formatPoints(result);
  const unscored = formatUnscored(result);
  const forfeits = parts.flatMap(({ title, forfeited }) =>
    forfeited === undefined || checks.some((check) => check.id === forfeited.check && isUnwritten(check))
      ? []
      : [`The part "${title}" earns no points ${until(forfeited.check, explained)}.`],
  );
  return [
    points && `${points} of these checks${unscored && `, but ${unscored}`}.`,
    limit && formatLimit(result) && `The lab is limited to ${limit.points} ${until(limit.check, explained)}.`,
    ...forfeits,
  ]
    .filter(Boolean)
    .join(' ');
}

/** A failure that the points don't show, if it is unsafe or they suggest that nothing is left to do; otherwise ''. */
function formatUnscored(result: Result): string {
  const failures = newFailures(result);
  const unsafe = unsafeCheck(result);
  if (unsafe !== undefined && !isUnsafe(unsafe))
    return `the ${formatHarm(unsafe)} in a run that is not scored`;
  return failures[0] !== undefined && result.points === result.of
    ? `the check ${failures[0].id} fails in a run that is not scored`
    : '';
}

function until(check: string, explained: string | undefined): string {
  return check === explained ? 'until this is fixed' : `until ${check} passes`;
}

/** When the lab is due, or how late a submission would be now; '' if the deadline is not known. */
export function formatDeadline({ lateness }: Pick<Result, 'lateness'>): string {
  if (lateness === undefined) return '';
  const { sections, rule } = lateness;
  const texts = sections?.map(
    (own) =>
      `In ${sectionName(own.section)}: ${formatDue({ ...own, timeZone: lateness.timeZone, at: lateness.at })}`,
  );
  const isLate = (sections ?? [lateness]).some(
    ({ days, closedSince }) => days > 0 && closedSince === undefined,
  );
  return [...(texts ?? [formatDue(lateness)]), ...(rule && isLate ? lateNotice(rule) : [])].join(' ');
}

function formatDue({ deadline, timeZone, at, days, closedSince }: NonNullable<Result['lateness']>): string {
  const [date = '', time] = deadline.split('T');
  const due = `${date} ${time} ${timeZone}`;
  if (closedSince !== undefined) {
    const lastDay = closedSince.replace('T', ' ');
    return `Submissions closed on ${lastDay} (due ${due}). Extensions still apply.`;
  }
  if (days > 0) return `Submitting now would be ${formatCount(days, 'day')} late (due ${due}).`;
  const today = Temporal.Instant.from(at).toZonedDateTimeISO(timeZone).toPlainDate();
  const left = today.until(date).days;
  return `Due ${left > 1 ? `in ${left} days` : left === 1 ? 'tomorrow' : 'today'} (${due}).`;
}

/** Why checks have other points than their verdicts suggest. */
export function detailsOf(result: Result): readonly string[] {
  const { deductions = [], parts, checks, provisional, isSelfStudy, only } = result;
  const isShared = (id: string): boolean =>
    checks.some(
      ({ verdict, chargedFor, earned }) => verdict === 'fail' && earned > 0 && chargedFor?.includes(id),
    );
  return [
    ...deductions
      .filter(({ requirement }) => isShared(requirement))
      .map((one) => formatDeduction(one, result)),
    ...parts.filter(({ id }) => only === undefined && !isUnfinished(id, result)).map(formatForfeit),
    provisional ? `Not final: a check was inconclusive${isSelfStudy ? '' : ' and needs attention'}.` : '',
  ];
}
