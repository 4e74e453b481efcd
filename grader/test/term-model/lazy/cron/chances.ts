/** The repairs that can still pass, by the rules. This file must not use the tool's code. */
import { type Login, STUDENTS } from '../../laws/terms.ts';
import { DAY, type LabId } from '../../world.ts';
import type { Assistant } from '../assistant.ts';
import { canPublish } from '../pages.ts';
import { addedPoints, datesOf, gradeOf, labPartOf, resultsSoFar } from '../truth.ts';

export interface Chance {
  readonly who: Login;
  readonly lab: LabId;
  /** Whether a push passes the lab and the labs, with `otherPoints` in labs that aren't released. */
  readonly passes: (at: number, points: number, otherPoints?: number) => boolean;
  /** The end of the last day on which full points do. */
  readonly last: number;
}

/** For each student who fails exactly one lab, in which nothing is in doubt. Law 11 has the costs of the others. */
export function chancesIn(assistant: Assistant): Chance[] {
  return STUDENTS.flatMap((who) => (isPlain(assistant, who) ? (chanceOf(assistant, who) ?? []) : []));
}

function isPlain(assistant: Assistant, who: Login): boolean {
  const { play, term } = assistant;
  const isSettled = (lab: LabId) =>
    !play.repositoryOf({ who, lab }).isUnreachable &&
    addedPoints(assistant, who, lab) === 0 &&
    (Date.now() < play.due[lab] || play.lab(who, lab).open === '');
  return (
    canPublish(play, who) &&
    term.labs.every(isSettled) &&
    labPartOf(assistant, who, true) !== false &&
    !play.recorded.some((one) => one.kind === 'resit' && one.who === who)
  );
}

function chanceOf(assistant: Assistant, who: Login): Chance | undefined {
  const { labs, rules } = assistant.term;
  const [results, ...others] = resultsSoFar(assistant, who);
  if (others.some((other) => other.some(({ work }, i) => work !== results[i].work))) return undefined;
  const { lines } = gradeOf(rules, results);
  const failed = labs.filter((lab, i) => !lines[i].passed && datesOf(assistant, who, lab).due < Date.now());
  if (failed.length !== 1) return undefined;

  const [lab] = failed;
  const { due, cutoff } = datesOf(assistant, who, lab);
  const hoped = (points: number) =>
    results.map((one, i) =>
      assistant.play.lab(who, labs[i]).status === 'released' ? one : { ...one, points },
    );
  const passes = (at: number, points: number, otherPoints = 100) => {
    const repair = { work: undefined, points, days: Math.ceil((at - due) / DAY) };
    return at <= cutoff && gradeOf(rules, hoped(otherPoints).with(labs.indexOf(lab), repair)).passed;
  };
  let last = due;
  while (passes(last + DAY, 100)) last += DAY;
  return { who, lab, passes, last };
}

export const endsSoon = ({ last }: Chance): boolean => Date.now() < last && last <= Date.now() + 2 * DAY;
