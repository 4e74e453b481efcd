/** Chooses the questions of a ready exam. All students get the same kinds in the same order, so their exams are about equally hard. */
import { KINDS, type Question } from '../../feedback/questions/question.ts';

export const DEFAULT_MINUTES = 15;
const ORDER = ['predict', 'planted-bug', 'needed-line', 'theory'] as const;

interface InLab {
  readonly lab: string;
  readonly question: Pick<Question, 'kind' | 'topic'>;
}

/** `all` has the labs in order, and the best questions of each first. If a kind is missing, another that takes no longer stands in. */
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
  for (let size = -1; size < plan.length; ) {
    size = plan.length;
    for (const kind of ORDER) {
      const wanted: number = KINDS[kind].minutes;
      if (plan.reduce((sum, one) => sum + minutesOf(one), wanted) > minutes) continue;
      const distance = (one: T): number => (one.question.kind === kind ? -1 : wanted - minutesOf(one));
      const [best] = all
        .filter((one) => !plan.includes(one) && minutesOf(one) <= wanted)
        .sort((a, b) => distance(a) - distance(b) || offTurn(a) - offTurn(b) || repeats(a) - repeats(b));
      if (best !== undefined) plan.push(best);
    }
  }
  return plan;
}
