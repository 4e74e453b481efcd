import { KINDS, type Question, snippetsOf } from '../../feedback/questions/question.ts';
import { isShort } from '../../feedback/questions/story.ts';
import { sha256 } from '../../files/hash.ts';
import type { OralQuestions } from './lab-questions.ts';

/** What each student needs of a lab. */
export const WANTED = { changes: 2, removals: 1, predictions: 3 } as const;

/** A question repeats another if they have one of these in common. Predictions about different lines can show the same step. */
export function subjectsOf({ kind, subject, question, given }: Question): readonly string[] {
  return kind === 'predict' ? [subject, sha256(JSON.stringify([question, given])).slice(0, 12)] : [subject];
}

interface Others {
  /** The subjects of partners. Only a failed check is shared with them, if there is no other. */
  readonly taken: ReadonlySet<string>;
  /** The subjects of the student's earlier attempts. They are repeated only if there is no other. */
  readonly earlier?: readonly string[];
  /** The number of partners who have yet to draw. */
  readonly waitingCount?: number;
}

/** Draws up to six questions from a `pool` that has the best first. */
export function drawQuestions(
  pool: readonly Question[],
  { taken, earlier = [], waitingCount = 0 }: Others,
): Question[] {
  const drawn: Question[] = [];
  const isRepeated = (one: Question): boolean =>
    subjectsOf(one).some((subject) => earlier.includes(subject) || taken.has(subject));
  const free = (kind: Question['kind']): Question[] =>
    pool
      .filter((one) => one.kind === kind && drawn.every((other) => fitTogether(one, other)))
      .filter((one) => kind === 'failed-check' || !subjectsOf(one).some((subject) => taken.has(subject)));
  // Topics and files take turns, but predictions keep the order of the pool, which balances their answers.
  const rank = (one: Question): number =>
    4 * Number(isRepeated(one)) +
    2 * Number(one.kind === 'planted-bug' && isShort(one.story)) +
    Number(
      one.kind !== 'predict' &&
        drawn.some(
          ({ topic, change }) => topic === one.topic || (change && change.path === one.change?.path),
        ),
    );
  const draw = (among: readonly Question[]): void => {
    drawn.push(...among.toSorted((a, b) => rank(a) - rank(b)).slice(0, 1));
  };
  draw(free('failed-check'));
  const spareKinds = drawn.length === 0 ? (['planted-bug', 'predict'] as const) : (['planted-bug'] as const);
  // A prediction shows the most code, so it is drawn before the bug that it must not show.
  const bugs = free('planted-bug');
  draw(free('predict').filter((one) => bugs.length === 0 || bugs.some((bug) => fitTogether(one, bug))));
  for (const kind of ['planted-bug', 'needed-line', 'theory'] as const) draw(free(kind));
  for (const kind of spareKinds) {
    const spare = free(kind).filter((one) => !isRepeated(one));
    if (spare.length > waitingCount) draw(spare);
  }
  return Object.keys(KINDS).flatMap((kind) => drawn.filter((one) => one.kind === kind));
}

function fitTogether(a: Question, b: Question): boolean {
  return (
    !subjectsOf(a).some((subject) => subjectsOf(b).includes(subject)) && !givesAway(a, b) && !givesAway(b, a)
  );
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
