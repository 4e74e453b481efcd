import type { Question } from '../../feedback/questions/question.ts';
import { isShort } from '../../feedback/questions/story.ts';
import type { OralQuestions } from './lab-questions.ts';

/** What each student needs of a lab. */
export const WANTED = { changes: 2, removals: 1, predictions: 2 } as const;

/**
 * Draws up to six questions from a `pool` that has the best first, and adds their subjects to `used`. A subject is repeated only if there
 * is no other, and topics take turns.
 */
export function drawQuestions(pool: readonly Question[], used: Set<string>): Question[] {
  const drawn: Question[] = [];
  const rank = ({ subject, topic }: Question): number =>
    2 * Number(used.has(subject)) + Number(drawn.some((other) => other.topic === topic));
  const draw = (kind: Question['kind'], among = pool): Question | undefined => {
    const [best] = among
      .filter((one) => one.kind === kind && !drawn.some(({ subject }) => subject === one.subject))
      .sort((a, b) => rank(a) - rank(b));
    if (best !== undefined) drawn.push(best);
    return best;
  };
  for (const kind of ['planted-bug', 'needed-line', 'predict', 'theory'] as const) draw(kind);
  draw(
    'planted-bug',
    pool.filter(({ story }) => !isShort(story)),
  );
  if (draw('failed-check') === undefined) draw('predict');
  for (const { subject } of drawn) used.add(subject);
  return drawn.map((one) => drawn.reduce(withoutAnswerTo, one));
}

/** Cuts a question's code short where it would show the original line of another's planted bug. */
function withoutAnswerTo(question: Question, { kind, change }: Question): Question {
  const { snippet } = question;
  if (kind !== 'planted-bug' || snippet === undefined || change?.path !== snippet.path) return question;
  const own = question.change?.line ?? snippet.line;
  if (own === change.line) return question;
  const line = change.line < own ? Math.max(snippet.line, change.line + 1) : snippet.line;
  const endLine = change.line > own ? Math.min(snippet.endLine, change.line - 1) : snippet.endLine;
  const lines = snippet.text.split('\n').slice(line - snippet.line, endLine - snippet.line + 1);
  return { ...question, snippet: { ...snippet, line, endLine, text: lines.join('\n') } };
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
