/** Chooses the questions of a ready exam. All students get the same kinds in the same order, so their exams are about equally hard. */
import { KINDS, type Question } from '../../feedback/questions/question.ts';

export const DEFAULT_MINUTES = 15;
/** So many questions of an exam are about the student's own code, even if they must be of one kind. */
export const MIN_ABOUT_CODE = 2;

type Kind = Question['kind'];

/** As they are asked. */
const ORDER: readonly Kind[] = ['predict', 'failed-check', 'planted-bug', 'needed-line', 'theory'];
/** An exam has one of each. A short one gives up the last first. */
const CORE: readonly Kind[] = ['planted-bug', 'needed-line', 'predict'];
/** An own bug comes last, because its key only repeats the failure. */
const ABOUT_CODE: readonly Kind[] = [...CORE, 'failed-check'];
/** The rest of the time goes to these. Each stands in when those before it run out or don't fit. */
const REST: readonly Kind[] = ['needed-line', 'theory'];

interface InLab {
  readonly lab: string;
  readonly question: Pick<Question, 'kind' | 'isOfNode' | 'isSpare'>;
  readonly exam?: { readonly turn?: number | undefined };
}

/**
 * `offered` has the labs in order, and the best questions of each first. The time decides the kinds, which then cover as many labs as they
 * can. So do the questions of each kind. The student's turn decides which lab gets which kind.
 */
export function planExam<T extends InLab>(offered: readonly T[], minutes: number): readonly T[] {
  const all = withoutSpares(offered);
  const kinds = kindsFor(all, minutes);
  const labs = [...new Set(all.map(({ lab }) => lab))];
  const turn = (all[0]?.exam?.turn ?? 0) % labs.length;
  const rotated = [...labs.slice(turn), ...labs.slice(0, turn)];
  const inOrder = (plan: readonly T[]): readonly T[] =>
    ORDER.flatMap((kind) => ofKind(all, kind).filter((one) => plan.includes(one)));
  const usual = filled(onePerLab(all, rotated, kinds), all, kinds);
  // The node of an early lab may be as short as a role.
  const ofNodes = all.filter(({ question }) => question.isOfNode && kinds.includes(question.kind));
  const ofLastNode = ofNodes.filter(({ lab }) => lab === ofNodes.at(-1)?.lab);
  const node =
    ofLastNode.find(({ lab, question }) => ofKind(usual, question.kind).some((one) => one.lab === lab)) ??
    ofLastNode[0];
  if (node === undefined || ofLastNode.some((one) => usual.includes(one))) return inOrder(usual);
  const others = onePerLab(
    all,
    rotated.filter((lab) => lab !== node.lab),
    withoutOne(kinds, node.question.kind),
  );
  return inOrder(filled([node, ...others], all, kinds));
}

/** Adds a question for each of the `kinds` that `chosen` lacks. */
function filled<T extends InLab>(
  chosen: readonly T[],
  all: readonly T[],
  kinds: readonly Kind[],
): readonly T[] {
  const plan = [...chosen];
  const labs = all.map(({ lab }) => lab);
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
  return plan;
}

/** A partner may have the answer of a spare question, so it stays only if the exam would otherwise lack its kind, or questions about code. */
function withoutSpares<T extends InLab>(all: readonly T[]): readonly T[] {
  const kept = all.filter(({ question }) => !question.isSpare && question.kind !== 'failed-check');
  const ensure = (count: number, among: readonly T[]): void => {
    const nodeFirst = [...among.filter(({ question }) => question.isOfNode), ...among];
    for (const one of nodeFirst)
      if (!kept.includes(one) && kept.filter((other) => among.includes(other)).length < count) kept.push(one);
  };
  for (const kind of CORE) ensure(1, ofKind(all, kind));
  if (kept.length - ofKind(kept, 'theory').length < MIN_ABOUT_CODE) kept.push(...ofKind(all, 'failed-check'));
  ensure(
    MIN_ABOUT_CODE,
    ABOUT_CODE.flatMap((kind) => ofKind(all, kind)),
  );
  return all.filter((one) => kept.includes(one));
}

/** Whether an exam of the usual length with only these questions has time left for a theory question. */
export function hasTimeForTheory(questions: readonly Question[]): boolean {
  const kinds = kindsFor(
    withoutSpares(questions.map((question) => ({ lab: '', question }))),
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
  for (const kind of ABOUT_CODE) while (kinds.length < MIN_ABOUT_CODE && fits(kind)) kinds.push(kind);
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
