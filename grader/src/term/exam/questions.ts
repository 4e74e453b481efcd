import { type Question, snippetsOf } from '../../feedback/questions/question.ts';
import { isShort } from '../../feedback/questions/story.ts';
import type { OralQuestions } from './lab-questions.ts';

/** What each student needs of a lab. */
export const WANTED = { changes: 2, removals: 1, predictions: 3 } as const;

/**
 * Draws up to six questions from a `pool` that has the best first, and adds their subjects to `used`. A subject is repeated only if there
 * is no other, and topics take turns.
 */
export function drawQuestions(pool: readonly Question[], used: Set<string>): Question[] {
  const drawn: Question[] = [];
  const rank = ({ subject, topic, kind, story }: Question): number =>
    4 * Number(used.has(subject)) +
    2 * Number(kind === 'planted-bug' && isShort(story)) +
    Number(drawn.some((other) => other.topic === topic));
  const draw = (kind: Question['kind'], among = pool): Question | undefined => {
    const [best] = among
      .filter((one) => one.kind === kind && !drawn.some(({ subject }) => subject === one.subject))
      .filter((one) => !drawn.some((other) => givesAway(one, other) || givesAway(other, one)))
      .sort((a, b) => rank(a) - rank(b));
    if (best !== undefined) drawn.push(best);
    return best;
  };
  for (const kind of ['planted-bug', 'needed-line', 'predict', 'theory'] as const) draw(kind);
  // The exam can do without the other two.
  const unused = pool.filter(({ subject, kind }) => kind === 'failed-check' || !used.has(subject));
  draw('planted-bug', unused);
  if (draw('failed-check', unused) === undefined) draw('predict', unused);
  for (const { subject } of drawn) used.add(subject);
  return drawn;
}

/** Whether the code around one question has the original line of another's planted bug. */
function givesAway(one: Question, { kind, change }: Question): boolean {
  return (
    kind === 'planted-bug' &&
    snippetsOf(one).some(
      ({ path, line, endLine }) => change?.path === path && line <= change.line && change.line <= endLine,
    )
  );
}

export function aboutTheory({ topic, question, good, source }: OralQuestions['theory'][number]): Question {
  return {
    kind: 'theory',
    subject: question,
    topic: topic ?? question,
    question,
    good: [...good, `See ${source}.`],
  };
}
