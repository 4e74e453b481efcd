/** Chooses the questions of a ready exam. All students get the same kinds in the same order, so their exams are about equally hard. */
import { KINDS, type Question } from '../../feedback/questions/question.ts';

export const DEFAULT_MINUTES = 15;
/** So many questions of an exam are about the student's own code, even if they must be of one kind. */
export const MIN_ABOUT_CODE = 2;

type Kind = Question['kind'];

/** As they are asked. */
const ORDER: readonly Kind[] = ['predict', 'failed-check', 'planted-bug', 'needed-line', 'theory'];
/** An exam has one of each. A short one gives up the last first. */
const CORE: readonly Kind[] = ['planted-bug', 'failed-check', 'needed-line', 'predict'];
/** The rest of the time goes to these. Each stands in when those before it run out or don't fit. */
const REST: readonly Kind[] = ['needed-line', 'theory', 'failed-check'];

interface InLab {
  readonly lab: string;
  readonly question: Pick<Question, 'kind' | 'topic'>;
}

/**
 * `all` has the labs in order, and the best questions of each first. The time decides the kinds, which then cover as many labs as they
 * can. So do the questions of each kind.
 */
export function planExam<T extends InLab>(all: readonly T[], minutes: number): readonly T[] {
  const kinds = kindsFor(all, minutes);
  const labs = [...new Set(all.map(({ lab }) => lab))];
  const plan = onePerLab(all, labs, kinds);
  const inLab = ({ lab }: T): number => plan.filter((one) => one.lab === lab).length;
  for (const kind of plan.reduce((rest, { question }) => withoutOne(rest, question.kind), kinds)) {
    const alikeInLab = ({ lab }: T): number => ofKind(plan, kind).filter((one) => one.lab === lab).length;
    const [best] = ofKind(all, kind)
      .filter((one) => !plan.includes(one))
      .sort(
        (a, b) =>
          alikeInLab(a) - alikeInLab(b) || inLab(a) - inLab(b) || labs.indexOf(b.lab) - labs.indexOf(a.lab),
      );
    if (best !== undefined) plan.push(best);
  }
  return ORDER.flatMap((kind) => ofKind(all, kind).filter((one) => plan.includes(one)));
}

/** Whether an exam of the usual length with only these questions has time left for a theory question. */
export function hasTimeForTheory(questions: readonly Question[]): boolean {
  const kinds = kindsFor(
    questions.map((question) => ({ lab: '', question })),
    DEFAULT_MINUTES,
  );
  return minutesOf([...kinds, 'theory']) <= DEFAULT_MINUTES;
}

function minutesOf(kinds: readonly Kind[]): number {
  return kinds.reduce((sum, kind) => sum + KINDS[kind].minutes, 0);
}

function kindsFor(all: readonly InLab[], minutes: number): readonly Kind[] {
  const kinds: Kind[] = [];
  const fits = (kind: Kind): boolean =>
    kinds.filter((one) => one === kind).length < ofKind(all, kind).length &&
    minutesOf([...kinds, kind]) <= minutes;
  for (const kind of CORE) if (fits(kind)) kinds.push(kind);
  for (const kind of CORE) if (kinds.length < MIN_ABOUT_CODE && fits(kind)) kinds.push(kind);
  for (const kind of REST) while (fits(kind)) kinds.push(kind);
  return kinds;
}

/** The most questions of these kinds that are all about different labs. */
function onePerLab<T extends InLab>(all: readonly T[], labs: readonly string[], kinds: readonly Kind[]): T[] {
  const [lab, ...later] = labs;
  if (lab === undefined || kinds.length === 0) return [];
  const offered = ORDER.filter((kind) => kinds.includes(kind)).flatMap(
    (kind) => ofKind(all, kind).find((one) => one.lab === lab) ?? [],
  );
  let best: T[] = [];
  for (const one of [...offered, undefined]) {
    const chosen = one
      ? [one, ...onePerLab(all, later, withoutOne(kinds, one.question.kind))]
      : onePerLab(all, later, kinds);
    if (chosen.length > best.length) best = chosen;
    if (best.length === Math.min(labs.length, kinds.length)) break;
  }
  return best;
}

function ofKind<T extends InLab>(all: readonly T[], kind: Kind): T[] {
  return all.filter(({ question }) => question.kind === kind);
}

function withoutOne(kinds: readonly Kind[], kind: Kind): readonly Kind[] {
  return kinds.toSpliced(kinds.indexOf(kind), 1);
}
