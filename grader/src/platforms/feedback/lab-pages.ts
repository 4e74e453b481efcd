import { Temporal } from 'temporal-polyfill';
import { FULL_POINTS } from '../../course/catalogue.ts';
import { dayCount, localTime, plainTime } from '../../course/policy/dates.ts';
import type { LabAssessment } from '../../course/policy/grades/grades.ts';
import { tooLateText } from '../../course/policy/grades/late-text.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { lateRuleOf } from '../../course/policy/late-rule.ts';
import { markText, passes, passMarkOf } from '../../course/policy/pass-mark.ts';
import { explain } from '../../feedback/explanation/explanation.ts';
import { markdown } from '../../feedback/formats/markdown.ts';
import { escapeInline } from '../../feedback/formats/markdown-text.ts';
import { formatReview } from '../../feedback/terminal/score-text.ts';
import { pictureSvg } from '../../feedback/viewer/export/svg.tsx';
import { forStudent, revealed } from '../../judging/result/audience.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import {
  type Book,
  costlyCap,
  formatScore,
  type LabEntry,
  type OwnerEntry,
  pointsOf,
  type ReleasedScore,
  releasedVerdict,
  type Term,
  VERDICT_TEXTS,
} from '../../term/gradebook/gradebook.ts';
import { homeOf } from '../../term/status/personal/home.ts';
import { knownTo } from '../../term/status/personal/known.ts';
import { lateWorkText } from '../../term/status/personal/late-work-text.ts';
import { loadErrorText } from '../../term/status/personal/load-errors.ts';
import { isFixed, noticeOf } from '../../term/status/personal/notices.ts';
import {
  changesOf,
  isCurrent,
  isHeld,
  type ReleasedLab,
  type ReleasedWork,
  releasedLab,
  releasedWork,
} from '../../term/status/personal/released-lab.ts';
import { LOST_TO_DAYS } from '../../term/status/personal/standing-section.ts';
import { verdictText } from '../../term/status/personal/verdict-text.ts';

export const SCORES = 'scores.md';

/** Where students read the pages. Canvas doesn't tell when work was uploaded, so a row's time may be only assumed. */
export type Medium =
  | { readonly type: 'github'; readonly repositoryUrl: string }
  | { readonly type: 'folder'; readonly isTimeKnown: (at: string) => boolean };

/** Where the readers of a lab's page find their personal pages. */
function personalPlace(book: Book, { members, work }: OwnerEntry, medium: Medium): string {
  if (medium.type === 'folder') return '“All scores and late days” in your personal feedback';
  const lab = common(members.map((one) => homeOf(book, one)?.lab ?? ''));
  if (lab === '') return 'the personal page that staff send you';
  if (lab === work.lab) return `[your personal page](${SCORES})`;
  return `\`${SCORES}\` on the feedback branch of ${lab === undefined ? 'the first individual repository that you have joined' : `your repository for ${labName(lab)}`}`;
}

/** Marks a page that has no released result, and so may be replaced at any time. */
const UNRELEASED = '<!-- unreleased -->';

/** The page of a lab until `labPages` replaces the `published` one. It has a verdict only if all members have the same. */
export function verdictPage(
  { book }: Term,
  lab: LabEntry,
  owner: OwnerEntry,
  medium: Medium,
  published: string | undefined,
): string | undefined {
  const isDue = book.course.earlyVerdict && owner.labs.some((one) => !one.release && noticeOf(book, one));
  // A page without the mark has no result either while nothing is released.
  const hasNoResult =
    published?.trimEnd().endsWith(UNRELEASED) ||
    (book.course.earlyVerdict && owner.labs.every((one) => !one.release));
  if (!(published === undefined ? isDue : hasNoResult)) return undefined;
  const verdict = common(
    owner.members.map((member) => {
      const one = member.labs.find(({ work }) => work.lab === lab.id);
      const notice = one && noticeOf(book, one);
      return notice ? verdictText(book, one, notice, knownTo(book, member), owner.labs) : '';
    }),
  );
  return `${[
    `# ${titleOf(lab)}`,
    ...(verdict ? [verdict] : []),
    ...loadErrorText(book, owner.labs),
    ...lateWorkText(book, owner.labs),
    ...lostToDays(book, lab, owner),
    `See ${personalPlace(book, owner, medium)} for your late days, and how long you can repair a lab.`,
    UNRELEASED,
  ].join('\n\n')}\n`;
}

function lostToDays(book: Book, lab: LabEntry, { members }: OwnerEntry): string[] {
  return lab.work === 'individual' ? members.flatMap((one) => LOST_TO_DAYS[knownTo(book, one).lost]) : [];
}

/** The result of a lab, for all members of a group: it must not show the slip days, extensions or adjustments of one of them. */
export function labPages(
  term: Term,
  lab: LabEntry,
  owner: OwnerEntry,
  medium: Medium,
): ReadonlyMap<string, string> {
  const { book } = term;
  const pages = new Map<string, string>();
  const released = owner.labs.flatMap((one) => releasedLab(one) ?? []);
  // All members read the page, so it waits until no one is held back. Until then, the old page stays.
  if (released.length !== owner.members.length || released.some(isHeld)) return pages;
  const [member] = released;
  const works = released.flatMap((one) => releasedWork(book, one) ?? []);
  // An extension can make a later submission count for one member.
  const [work] = works.sort((a, b) => timeOf(a) - timeOf(b));
  if (member === undefined || work === undefined) return pages;
  const isPersonal = lab.work === 'individual';
  const days = isCurrent(member) ? member.lab.assessment.daysLate : member.score.days;
  const late = isPersonal && days ? `, ${dayCount(days)} late` : '';
  const time =
    work.at === undefined || (medium.type === 'folder' && !medium.isTimeKnown(work.at))
      ? ''
      : ` ${localTime(Temporal.Instant.from(work.at), book.course.timeZone)}`;
  const submitted =
    work.commit === undefined
      ? missingText(book, released)
      : `Submitted${time}${late}${medium.type === 'folder' ? '' : `, commit ${work.commit.slice(0, 12)}`}.`;
  const complete = work.load?.();
  const result =
    complete && (released.some(({ release }) => release.reveal) ? revealed(complete) : forStudent(complete));
  // One member's extension is not for the whole group to read, so members with different deadlines see them only on their own pages.
  const due = common(owner.labs.map(({ assessment }) => dueText(assessment)));
  const blocks = [
    `# ${titleOf(lab)}`,
    due === undefined ? submitted : `${due} ${submitted}`,
    ...describeScore(book, lab, owner, released, result, medium),
    ...lateWorkText(book, owner.labs),
  ];
  if (result !== undefined) {
    const after = (check: CheckResult, others: readonly CheckResult[]) => {
      const drawn = [check, ...others].find(({ failure }) => failure?.run?.trace !== undefined) ?? check;
      const explanation = drawn.failure && explain(drawn.failure, drawn, result);
      const picture = explanation?.picture;
      const path = `pictures/${lab.id}/${drawn.id}.svg`;
      if (picture !== undefined) pages.set(path, pictureSvg(picture));
      const caption =
        drawn === check
          ? ''
          : `\n\nA run of “${escapeInline(drawn.title)}”: ${escapeInline(explanation?.sentence ?? '')}`;
      const shown = picture === undefined ? '' : `${caption}\n\n![The run in which it failed](${path})`;
      if (medium.type === 'folder') return shown;
      const query = new URLSearchParams({ template: 'regrade.yml', lab: lab.id, check: check.id });
      const link = `[Ask for a regrade](${medium.repositoryUrl}/issues/new?${query})`;
      return check.hidden && picture === undefined ? ` ${link}` : `${shown}\n\n${link}`;
    };
    // The limit is explained above, where it is known whether staff have lifted it.
    blocks.push(markdown([result], { hasTitle: true, after }).trim());
  }
  const format = (score: ReleasedScore): string => formatScore(isPersonal ? score : { points: score.points });
  const changes = common(released.map((one) => changesOf(book, one, format).join('\n- ')));
  if (changes) blocks.push('## Changes since the first release', `- ${changes}`);
  return pages.set(`${lab.id}.md`, `${blocks.join('\n\n')}\n`);
}

function dueText({ dueDates: { deadline, extension } }: LabAssessment): string {
  return `${extension === undefined ? 'Due' : 'Deadline extended to'} ${plainTime(deadline.local)}.`;
}

function missingText({ course }: Book, released: readonly ReleasedLab[]): string {
  if (released.every((one) => isCurrent(one) && one.lab.assessment.adjustment.isCarried))
    return 'The score is carried over from an earlier term.';
  const reason = common(
    released.map((one) => {
      const { assessment } = one.lab;
      return isCurrent(one) && assessment.counted.because === 'all-too-late'
        ? tooLateText(course, assessment.dueDates)
        : '';
    }),
  );
  return reason ? `Submitted only ${reason}, so nothing counts.` : 'Not submitted.';
}

/** The released score if all members have the same, and the points of the checks if they differ from it. */
function describeScore(
  book: Book,
  lab: LabEntry,
  owner: OwnerEntry,
  released: readonly ReleasedLab[],
  result: Result | undefined,
  medium: Medium,
): string[] {
  const headline = common(released.map((one) => headlineOf(book, one)));
  const approval = common(released.map(approvalText));
  const bold = [...(headline ? [headline] : []), ...lostToDays(book, lab, owner)].join(' ');
  const shown = [...(bold ? [`**${bold}**`] : []), ...(approval ? [approval] : [])];
  const where = personalPlace(book, owner, medium);
  const details = `See ${where} for ${headline ? 'details' : 'your score'}.`;
  const holdsForAll = (has: (assessment: LabAssessment) => boolean): boolean =>
    released.every((one) => isCurrent(one) && has(one.lab.assessment));
  if (result !== undefined && holdsForAll(({ adjustment }) => adjustment.setTo !== undefined))
    return [...shown, `Staff have set the score, so the checks below don't decide it. ${details}`];
  if (result !== undefined)
    shown.push(...explainLimit(released, result), ...[formatReview(result)].filter((text) => text !== ''));
  const isShared = headline !== undefined && approval !== undefined;
  if (isShared && released.every(({ score }) => score.points === result?.points.toString())) {
    if (owner.labs.every((one) => noticeOf(book, one)?.state === 'failed' && !isFixed(one)))
      return [...shown, `To learn whether you can still repair it, see ${where}.`];
    if (lab.work === 'individual') return shown;
    // All groups read this sentence, so it tells nothing about a member.
    return lateRuleOf(book.course, lab.id)?.cost === undefined
      ? [...shown, `See ${where} for all your scores and deadlines.`]
      : [...shown, `Passing the labs also depends on your own late days: see ${where}.`];
  }
  const cap = holdsForAll((one) => costlyCap(one) !== undefined) ? 'the cap of the resit and ' : '';
  const checks =
    result === undefined
      ? ''
      : `The checks add up to ${result.pointsBeforeLimit ?? result.points}, before ${cap}any ${result.limit ? 'limit, ' : ''}adjustments and late days. `;
  return [...shown, checks + details];
}

/** A lift for only some members is personal. */
function explainLimit(
  released: readonly ReleasedLab[],
  { limit, points, pointsBeforeLimit = points }: Result,
): string[] {
  if (limit === undefined) return [];
  const why = escapeInline(`${limit.text} (check ${limit.check})`);
  if (released.every(({ score }) => score.limitLifted))
    return [`Staff lifted the limit of ${limit.points} points. Its reason was: ${why}`];
  const isCostly = pointsBeforeLimit > points || released.every(({ score }) => score.limitedTo !== undefined);
  return isCostly
    ? [`${pointsBeforeLimit} points, limited to ${limit.points} until this is fixed: ${why}`]
    : [];
}

function headlineOf({ course }: Book, { score, lab, release }: ReleasedLab): string {
  const points = pointsOf(score);
  const verdict = releasedVerdict(course, release.lab, lab.score);
  if (points === undefined || verdict === undefined) return score.exempt ? 'Exempt.' : '';
  const text = `${score.points} of ${FULL_POINTS} points`;
  const mark = passMarkOf(course, release.lab);
  // The mark is named only if it explains the verdict: a lab can be passed before late days are deducted.
  const isEnough = passes(points, mark);
  if (verdict === 'passed' && isEnough) return `${text}: passed (${markText(mark)}).`;
  if (verdict === 'too-few-points' && !isEnough)
    return `${text}. You need ${markText(mark)} of ${FULL_POINTS} to pass.`;
  return `${text}: ${VERDICT_TEXTS[verdict]}.`;
}

function approvalText({ score: { approval } }: ReleasedLab): string {
  if (approval === undefined) return '';
  if (approval.state === 'approved') return 'An assistant has approved this lab.';
  return `Approval by an assistant: ${formatCount(approval.attemptCount, 'attempt')} used, ${approval.attemptsLeft ?? 'none'} left.`;
}

function common(texts: readonly string[]): string | undefined {
  return new Set(texts).size === 1 ? texts[0] : undefined;
}

function timeOf({ at }: ReleasedWork): number {
  return at === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(at);
}

export function titleOf({ id, title }: LabEntry): string {
  return escapeInline(`${labName(id)}: ${title}`);
}
