/** The results that all work in the world gives, under the decisions so far. This file must not use the tool's code. */
import { sum } from '../../gradebook/naive.ts';
import { isStrict, pointsOf } from '../editions.ts';
import { optionIn } from '../laws/screen.ts';
import { endOf, type Login, ownerOf, type Resit, timeOf, type Work } from '../laws/terms.ts';
import { DAY, DUE, LAST_DAY, type LabId } from '../world.ts';
import type { Assistant, Taken } from './assistant.ts';

export interface Result {
  readonly work: Work | undefined;
  readonly points: number;
  readonly days: number;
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
  const rows = play.commands.filter(
    ({ args, exitCode, printed }) =>
      args[0] === 'adjust' &&
      exitCode !== 2 &&
      optionIn(args, '--student') === who &&
      optionIn(args, '--lab') === lab.slice(3) &&
      !revoked.some((id) => printed.includes(`Recorded as ${id}:`)),
  );
  return sum(rows.map(({ args }) => Number(/--points=(\S+)/.exec(args.join(' '))?.[1] ?? 0)));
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
  const resultOf = (
    work: Work | undefined,
    isSecondFailing: boolean,
    days = daysOf(work),
    cap = 100,
  ): Result => ({
    ...{ work, days },
    points: Math.max(0, Math.min(cap, Math.min(cap, pointsOf(work?.code ?? 0, isSecondFailing)) + added)),
  });
  const under = (isSecondFailing: boolean, firsts: Work[], seconds: Work[]) => [
    ...firsts.map((one) => resultOf(one, isSecondFailing)),
    // The late days of the first attempt stay used.
    ...seconds
      .filter(Boolean)
      .flatMap((one) =>
        counted(before).map((first) => resultOf(one, isSecondFailing, daysOf(first), resit.cap)),
      ),
  ];
  const firsts = [...counted(before), ...counted(accepted)];
  const isKept = takenFor(assistant, who, lab).some(({ label }) => /^Keep \d/.test(label));
  const lastOfEachDay = accepted.filter(
    (one, i) => i === accepted.length - 1 || daysOf(one) < daysOf(accepted[i + 1]),
  );
  return {
    allowed: [isStrict(lab), ...(isKept ? [false] : [])].flatMap((one) =>
      under(one, firsts, counted(inResit)),
    ),
    rivals: under(isStrict(lab), [...firsts, ...lastOfEachDay], [...counted(inResit), inResit.at(-1)]),
  };
}
