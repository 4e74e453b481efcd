/** The results that all work in the world gives, under the decisions so far. This file must not use the tool's code. */
import {
  combinations,
  naiveApprovals,
  naiveGrade,
  naiveLabPart,
  naivePasses,
  sum,
} from '../../course/policy/naive.ts';
import { pointsOf } from '../editions.ts';
import { optionIn } from '../laws/screen.ts';
import { endOf, type Login, type Resit, type Sender, timeOf, type Work } from '../laws/terms.ts';
import { DAY, LAST_DAY, type LabId, type Rules, UNSAFE } from '../world.ts';
import type { Assistant, Taken } from './assistant.ts';

export interface Result {
  readonly work: Work | undefined;
  readonly points: number;
  readonly days: number;
  readonly isResit?: boolean;
}

/** The extra days of a first attempt can lower the lab grade, but neither lower nor fail the result of its resit. */
export function gradeOf(rules: Rules, results: readonly Result[]) {
  const { slipDays, labs } = rules;
  const { lines } = naiveGrade(rules, results);
  const charged = results.map((one, i) =>
    one.isResit && slipDays.mode !== 'lab-grade' ? { ...one, days: one.days - lines[i].extra } : one,
  );
  const isSpared = results.some(({ isResit }, i) => isResit && labs[i].grading === 'pass-fail');
  return naiveGrade(isSpared ? { ...rules, slipDays: { ...slipDays, passFail: 'ignore' } } : rules, charged);
}

export function takenFor({ play, taken }: Assistant, who: Sender, lab: LabId): Taken[] {
  return taken.filter(
    ({ args }) =>
      optionIn(args, '--lab') === lab.slice(3) &&
      [who, `@${who}`, play.ownerOf(who, lab)].includes(optionIn(args, '--student')),
  );
}

/** To all branches, oldest first, with those that are still to come. A platform forgets an upload when the next one replaces it. */
function pushesOf({ term, play }: Assistant, who: Login, lab: LabId): Work[] {
  const all = term.events
    .filter(
      (one): one is Work =>
        one.kind === 'work' &&
        one.lab === lab &&
        play.ownerOf(one.who, lab, timeOf(one)) === play.ownerOf(who, lab),
    )
    .sort((a, b) => timeOf(a) - timeOf(b));
  return all.filter(
    (one, i) => term.platform === 'github' || play.seen.has(one) || !play.works.includes(all[i + 1]),
  );
}

/** Only what reaches the default branch is submitted. */
export const worksOf = (assistant: Assistant, who: Login, lab: LabId): Work[] =>
  pushesOf(assistant, who, lab).filter(({ isOnBranch }) => !isOnBranch);

/** The code of each file that differs from the starter code, without comments. */
const codeOf = ({ code, revision, otherFile }: Work): string[] => [
  ...(code ? [`version ${code}.${revision}`] : []),
  ...(otherFile ? [`other file ${otherFile}`] : []),
];

/** A submission is as late as its newest file. A file's time is the first push of its code, to any branch. */
export function writtenAt(assistant: Assistant, who: Login, work: Work): number {
  const pushes = pushesOf(assistant, who, work.lab);
  return Math.max(...codeOf(work).map((file) => timeOf(pushes.find((one) => codeOf(one).includes(file)))));
}

const hasSameCode = (a: Work, b: Work): boolean => codeOf(a).join() === codeOf(b).join();

function chosenWork(assistant: Assistant, who: Login, lab: LabId): Work | undefined {
  const choice = takenFor(assistant, who, lab).findLast(({ args }) => args[1] === 'choice');
  if (choice === undefined || choice.args.includes('--remove')) return undefined;
  return workWithId(assistant, who, lab, optionIn(choice.args, '--commit'));
}

function workWithId(assistant: Assistant, who: Login, lab: LabId, id: string): Work | undefined {
  const push = [...assistant.play.world.commits.values()].find(({ commit }) => commit.startsWith(id));
  const at = push?.at ?? uploadedAt(assistant, who, lab, id);
  return worksOf(assistant, who, lab).find((one) => timeOf(one) === at);
}

/** Only the tool knows the ids of uploads. */
function uploadedAt(assistant: Assistant, who: Login, lab: LabId, id: string): number {
  const { submissions } = assistant
    .report()
    .labs.find(({ id }) => id === lab)
    .owners.find(({ members }) => members.includes(who));
  return Date.parse(submissions.find(({ commits }) => commits.some((one) => one.startsWith(id)))?.at);
}

const revokedIn = (taken: readonly Taken[]): string[] =>
  taken.flatMap(({ args }) => (args.includes('revoke') ? optionIn(args, '--value') : []));

/** Whether the lab part is passed, with approvals and the oral exam. Undefined while one of them is missing. */
export function labPartOf(
  { play, term, taken }: Assistant,
  who: Login,
  isEnough: boolean,
): boolean | undefined {
  const attempts = play.commands
    .filter(({ args }) => args[0] === 'approve' && args.includes(who))
    .filter(({ printed }) => !revokedIn(taken).some((id) => printed.includes(`Recorded as ${id}:`)))
    .map(({ args }) => ({ lab: `lab${optionIn(args, '--lab')}`, isApproved: !args.includes('--reject') }));
  const passed = naiveLabPart(isEnough, term.labs.map(naiveApprovals(term.rules, attempts)));
  if (!term.rules.oralExamRequired || passed === false) return passed;
  if (play.commands.some(({ args }) => args.includes('oral-absent') && args.includes(who))) return false;
  return play.recorded.some((one) => one.kind === 'oral' && one.who === who && one.outcome === 'passed')
    ? passed
    : undefined;
}

/** The most points that the safety limit leaves. */
function limitOf(assistant: Assistant, who: Login, work: Work | undefined): number {
  const { rules } = assistant.term;
  if (!rules.safetyLimit || UNSAFE[work?.code] !== 'public') return 100;
  const isLifted = assistant.play.office
    .table('adjustments.csv')
    .filter(({ kind, login, lab }) => kind === 'lift-limit' && login === who && lab === work.lab)
    .flatMap(({ value }) => workWithId(assistant, who, work.lab, value) ?? [])
    .some((one) => hasSameCode(one, work));
  let max = 100;
  while (!isLifted && naivePasses(rules, max, rules.labs.find(({ id }) => id === work.lab).passAt)) max--;
  return max;
}

/** A student's own deadline, and the end of her late days. */
export function datesOf({ play, term }: Assistant, who: Login, lab: LabId): { due: number; cutoff: number } {
  const due = Math.max(
    play.due[lab],
    ...play.extensions.filter((one) => one.who === who && one.lab === lab).map(endOf),
  );
  return {
    due,
    cutoff: Math.min(Math.max(LAST_DAY, due), due + (term.rules.slipDays.maxLateDays ?? 366) * DAY),
  };
}

/** Each way in which the work until now can count, with one result for each lab. */
export function resultsSoFar(assistant: Assistant, who: Login): Result[][] {
  return combinations(assistant.term.labs.map((lab) => resultsOf(assistant, who, lab, Date.now()).allowed));
}

export function addedPoints({ play, taken }: Assistant, who: Login, lab: LabId): number {
  const revoked = revokedIn(taken);
  const recorded = new RegExp(`Recorded as (\\S+): points \\S+ in ${lab} for ${who}`);
  return sum(
    play.commands.map(({ args, printed }) => {
      const id = recorded.exec(printed)?.[1];
      return id === undefined || revoked.includes(id)
        ? 0
        : Number(/--points[= ](\S+)/.exec(args.join(' '))[1]);
    }),
  );
}

/** One of the `allowed` results counts, by the rules or by a decision. Staff must be asked if one of the `rivals` is better. */
export function resultsOf(
  assistant: Assistant,
  who: Login,
  lab: LabId,
  until = Infinity,
): Record<'allowed' | 'rivals', Result[]> {
  const {
    play,
    term: { rules },
  } = assistant;
  const isOwn = (one: { who: Login; lab: LabId }) => one.who === who && one.lab === lab;
  const { due, cutoff } = datesOf(assistant, who, lab);
  const dayOf = (time: number) => Math.max(0, Math.ceil((time - due) / DAY));
  const daysOf = (work: Work | undefined) => (work ? dayOf(writtenAt(assistant, who, work)) : 0);
  const resit = play.recorded.find((one): one is Resit => one.kind === 'resit' && isOwn(one));
  const start = Math.min(cutoff, resit ? timeOf(resit) : cutoff);
  const works = worksOf(assistant, who, lab).filter((one) => timeOf(one) <= until);
  const between = (from: number, to: number) =>
    works.filter((one) => from < timeOf(one) && timeOf(one) <= to);
  const accepted = between(0, Math.max(LAST_DAY, due)).filter(
    (one) => writtenAt(assistant, who, one) <= cutoff,
  );
  const before = start < cutoff ? between(0, start) : accepted;
  // Only new code counts in a resit.
  const isNew = (work: Work) => !between(0, start).some((one) => hasSameCode(one, work));
  const inResit = resit ? between(start, endOf(resit)).filter(isNew) : [];

  const choice = chosenWork(assistant, who, lab);
  const chosen = works.find((one) => one === choice);
  const counted = (some: Work[]) =>
    some.includes(chosen) ? [chosen] : rules.counts === 'best' && some.length > 0 ? some : [some.at(-1)];
  const added = addedPoints(assistant, who, lab);
  const resultOf = (work: Work | undefined, days = daysOf(work), cap = 100): Result => {
    const max = Math.min(cap, limitOf(assistant, who, work));
    return {
      work,
      days,
      points: Math.max(0, Math.min(max, Math.min(max, pointsOf(work?.code ?? 0, lab)) + added)),
    };
  };
  // The late days of the first attempt stay used. A choice of later work leaves those of its best version.
  const usedDays = [...counted(before), ...(chosen && !before.includes(chosen) ? before : [])].map(daysOf);
  const ofResit = (some: Work[], days: number[]) =>
    some
      .filter(Boolean)
      .flatMap((work) => days.map((one) => ({ ...resultOf(work, one, resit.cap), isResit: true })));
  const firsts = [...counted(before), ...counted(accepted)];
  const lastOfEachDay = accepted.filter(
    (one, i) => i === accepted.length - 1 || dayOf(timeOf(one)) < dayOf(timeOf(accepted[i + 1])),
  );
  return {
    allowed: [...firsts.map((one) => resultOf(one)), ...ofResit(counted(inResit), usedDays)],
    rivals: [
      ...[...firsts, ...lastOfEachDay].map((one) => resultOf(one)),
      ...ofResit([...counted(inResit), inResit.at(-1)], [Math.max(...usedDays)]),
    ],
  };
}
