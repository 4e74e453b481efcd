import { KINDS, type Offer, type Question, snippetsOf } from '../../feedback/questions/question.ts';
import { sha256 } from '../../files/hash.ts';
import type { OralQuestions } from './lab-questions.ts';
import { hasTimeForTheory, MIN_ABOUT_CODE } from './plan.ts';
import { answerOf, type Tally, timesAsked } from './spread.ts';

/** What each student needs of a lab. */
export const WANTED = { changes: 2, removals: 3, predictions: 3 } as const;

/** A student draws one of each kind, and then a second of some, if that leaves one for each partner. */
const FIRST = ['failed-check', 'planted-bug', 'needed-line', 'predict', 'theory'] as const;
const SECOND = ['needed-line', 'planted-bug'] as const;

/** A prediction is about its step. The line by which it was found stays free for other questions: a small lab has few. */
export function subjectOf({ kind, subject, question, given }: Question): string {
  return kind === 'predict' ? sha256(JSON.stringify([question, given])).slice(0, 12) : subject;
}

interface Others {
  /** The subjects of partners. Only a failed check is shared with them, if there is no other. */
  readonly taken: ReadonlySet<string>;
  /** The subjects of the student's earlier attempts. They are repeated only if there is no other. */
  readonly earlier?: readonly string[];
  /** The number of partners who have yet to draw. */
  readonly waitingCount?: number;
  /** What the rest of the class is asked. */
  readonly asked?: Tally;
}

/** Draws from a `pool` that has the best first. If some kinds are missing, more of the others fill the exam. */
export function drawQuestions(
  pool: readonly Offer[],
  { taken, earlier = [], waitingCount = 0, asked = new Map() }: Others,
): Question[] {
  const drawn: Offer[] = [];
  const isRepeated = (one: Question): boolean =>
    earlier.includes(subjectOf(one)) || taken.has(subjectOf(one));
  const free = (kind: Question['kind']): Offer[] =>
    pool
      .filter((one) => one.kind === kind && drawn.every((other) => fitTogether(one, other)))
      .filter((one) => kind === 'failed-check' || !taken.has(subjectOf(one)));
  const isAnswered = (other: Question): boolean => drawn.some((one) => answerOf(one) === answerOf(other));
  const onTopic = ({ topic }: Question): number => drawn.filter((one) => one.topic === topic).length;
  const inFile = ({ change }: Question): number =>
    drawn.filter((one) => change && one.change?.path === change.path).length;
  const draw = (among: readonly Offer[]): void => {
    if (among.length === 0) return;
    const later = FIRST.filter((kind) => ![...drawn, ...among].some((one) => one.kind === kind)).map((kind) =>
      free(kind).filter((one) => !isRepeated(one)),
    );
    /** How many of the kinds that are still to be drawn have no question that fits with this one. */
    const blockedBy = (one: Question): number =>
      later.filter((others) => !others.some((other) => fitTogether(one, other))).length;
    const ranked = among.toSorted(
      (a, b) =>
        Number(isRepeated(a)) - Number(isRepeated(b)) ||
        blockedBy(a) - blockedBy(b) ||
        Number(isAnswered(a)) - Number(isAnswered(b)) ||
        Number(a.isEasy ?? false) - Number(b.isEasy ?? false) ||
        timesAsked(a, asked) - timesAsked(b, asked) ||
        onTopic(a) - onTopic(b) ||
        inFile(a) - inFile(b),
    );
    drawn.push(...ranked.slice(0, 1));
  };
  const spare = (kind: Question['kind']): readonly Offer[] => {
    const unused = free(kind).filter((one) => !isRepeated(one));
    return unused.length > waitingCount ? unused : [];
  };
  const lacksCode = (): boolean => drawn.filter(({ kind }) => kind !== 'theory').length < MIN_ABOUT_CODE;
  for (const kind of FIRST) draw(free(kind));
  for (const kind of SECOND) draw(spare(kind));
  if (lacksCode()) draw([...spare('failed-check'), ...spare('predict')]);
  while (hasTimeForTheory(drawn) && spare('theory').length > 0) draw(spare('theory'));
  return Object.keys(KINDS)
    .flatMap((kind) => drawn.filter((one) => one.kind === kind))
    .map(({ isEasy: _, ...question }) => question);
}

function fitTogether(a: Question, b: Question): boolean {
  return subjectOf(a) !== subjectOf(b) && !givesAway(a, b) && !givesAway(b, a);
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
