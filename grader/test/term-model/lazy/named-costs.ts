/** The second half of law 11: the cost that her page names is the cost that she pays. */
import { expect } from 'vitest';
import { sum } from '../../course/policy/naive.ts';
import { namedCost } from '../../platforms/feedback/named-cost.ts';
import type { Reach } from '../laws/reach.ts';
import { timeIn } from '../laws/screen.ts';
import { type Login, timeOf } from '../laws/terms.ts';
import { DAY, type LabId, localTime, type Rules } from '../world.ts';
import type { Assistant } from './assistant.ts';
import { noticeIn, personalPage } from './pages.ts';
import { addedPoints, datesOf, gradeOf, labPartOf, type Result, resultsSoFar } from './truth.ts';

type Cost = Record<string, number>;

/** Undefined if the page says that a push at this time can't pass the labs. */
function costOn(page: string, lab: LabId, at: number): Cost | undefined {
  const notice = noticeIn(page, lab);
  const [last] = /^After .*/m.exec(notice) ?? [];
  return last !== undefined && at <= timeIn(last) ? namedCost(notice, localTime(at)) : undefined;
}

/** What late days cost in the whole term, in the units of the page. */
function totalCost(rules: Rules, results: readonly Result[]): Cost {
  const { lines, extra } = gradeOf(rules, results);
  const { mode, pointsPerExtraDay, percentPerExtraDay } = rules.slipDays;
  const losses = lines.map(({ points, score }, i) => [
    `Lab ${rules.labs[i].id.slice(3)}`,
    (points - score) * (percentPerExtraDay && points ? 100 / points : 1),
  ]);
  return {
    'slip days': sum(lines.map((one) => one.days - one.extra)),
    'lab grade': mode === 'lab-grade' ? extra * pointsPerExtraDay : 0,
    ...Object.fromEntries(losses),
  };
}

const hasResit = ({ play }: Assistant, who: Login, lab: LabId): boolean =>
  play.recorded.some((one) => one.kind === 'resit' && one.who === who && one.lab === lab);

/** What full points with these late days would cost, if they pass the labs. Labs that are failed or `unknown` may get full points too. */
function trueCost(
  assistant: Assistant,
  who: Login,
  results: readonly Result[],
  lab: LabId,
  days: number,
  unknown: readonly LabId[],
): Cost | undefined {
  const { rules, labs } = assistant.term;
  const { lines } = gradeOf(rules, results);
  const before = results.map((one, i) =>
    lines[i].passed && !unknown.includes(labs[i]) ? one : { ...one, points: 100 },
  );
  const points = Math.min(100, 100 + addedPoints(assistant, who, lab));
  const after = before.with(labs.indexOf(lab), { work: undefined, points, days });
  const { due } = datesOf(assistant, who, lab);
  // She must repair her other failed labs too, and their late days grow meanwhile.
  const together = after.map((one, i) => {
    const other = datesOf(assistant, who, labs[i]);
    const isFailed = /^.*(doesn't pass|not passed)/.test(
      noticeIn(personalPage(assistant.play, who), labs[i]),
    );
    if (!isFailed || labs[i] === lab || other.cutoff <= due || hasResit(assistant, who, labs[i])) return one;
    const late = Math.ceil((Math.min(due + days * DAY, other.cutoff) - other.due) / DAY);
    return { ...one, days: Math.max(one.days, late) };
  });
  if (!gradeOf(rules, together).passed) return undefined;
  const old = { ...totalCost(rules, before), [`Lab ${lab.slice(3)}`]: 0 };
  const added = Object.entries(totalCost(rules, after)).map(([name, cost]) => [
    name,
    Math.round(cost - old[name]),
  ]);
  return Object.fromEntries(added.filter(([, cost]) => cost !== 0));
}

/** For a student who reads that she fails: compares each late day that is left with the rules. A resit has no late days. */
export function checkNamedCosts(assistant: Assistant, who: Login, lab: LabId, reach: Reach): void {
  const { play, term } = assistant;
  if (hasResit(assistant, who, lab) || labPartOf(assistant, who, true) === false) return;
  const { due, cutoff } = datesOf(assistant, who, lab);
  const unreleased = term.labs.filter((one) => play.lab(who, one).status !== 'released');
  const all = resultsSoFar(assistant, who);
  for (let at = Date.now(); at <= cutoff; at += DAY) {
    const days = Math.ceil((at - due) / DAY);
    const named = costOn(personalPage(play, who), lab, at);
    expect(
      all.map((results) => trueCost(assistant, who, results, lab, days, unreleased)),
      `the cost that ${who} reads for late day ${days} of ${lab}`,
    ).toContainEqual(named);
    reach(named === undefined ? 'too late to repair' : 'named cost');
  }
}

/** If her only news since she read `page` is a late push that counts, the report charges what that page said. */
export function checkPaidCost(
  { play, term, taken }: Assistant,
  who: Login,
  page: string,
  reach: Reach,
): void {
  const readAt = Date.now() - DAY;
  const news = term.events
    .filter((one) => readAt < timeOf(one) && timeOf(one) < Date.now())
    .filter((one) => !('who' in one) || play.ownerOf(one.who, one.lab) === play.ownerOf(who, one.lab));
  const [work] = news;
  if (news.length !== 1 || work.kind !== 'work' || taken.some(({ at }) => at > readAt)) return;
  const named = costOn(page, work.lab, timeOf(work));
  const { submittedAt, daysLate, deducted, score } = play.lab(who, work.lab);
  if (named === undefined || Date.parse(submittedAt) !== timeOf(work) || daysLate === '0' || work.code !== 1)
    return;

  const { free, mode, pointsPerExtraDay, percentPerExtraDay } = term.rules.slipDays;
  const onPage = (pattern: RegExp) => Number(pattern.exec(page)?.[1] ?? 0);
  const paid = (column: string) => sum(term.labs.map((lab) => Number(play.lab(who, lab)[column])));
  const unit = percentPerExtraDay ? (Number(score) + Number(deducted)) / 100 : 1;
  expect(
    {
      daysLeft: free - paid('free'),
      offGrade: mode === 'lab-grade' ? paid('extra') * pointsPerExtraDay : 0,
      offScore: Math.round(Number(deducted) / unit),
    },
    `what ${who} pays for her repair of ${work.lab}, after she read:\n${page}`,
  ).toEqual({
    daysLeft: onPage(/You have (\d+) free/) - (named['slip days'] ?? 0),
    offGrade: onPage(/Late days take (\d+)/) + (named['lab grade'] ?? 0),
    offScore: named[`Lab ${work.lab.slice(3)}`] ?? 0,
  });
  reach(paid('extra') > 0 ? 'paid with points' : 'paid with slip days');
}
