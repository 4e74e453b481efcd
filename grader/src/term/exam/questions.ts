import type { SourceFile } from 'harness/runtime';
import { type Circumstances, explain } from '../../feedback/explanation/explanation.ts';
import { MAX_STEPS, type PlantedBug, withChange } from '../../judging/planted-bugs.ts';
import { placesOf } from '../../judging/result/failure-text.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import type { OralQuestions } from './lab-questions.ts';
import type { Question, Snippet } from './question.ts';
import type { SeededRandom } from './seeded-random.ts';

/** What the questions of a group are drawn from. */
export interface Material extends Circumstances {
  readonly files: readonly SourceFile[];
  /** Without hidden checks that are still secret. */
  readonly checks: readonly CheckResult[];
  readonly bugs: readonly PlantedBug[];
  readonly predictions: readonly Question[];
  readonly theory: OralQuestions['theory'];
}

/** Each student gets this many planted bugs and removed lines. */
export const BUGS = { changes: 2, removals: 1 } as const;
/** The code around a planted bug, and around a marked line. */
const LINES = { searched: 24, marked: 11 } as const;

/** Draws up to six questions, and adds their subjects to `used`. A subject is repeated only if there is no other. */
export function drawQuestions(material: Material, used: Set<string>, random: SeededRandom): Question[] {
  const aboutBugs = material.bugs.map((bug) => aboutBug(bug, material, random));
  const [changes = [], removals = []] = ['planted-bug', 'needed-line'].map((kind) =>
    aboutBugs.filter((one) => one.kind === kind),
  );
  const predictions = random.shuffle(material.predictions);
  const drawn: Question[] = [];
  const draw = (pool: readonly Question[]): Question | undefined => {
    const aspectOf = ({ snippet, topic }: Question): string => snippet?.path ?? topic;
    const rank = (one: Question): number =>
      2 * Number(used.has(one.subject)) + Number(drawn.some((other) => aspectOf(other) === aspectOf(one)));
    const [best] = pool
      .filter(({ subject }) => !drawn.some((one) => one.subject === subject))
      .sort((a, b) => rank(a) - rank(b));
    if (best !== undefined) drawn.push(best);
    return best;
  };
  for (const pool of [changes, predictions, removals, changes]) draw(pool);
  if (draw(aboutFailures(material)) === undefined) draw(predictions);
  draw(random.shuffle(material.theory).map(aboutTheory));
  for (const { subject } of drawn) used.add(subject);
  return drawn.map((one) => drawn.reduce(withoutAnswerTo, one));
}

/** Cuts a question's code short where it would show the original line of another's planted bug. */
function withoutAnswerTo(question: Question, { kind, change }: Question): Question {
  const { snippet } = question;
  if (kind !== 'planted-bug' || snippet === undefined || change?.path !== snippet.path) return question;
  const own = question.change?.line ?? snippet.marked ?? snippet.line;
  const line = change.line < own ? Math.max(snippet.line, change.line + 1) : snippet.line;
  const endLine = change.line > own ? Math.min(snippet.endLine, change.line - 1) : snippet.endLine;
  const lines = snippet.text.split('\n').slice(line - snippet.line, endLine - snippet.line + 1);
  return { ...question, snippet: { ...snippet, line, endLine, text: lines.join('\n') } };
}

function aboutBug(
  { change, check, why, trace, replay }: PlantedBug,
  { files, checks }: Material,
  random: SeededRandom,
): Question {
  const { path, line, before, after } = change;
  const title = checks.find(({ id }) => id === check)?.title ?? check;
  const common = {
    subject: before,
    change,
    run: { scenario: check, setting: title, trace, change: {}, failing: { replay } },
  };
  if (after === '')
    return {
      ...common,
      kind: 'needed-line',
      topic: `Why is this line needed: ${title}`,
      question: `Why is line ${line} of ${path} needed? Describe a run that goes wrong without it.`,
      good: [
        `Without it, this goes wrong in the run below: ${why}.`,
        'Any other run that needs the line is right too.',
      ],
      snippet: markedIn(files, path, line),
    };
  return {
    ...common,
    kind: 'planted-bug',
    topic: `Find the bug: ${title}`,
    question: 'We changed one line of your code. What goes wrong in this run? Find the line, and repair it.',
    good: [`Line ${line} of ${path} is now: ${after}`, `It was: ${before}`, `What goes wrong: ${why}.`],
    snippet: snippetOf(withChange(files, change), path, line - random.below(LINES.searched), LINES.searched),
  };
}

/** The failure whose line was searched comes first, and then the shortest. */
function aboutFailures(material: Material): Question[] {
  const { checks, files } = material;
  const lengthOf = ({ failure }: CheckResult): number =>
    failure?.suspects ? 0 : (failure?.counterexample.length ?? 0);
  return checks
    .toSorted((a, b) => lengthOf(a) - lengthOf(b))
    .flatMap((check): Question[] => {
      const { id, title, verdict, failure } = check;
      if (verdict !== 'fail' || !failure || !['property', 'expectation', 'thrown'].includes(failure.kind))
        return [];
      const { sentence, values, steps, marks } = explain(failure, check, material);
      const place = marks[0] ?? placesOf(failure)[0] ?? failure.lastCall;
      if (place === undefined) return [];
      const trace = failure.run?.trace;
      const isShort = (trace?.steps ?? failure.counterexample).length <= MAX_STEPS;
      const run = trace
        ? { run: { scenario: id, setting: title, trace, change: {} } }
        : { given: failure.counterexample };
      return [
        {
          kind: 'failed-check',
          subject: id,
          topic: `Own bug: ${title}`,
          question: `Your code fails “${title}”. What goes wrong${isShort ? ' in this run' : ''}, and what would you change? Start at line ${place.line} of ${place.path}.`,
          good: [
            values ? `${sentence} expected ${values.expected}, was ${values.received}` : sentence,
            ...steps
              .filter(({ rank, isKey }) => rank === 0 && isKey)
              .map(({ at, text, note }) => `${at} ${text} ← ${note}`),
            ...marks.map(({ path, line, note }) => `${path}:${line}: ${note}`),
          ],
          snippet: markedIn(files, place.path, place.line),
          ...(isShort && run),
        },
      ];
    });
}

function aboutTheory({ question, good, source }: OralQuestions['theory'][number]): Question {
  return { kind: 'theory', subject: question, topic: question, question, good: [...good, `See ${source}.`] };
}

function markedIn(files: readonly SourceFile[], path: string, marked: number): Snippet {
  return { ...snippetOf(files, path, marked - Math.floor(LINES.marked / 2), LINES.marked), marked };
}

function snippetOf(files: readonly SourceFile[], path: string, from: number, count: number): Snippet {
  const all =
    files
      .find((file) => file.path === path)
      ?.text.trimEnd()
      .split(/\r\n?|\n/) ?? [];
  const line = Math.max(1, Math.min(from, all.length - count + 1));
  const lines = all.slice(line - 1, line - 1 + count);
  return { path, line, endLine: line + lines.length - 1, text: lines.join('\n') };
}
