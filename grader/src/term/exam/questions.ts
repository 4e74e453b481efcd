import { KINDS, type Offer, type Question, snippetsOf } from '../../feedback/questions/question.ts';
import { sha256 } from '../../files/hash.ts';
import type { OralQuestions } from './lab-questions.ts';
import { hasTimeForTheory, MIN_ABOUT_CODE } from './plan.ts';
import { answersOf, type Tally, timesAsked } from './spread.ts';

/** What each student needs of a lab. Another attempt has its own search. */
export const WANTED = { changes: 1, removals: 2, predictions: 2 } as const;

/** A student draws one of each kind, and then a second of some, if that leaves one for each partner. */
const FIRST = ['failed-check', 'planted-bug', 'needed-line', 'predict', 'theory'] as const;
const SECOND = ['needed-line', 'planted-bug'] as const;

/** Each partner needs one such question with an answer of their own. */
const NEEDS: readonly ((question: Question) => boolean)[] = [
  ({ kind }) => kind === 'planted-bug',
  ({ kind }) => kind === 'needed-line',
  ({ kind }) => kind === 'predict',
  ({ isOfNode }) => isOfNode === true,
];

/** A prediction is about its step. The line by which it was found stays free for other questions: a small lab has few. */
export function subjectOf({ kind, subject, question, given }: Question): string {
  return kind === 'predict' ? sha256(JSON.stringify([question, given])).slice(0, 12) : subject;
}

interface Others {
  /** The subjects of partners. Only a failed check is shared with them, if there is no other. */
  readonly taken: ReadonlySet<string>;
  /** The subjects of the student's earlier attempts. They are repeated only if there is no other. */
  readonly earlier?: readonly string[];
  /** The questions that partners have, about any lab. */
  readonly ofPartners?: readonly Question[];
  /** The number of partners who have yet to draw. */
  readonly waitingCount?: number;
  /** What the rest of the class is asked. */
  readonly asked?: Tally;
}

/**
 * Draws from a `pool` that has the best first. If some kinds are missing, more of the others fill the exam. If two partners draw questions
 * with the same answer, at least one of these is marked as spare. So their exams can be planned separately, in any order.
 */
export function drawQuestions(
  pool: readonly Offer[],
  { taken, earlier = [], ofPartners = [], waitingCount = 0, asked = new Map() }: Others,
): Question[] {
  const drawn: Offer[] = [];
  const isRepeated = (one: Question): boolean =>
    earlier.includes(subjectOf(one)) || taken.has(subjectOf(one));
  const free = (kind: Question['kind']): Offer[] =>
    pool
      .filter((one) => one.kind === kind && drawn.every((other) => fitTogether(one, other)))
      .filter((one) => kind === 'failed-check' || !taken.has(subjectOf(one)));
  const isAnswered = (other: Question): boolean => drawn.some((one) => hasSameAnswer(one, other));
  const claimed = ofPartners.filter(({ isSpare }) => !isSpare);
  const isClaimed = (one: Question): boolean => claimed.some((other) => hasSameAnswer(one, other));
  const ofPartnersOn = ({ topic }: Question): number => claimed.filter((one) => one.topic === topic).length;
  const open = pool.filter((one) => !isRepeated(one) && !isClaimed(one));
  /** How many needs of the waiting partners can be met, if the student also has these questions. */
  const leftAfter = (...more: readonly Offer[]): number => {
    const left = open.filter((one) =>
      [...drawn, ...more].every((own) =>
        own.isSpare ? subjectOf(own) !== subjectOf(one) : !hasSameAnswer(own, one),
      ),
    );
    const bugs = left.filter(({ kind }) => kind === 'planted-bug');
    const usable = left.filter(
      (one) => bugs.length === 0 || bugs.some((bug) => bug === one || fitTogether(bug, one)),
    );
    return NEEDS.reduce((sum, need) => sum + Math.min(waitingCount, usable.filter(need).length), 0);
  };
  /** A needed line is preferred for this, so that the planted bug can be in any lab. */
  const addsNode = ({ kind, isOfNode }: Offer): boolean =>
    isOfNode === true &&
    (kind === 'needed-line' || !open.some((one) => one.kind === 'needed-line' && one.isOfNode)) &&
    !drawn.some((one) => one.kind === kind && one.isOfNode);
  const onTopic = ({ topic }: Question): number => drawn.filter((one) => one.topic === topic).length;
  const inFile = ({ change }: Question): number =>
    drawn.filter((one) => change && one.change?.path === change.path).length;
  const draw = (among: readonly Offer[]): void => {
    const later = FIRST.filter((kind) => ![...drawn, ...among].some((one) => one.kind === kind)).map((kind) =>
      free(kind).filter((one) => !isRepeated(one)),
    );
    /** How many of the kinds that are still to be drawn have no question that fits with this one. */
    const blockedBy = (one: Question): number =>
      later.filter((others) => !others.some((other) => fitTogether(one, other))).length;
    const [best] = among.toSorted(
      (a, b) =>
        Number(isRepeated(a)) - Number(isRepeated(b)) ||
        blockedBy(a) - blockedBy(b) ||
        Number(isClaimed(a)) - Number(isClaimed(b)) ||
        leftAfter(b) - leftAfter(a) ||
        Number(addsNode(b)) - Number(addsNode(a)) ||
        Number(isAnswered(a)) - Number(isAnswered(b)) ||
        Number(a.isEasy ?? false) - Number(b.isEasy ?? false) ||
        ofPartnersOn(a) - ofPartnersOn(b) ||
        timesAsked(a, asked) - timesAsked(b, asked) ||
        onTopic(a) - onTopic(b) ||
        inFile(a) - inFile(b),
    );
    if (best === undefined) return;
    // An exam plans one bug, and can do without a second question of another kind.
    const isSecond = drawn.some(({ kind }) => kind === best.kind);
    const leavesAnswer =
      isSecond && waitingCount > 0 && (best.kind === 'planted-bug' || leftAfter(best) < leftAfter());
    drawn.push(isClaimed(best) || leavesAnswer ? { ...best, isSpare: true } : best);
  };
  const spare = (kind: Question['kind']): readonly Offer[] => {
    const unused = free(kind).filter((one) => !isRepeated(one));
    return unused.length > waitingCount
      ? unused.filter((one) => leftAfter({ ...one, isSpare: true }) === leftAfter())
      : [];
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

function hasSameAnswer(a: Question, b: Question): boolean {
  return subjectOf(a) === subjectOf(b) || answersOf(a).some((answer) => answersOf(b).includes(answer));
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
