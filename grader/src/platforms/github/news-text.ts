/**
 * A mention has one line for each lab: what is new, and whether to act. It never has a score, or text that a student wrote.
 *
 * Dates and numbers of late days are personal. So a group reads none, and gets advice only if it is the same for all members.
 */

import { localTime } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { isBy } from '../../course/policy/submissions.ts';
import { costsPoints } from '../../course/policy/what-if/repairs.ts';
import {
  type Book,
  editedRules,
  labsOf,
  releasedVerdict,
  type StudentEntry,
  type StudentLabEntry,
} from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import type { Audience, Topic } from '../../term/status/news.ts';
import { formatMoment } from '../../term/status/next-step.ts';
import { knownTo } from '../../term/status/personal/known.ts';
import { offerOf } from '../../term/status/personal/last-chance.ts';
import { uncountedBranches } from '../../term/status/personal/late-work-text.ts';
import { loadErrors } from '../../term/status/personal/load-errors.ts';
import { isFailing, isRequired, noticeOf } from '../../term/status/personal/notices.ts';
import { ownHolds } from '../../term/status/personal/own-holds.ts';
import { usedDaysText } from '../../term/status/personal/used-days.ts';

const NEWS: Readonly<Record<Topic['kind'], string>> = {
  verdict: 'your page now says whether you pass so far',
  score: 'you have a new score',
  release: 'you have a new score',
  deadline: 'your deadline has changed',
  hold: "your work isn't graded yet",
  error: "some of your code can't be loaded",
  late: 'there is news about late days',
  branch: "a branch has work that doesn't count",
  'last-chance': 'your last chance to push ends',
  grade: 'Your lab grade has changed',
};

const ADVICE = {
  fix: '**Please act: fix the problem that your page names.**',
  load: '**Please act: your page names an error in your submission.**',
  branch: 'Your page says when merging a branch is free, and what to check first.',
  submit: '**Please act: no submission counts yet.**',
  repair: '**Please act: your work needs a repair.**',
  approve: '**Please act: it still needs an approval or an oral exam.**',
  talk: '**Please act: read your page, and talk to us.**',
  nothing: 'No repair is needed.',
} as const;
type Action = keyof typeof ADVICE;

/** The items of a list in Markdown. */
export function newsLines(book: Book, { members, isPersonal, topics }: Audience): string[] {
  const [student] = isPersonal ? members : [];
  const ofLabs = groupBy(
    topics.filter(({ kind }) => kind !== 'grade'),
    ({ lab }) => lab,
  );
  const lines = [...ofLabs].map(([lab, own]) => {
    const [action, ...others] = new Set(labsOf(members, [lab]).map((one) => actionIn(book, one)));
    const until = own.find(({ kind }) => kind === 'last-chance')?.until;
    const sentences = [`${labName(lab)}: ${whatIsNew(book, own)}.`];
    if (action !== undefined && others.length === 0)
      sentences.push(student ? personalAdvice(book, student, lab, action, until) : ADVICE[action]);
    if (own.some(({ kind }) => kind === 'branch')) sentences.push(ADVICE.branch);
    sentences.push(...own.flatMap(({ used }) => usedDaysText(book, used, isPersonal)));
    return [...new Set(sentences)].join(' ');
  });
  if (topics.some(({ kind }) => kind === 'grade')) lines.push(`${NEWS.grade}.`);
  return lines.map((line) => `- ${line}`);
}

function whatIsNew({ course }: Book, topics: readonly Topic[]): string {
  const hasScore = topics.some(({ kind }) => kind === 'score');
  const texts = topics
    .filter(({ kind }) => !(hasScore && (kind === 'verdict' || kind === 'release')))
    // Late days get sentences of their own.
    .filter(({ used }) => topics.length === 1 || !used?.days)
    .map(({ kind, until, used }) =>
      used?.days === 0
        ? 'your work no longer uses late days'
        : NEWS[kind] + (until === undefined ? '' : ` on ${formatMoment(until, course.timeZone)}`),
    );
  return new Intl.ListFormat('en-US').format(texts);
}

/** It follows from what her page says. Undefined while that has no result. */
function actionIn(book: Book, one: StudentLabEntry): Action | undefined {
  if (!isRequired(book, one)) return undefined;
  if (ownHolds(book, one).length > 0) return 'fix';
  const notice = noticeOf(book, one);
  if (isFailing(notice)) return notice?.submission ? 'repair' : 'submit';
  if (loadErrors(book, one).length > 0) return 'load';
  switch (notice?.state ?? releasedVerdict(book.course, one.work.lab, one.score)) {
    case 'passes':
    case 'passed':
      return uncountedBranches(book, one).length > 0 ? 'branch' : 'nothing';
    case 'enough':
    case 'waiting':
      return 'approve';
    case 'not-approved':
    case 'oral-not-passed':
      return 'talk';
    default:
      return undefined;
  }
}

/** Adds her last free day to the advice to push. If only staff can still help her, it says that instead. */
function personalAdvice(
  book: Book,
  student: StudentEntry,
  lab: string,
  action: Action,
  namedEnd: number | undefined,
): string {
  if (action === 'nothing' || action === 'branch' || action === 'approve' || action === 'talk')
    return knownTo(book, student).lost === 'no' ? ADVICE[action] : ADVICE.talk;
  if (editedRules(book).waitingLabs.length > 0) return ADVICE[action];
  const { timeZone } = book.course;
  const repairs = offerOf(book, student, lab).repairs.filter(({ by }) => isBy(book.now, by));
  const last = repairs.at(-1);
  if (last === undefined) return action === 'fix' ? ADVICE.fix : ADVICE.talk;
  const lastFree = repairs.some(costsPoints) ? repairs[repairs.findIndex(costsPoints) - 1] : last;
  if (lastFree === undefined) return `${ADVICE[action]} New code now costs points.`;
  const when = lastFree.by.epochMilliseconds === namedEnd ? 'then' : localTime(lastFree.by, timeZone);
  return `${ADVICE[action]} A push by ${when} costs no points.`;
}
