/** Chooses the questions of a ready exam. All students get the same kinds in the same order, so their exams are about equally hard. */
import { KINDS, type Question } from '../../feedback/questions/question.ts';

export const DEFAULT_MINUTES = 15;
const ORDER = ['predict', 'planted-bug', 'needed-line', 'theory'] as const;

interface InLab {
  readonly lab: string;
  readonly question: Pick<Question, 'kind' | 'topic'>;
}

/**
 * `all` has the labs in order, and the best questions of each first. The exam has a failed check if there is one, and touches as many labs
 * as its time then allows. If a kind is missing or would cost a lab, another that takes no longer stands in.
 */
export function planExam<T extends InLab>(all: readonly T[], minutes: number): readonly T[] {
  const plan: T[] = [];
  const labs = [...new Set(all.map(({ lab }) => lab))];
  const minutesOf = ({ question }: T): number => KINDS[question.kind].minutes;
  // Each lab gets a question, and then the turn goes back.
  const offTurn = ({ lab }: T): number => {
    const turn = plan.length % (2 * labs.length);
    return Math.abs(labs.indexOf(lab) - Math.min(turn, 2 * labs.length - 1 - turn));
  };
  const repeats = ({ question }: T): number =>
    plan.filter((one) => one.question.topic === question.topic).length;
  const touches = (some: readonly T[], lab: string): boolean => some.some((one) => one.lab === lab);
  /** The most labs that the exam can touch with this question, or -1 if it doesn't fit. */
  const reachWith = (next: T): number => {
    const chosen = [...plan, next];
    let left = chosen.reduce((rest, one) => rest - minutesOf(one), minutes);
    if (left < 0) return -1;
    const costs = labs.map((lab) =>
      touches(chosen, lab) ? 0 : Math.min(...all.filter((one) => one.lab === lab).map(minutesOf)),
    );
    let count = 0;
    for (const cost of costs.sort((a, b) => a - b)) {
      left -= cost;
      if (left >= 0) count++;
    }
    return count;
  };
  const add = (kind: Question['kind'], among: readonly T[]): void => {
    const wanted: number = KINDS[kind].minutes;
    const open = among.filter((one) => !plan.includes(one));
    const reach = Math.max(0, ...open.map(reachWith));
    const distance = (one: T): number => (one.question.kind === kind ? -1 : wanted - minutesOf(one));
    const [best] = open
      .filter((one) => minutesOf(one) <= wanted && reachWith(one) === reach)
      .sort(
        (a, b) =>
          distance(a) - distance(b) ||
          Number(touches(plan, a.lab)) - Number(touches(plan, b.lab)) ||
          offTurn(a) - offTurn(b) ||
          repeats(a) - repeats(b),
      );
    if (best !== undefined) plan.push(best);
  };
  add(
    'failed-check',
    all.filter(({ question }) => question.kind === 'failed-check'),
  );
  for (let size = -1; size < plan.length; ) {
    size = plan.length;
    for (const kind of ORDER) add(kind, all);
  }
  return plan;
}
