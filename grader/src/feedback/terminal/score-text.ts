import { Temporal } from 'temporal-polyfill';
import { FULL_POINTS } from '../../course/catalogue.ts';
import { lateNotice } from '../../course/policy/late-wording.ts';
import { markText } from '../../course/policy/pass-mark.ts';
import { isWarning } from '../../judging/points/deductions.ts';
import { isUnwritten, unlimitedHarm } from '../../judging/points/limit.ts';
import type { Deduction, Result } from '../../judging/result/schema.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { newFailures } from './findings.ts';

type Score = Pick<
  Result,
  | 'points'
  | 'pointsBeforeLimit'
  | 'limit'
  | 'of'
  | 'outlook'
  | 'passAbove'
  | 'passAt'
  | 'needsApproval'
  | 'isSelfStudy'
  | 'hiddenNotRun'
> &
  Partial<Pick<Result, 'checks' | 'parts'>>;

/** Such as `91 points, limited to 60 until this is fixed: …`; '' if there is no limit to tell about. */
export function formatLimit({
  limit,
  points,
  of,
  pointsBeforeLimit = points,
  hiddenNotRun,
  checks = [],
}: Score): string {
  if (limit === undefined) return '';
  const until = `limited to ${limit.points} until this is fixed: ${plainText(limit.text)}`;
  if (pointsBeforeLimit > points) return `${pointsBeforeLimit} points, ${until}`;
  // Students who are far from passing know that they have code to write.
  const isToDo = checks.some((check) => check.id === limit.check && isUnwritten(check));
  if (isToDo && points + hiddenNotRun <= limit.points) return '';
  return `${points} of ${of} points. The score is ${until}`;
}

/** Why an optional part earns nothing; '' if it isn't forfeited. */
export function formatForfeit({ title, forfeited }: Result['parts'][number]): string {
  return forfeited === undefined
    ? ''
    : sentence(`The part "${title}" earns no points until this is fixed: ${plainText(forfeited.text)}`);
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
export function formatReview({ limit, parts = [], checks = [], isSelfStudy }: Score): string {
  if (unlimitedHarm({ limit, parts, checks }) === undefined) return '';
  return isSelfStudy
    ? 'A run broke a safety guarantee.'
    : 'A run broke a safety guarantee, so staff will review a passing score.';
}

/** What runs that don't count found out about guarantees. */
export function formatSearches({
  extra,
  checks,
  isSelfStudy,
}: Pick<Result, 'extra' | 'checks' | 'isSelfStudy'>): string[] {
  const { searched = [], failures = [], unfinished = 0 } = extra ?? {};
  const again = searched.find((id) => failures.some((one) => one.id === id));
  const passes =
    searched.length === 1
      ? `saved run of ${searched[0]} passes`
      : `saved runs of ${searched.length} checks pass`;
  const note =
    again !== undefined
      ? `Not fixed: the saved run of ${again} passes, but another run fails.`
      : unfinished > 0
        ? `The ${passes}, but a longer search may be unfinished.`
        : `Probably fixed: the ${passes}, and a longer search found nothing.`;
  const notes = searched.length === 0 ? [] : [note];
  const isBroken = newFailures({ extra, checks }).some(({ failure }) => failure.guarantee !== undefined);
  const review = isSelfStudy
    ? ''
    : ' Grading searches longer than --check, and staff review unsafe code that passes.';
  return isBroken ? [...notes, `A guarantee broke in a run that is not scored.${review}`] : notes;
}

export function sentence(text: string): string {
  return /[.…]$/.test(text) ? text : `${text}.`;
}

/** The points, and whether they are enough to pass. */
export function formatScore(result: Score): string {
  const { points, of, outlook, hiddenNotRun } = result;
  const mark = markText(result);
  const needed = `You need ${mark} of ${FULL_POINTS} to pass.`;
  const limit = formatLimit(result);
  if (limit !== '')
    return `${sentence(limit)} ${needed}${hiddenNotRun === 0 ? '' : " Hidden checks don't lift the limit."}`;
  const score = `${points} of ${of} points`;
  const hidden = hiddenNotRun === 0 ? '' : ` Hidden checks are worth ${hiddenNotRun} more.`;
  const review = ` ${formatReview(result)}`.trimEnd();
  if (result.isSelfStudy) return `${score}.${review}`;
  if (result.needsApproval && (outlook === 'passed' || outlook === 'certain'))
    return `${score}: enough to pass (${mark}), if an assistant approves the lab.${review}${hidden}`;
  if (outlook === 'passed') return `${score}: passed (${mark}).${review}`;
  if (outlook === 'certain') return `${score}: enough to pass (${mark}).${review}${hidden}`;
  return `${score}. ${needed}${hidden}`;
}

/** The last line of a screen, which explains the failure `explained`. A limit names its check instead of its reason. */
export function formatShortScore(result: Result, explained: string | undefined): string {
  const { points, of, limit, pointsBeforeLimit = points } = result;
  const isPartial = result.only !== undefined;
  const ofChosen = `${points} of ${of} points of these checks.`;
  if (limit === undefined || formatLimit(result) === '') return isPartial ? ofChosen : formatScore(result);
  const until = `limited to ${limit.points} until ${limit.check === explained ? 'this is fixed' : `${limit.check} passes`}`;
  if (isPartial) return `${ofChosen} The lab is ${until}.`;
  const score =
    pointsBeforeLimit > points ? `${pointsBeforeLimit} points,` : `${points} of ${of} points, and`;
  return `${score} ${until}. You need ${markText(result)}.`;
}

/** When the lab is due, or how late a submission would be now; '' if the deadline is not known. */
export function formatDeadline({ lateness }: Pick<Result, 'lateness'>): string {
  if (lateness === undefined) return '';
  const { deadline, timeZone, at, days, closedSince, rule } = lateness;
  const [date = '', time] = deadline.split('T');
  const due = `${date} ${time} ${timeZone}`;
  if (closedSince !== undefined) {
    const lastDay = closedSince.replace('T', ' ');
    return `Submissions closed on ${lastDay} (due ${due}). Extensions still apply.`;
  }
  if (days > 0)
    return [
      `Submitting now would be ${formatCount(days, 'day')} late (due ${due}).`,
      ...(rule ? lateNotice(rule) : []),
    ].join(' ');
  const today = Temporal.Instant.from(at).toZonedDateTimeISO(timeZone).toPlainDate();
  const left = today.until(date).days;
  return `Due ${left > 1 ? `in ${left} days` : left === 1 ? 'tomorrow' : 'today'} (${due}).`;
}
