/** The results that all work in the world gives, under the decisions so far. This file must not use the tool's code. */
import { naiveGrade, sum } from '../../gradebook/naive.ts';
import { pointsOf } from '../editions.ts';
import { optionIn } from '../laws/screen.ts';
import { endOf, type Login, ownerOf, type Resit, timeOf, type Work } from '../laws/terms.ts';
import { DAY, DUE, LAST_DAY, type LabId, type Rules } from '../world.ts';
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

export function takenFor({ taken }: Assistant, who: Login, lab: LabId): Taken[] {
  return taken.filter(
    ({ args }) =>
      optionIn(args, '--lab') === lab.slice(3) &&
      [who, ownerOf(who, lab)].includes(optionIn(args, '--student')),
  );
}

/** Oldest first, with those that are still to come. A platform forgets an upload when the next one replaces it. */
function worksOf({ term, play }: Assistant, who: Login, lab: LabId): Work[] {
  const all = term.events
    .filter(
      (one): one is Work =>
        one.kind === 'work' && one.lab === lab && ownerOf(one.who, lab) === ownerOf(who, lab),
    )
    .sort((a, b) => timeOf(a) - timeOf(b));
  return all.filter(
    (one, i) => term.platform === 'github' || play.seen.has(one) || !play.works.includes(all[i + 1]),
  );
}

/** The time of the work that staff chose. Only the tool knows the ids of uploads. */
function chosenAt(assistant: Assistant, who: Login, lab: LabId): number | undefined {
  const choice = takenFor(assistant, who, lab).findLast(({ args }) => args[1] === 'choice');
  if (choice === undefined || choice.args.includes('--remove')) return undefined;
  const { submissions } = assistant
    .report()
    .labs.find(({ id }) => id === lab)
    .owners.find(({ members }) => members.includes(who));
  const id = optionIn(choice.args, '--commit');
  return Date.parse(submissions.find(({ commits }) => commits.some((one) => one.startsWith(id))).at);
}

function addedPoints({ play, taken }: Assistant, who: Login, lab: LabId): number {
  const revoked = taken.flatMap(({ args }) => (args.includes('revoke') ? optionIn(args, '--value') : []));
  const recorded = new RegExp(`Recorded as (\\S+): points in ${lab} for ${who}`);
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
): Record<'allowed' | 'rivals', Result[]> {
  const {
    play,
    term: { rules },
  } = assistant;
  const isOwn = (one: { who: Login; lab: LabId }) => one.who === who && one.lab === lab;
  const due = Math.max(DUE[lab], ...play.extensions.filter(isOwn).map(endOf));
  const cutoff = Math.min(Math.max(LAST_DAY, due), due + (rules.slipDays.maxLateDays ?? 366) * DAY);
  const daysOf = (work: Work | undefined) => (work ? Math.max(0, Math.ceil((timeOf(work) - due) / DAY)) : 0);
  const resit = play.recorded.find((one): one is Resit => one.kind === 'resit' && isOwn(one));
  const start = Math.min(cutoff, resit ? timeOf(resit) : cutoff);
  const works = worksOf(assistant, who, lab);
  const between = (from: number, to: number) =>
    works.filter((one) => from < timeOf(one) && timeOf(one) <= to);
  const [before, accepted, inResit] = [
    between(0, start),
    between(0, cutoff),
    resit ? between(start, endOf(resit)) : [],
  ];

  const at = chosenAt(assistant, who, lab);
  const chosen = works.find((one) => timeOf(one) === at);
  const counted = (some: Work[]) =>
    some.includes(chosen) ? [chosen] : rules.counts === 'best' && some.length > 0 ? some : [some.at(-1)];
  const added = addedPoints(assistant, who, lab);
  const resultOf = (work: Work | undefined, days = daysOf(work), cap = 100): Result => ({
    ...{ work, days },
    points: Math.max(0, Math.min(cap, Math.min(cap, pointsOf(work?.code ?? 0, lab)) + added)),
  });
  // The late days of the first attempt stay used. A choice of later work leaves those of its best version.
  const usedDays = [...counted(before), ...(chosen && !before.includes(chosen) ? before : [])].map(daysOf);
  const ofResit = (some: Work[], days: number[]) =>
    some
      .filter(Boolean)
      .flatMap((work) => days.map((one) => ({ ...resultOf(work, one, resit.cap), isResit: true })));
  const firsts = [...counted(before), ...counted(accepted)];
  const lastOfEachDay = accepted.filter(
    (one, i) => i === accepted.length - 1 || daysOf(one) < daysOf(accepted[i + 1]),
  );
  return {
    allowed: [...firsts.map((one) => resultOf(one)), ...ofResit(counted(inResit), usedDays)],
    rivals: [
      ...[...firsts, ...lastOfEachDay].map((one) => resultOf(one)),
      ...ofResit([...counted(inResit), inResit.at(-1)], [Math.max(...usedDays)]),
    ],
  };
}
