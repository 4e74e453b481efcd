/** Puts planted bugs, predictions and failed checks into questions, the best first. */
import type { LineChange, Prediction, SourceFile } from 'harness/runtime';
import { formatMessage, groupBy, type TraceStep } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { sha256 } from '../../files/hash.ts';
import { type PlantedBug, type Plants, withChange } from '../../judging/planted-bugs.ts';
import { placesOf } from '../../judging/result/failure-text.ts';
import { type Mark, marksOf } from '../../judging/result/marks.ts';
import type { CheckFailure, CheckResult, Result } from '../../judging/result/schema.ts';
import { sentenceOf } from '../explanation/explanation.ts';
import { excerptsOf } from '../viewer/code/excerpts.ts';
import type { Question, Snippet } from './question.ts';
import { isShort, type Story, storyOf } from './story.ts';

export interface Code {
  readonly lab: Pick<Lab, 'manifest' | 'requirements' | 'expected'>;
  readonly files: readonly SourceFile[];
}

/** The code around a planted bug, and around a marked line. */
const LINES = { searched: 24, marked: 11 } as const;
const HANDLERS: Readonly<Record<string, string>> = {
  deliver: 'onMessage',
  timer: 'onTimer',
  request: 'onRequest',
  start: 'onStart',
};

export function aboutPlants({ bugs, predictions }: Plants, code: Code): readonly Question[] {
  const rank = ({ story }: Question): number => Number(isShort(story));
  return [
    ...bugs.flatMap((bug) => aboutBug(bug, code) ?? []).sort((a, b) => rank(a) - rank(b)),
    ...predictions.map((one) => aboutPrediction(one, code)),
  ];
}

function aboutBug(
  { change, check, topic, fn, failure }: PlantedBug,
  { lab, files }: Code,
): Question | undefined {
  const story = storyOf(failure, lab.manifest);
  const { trace, firstViolation } = failure.run ?? {};
  if (story === undefined || trace === undefined) return undefined;
  const { path, line, before, after } = change;
  const setting = lab.expected.find(({ id }) => id === check)?.title ?? check;
  const run = { scenario: check, setting, trace, change: {}, failing: { replay: failure.replay } };
  const common = { subject: before, topic, change, story, run };
  const harm = failure.guarantee?.kind === 'safety' ? sentenceOf(failure) : undefined;
  const outcome = [...new Set([story.sentence, harm ?? story.sentence])].join(' ');
  const rule = requirementText(failure.requirement, lab);
  if (after === '')
    return {
      ...common,
      kind: 'needed-line',
      question: `Why is line ${line} of \`${path}\` needed? What goes wrong without it?`,
      good: [`One run without it: ${outcome}`, ...rule, 'Accept any other run that fails without it.'],
      snippet: markedIn(files, path, line),
    };
  const symptom =
    firstViolation === undefined || harm
      ? sentenceOf(failure)
      : `Now one of the ${trace.nodes.length} nodes does something wrong.`;
  const step = trace.steps.find((one) => one.step === firstViolation?.step) ?? trace.steps.at(-1);
  return {
    ...common,
    kind: 'planted-bug',
    question: `We changed one line of your code. ${symptom} Find the line, and repair it.`,
    good: [
      `Line ${line} of ${path} is now ${asCode(after)}`,
      `It was ${asCode(before)}`,
      story.sentence,
      ...rule,
    ],
    snippet: snippetOf(withChange(files, change), path, line - offsetOf(change), LINES.searched),
    start: handlerOf(step, files),
    fn,
  };
}

function aboutPrediction(
  { change, topic, requirement, fn, nodes, step, fields }: Prediction,
  { lab, files }: Code,
): Question {
  const { node, event, effects } = step;
  const what =
    event.type === 'deliver'
      ? `It gets ${asCode(formatMessage(event.message))} from node ${event.from}.`
      : event.type === 'request'
        ? `It gets ${asCode(formatMessage(event.request))} from client ${event.client}.`
        : `Its timer \`${'name' in event ? event.name : ''}\` fires.`;
  const sends = groupBy(
    effects.filter((one) => one.type === 'send'),
    ({ message }) => formatMessage(message),
  );
  const outputs = [
    ...sends.map(
      (same) =>
        `It sends ${asCode(formatMessage(same[0].message))} to ${same.map(({ to }) => to).join(', ')}.`,
    ),
    ...effects.flatMap((one) =>
      one.type === 'emit' ? `It emits ${asCode(formatMessage(one.indication))}.` : [],
    ),
  ];
  return {
    kind: 'predict',
    subject: change.before,
    topic,
    question: `What does node ${node} send or emit?`,
    given: [
      `The nodes are ${nodes.join(', ')}. Node ${node} has this state:`,
      ...groupBy(fields, ({ path }) => path).map(
        (same) =>
          `${same[0].path}: ${same.map(({ name, value }) => `${asCode(`${name} = ${value}`)}`).join(' ')}`,
      ),
      what,
    ],
    good: [
      ...(outputs.length === 0 ? ['Nothing.'] : outputs),
      `Line ${change.line} of ${change.path} matters: ${asCode(change.before)}`,
      ...requirementText(requirement, lab),
    ],
    snippet: snippetOf(files, fn.path, fn.line, fn.endLine - fn.line + 2),
    start: { path: fn.path, line: fn.line },
  };
}

/** The student's own failures that have a short run with a wrong step. Those with a marked line come first. */
export function aboutFailures(
  checks: readonly CheckResult[],
  hints: Result['hints'],
  code: Code,
): readonly Question[] {
  return checks
    .flatMap(({ verdict, failure, ...check }) => {
      const story = verdict === 'fail' && failure?.run?.firstViolation && storyOf(failure, code.lab.manifest);
      return story && ['property', 'expectation', 'thrown'].includes(failure.kind)
        ? (aboutFailure(check, failure, story, hints, code) ?? [])
        : [];
    })
    .sort((a, b) => Number(b.fn !== undefined) - Number(a.fn !== undefined));
}

function aboutFailure(
  { id, title }: Pick<CheckResult, 'id' | 'title'>,
  failure: CheckFailure,
  story: Story,
  hints: Result['hints'],
  { lab, files }: Code,
): Question | undefined {
  const trace = failure.run?.trace;
  const [mark] = marksOf(failure, hints);
  const place = mark ?? placesOf(failure)[0];
  if (trace === undefined) return undefined;
  const snippet = place && snippetOf(files, place.path, place.line - LINES.searched / 2, LINES.searched);
  return {
    kind: 'failed-check',
    subject: id,
    topic: title,
    question: `Your code fails “${title}”. What goes wrong in this run${mark ? ', and which line causes it' : ''}?`,
    good: [
      story.sentence,
      ...(mark ? [`Line ${mark.line} of ${mark.path}: ${mark.note}`] : []),
      ...requirementText(failure.requirement, lab),
    ],
    story,
    snippet,
    start: handlerOf(trace.steps.at(-1), files),
    fn: mark && functionAround(mark, files),
    run: { scenario: id, setting: title, trace, change: {} },
  };
}

function functionAround({ path, line }: Mark, files: readonly SourceFile[]): Question['fn'] {
  const [excerpt] = excerptsOf(Object.fromEntries(files.map((file) => [file.path, file.text])), [
    { path, line, isWrong: true },
  ]);
  const numbers = [line, ...(excerpt?.parts.flat().map(({ number }) => number) ?? [])];
  return { path, line: Math.min(...numbers), endLine: Math.max(...numbers) };
}

function asCode(text: string): string {
  return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
}

function requirementText(id: string | undefined, { requirements }: Code['lab']): readonly string[] {
  return requirements.filter((one) => one.id === id).map(({ text }) => `${id}: ${text}`);
}

/** Where the code takes the event of a step. Reading can start there, and it says nothing about the bug. */
function handlerOf(step: TraceStep | undefined, files: readonly SourceFile[]): Question['start'] {
  const declaration = new RegExp(`^\\s*(?:\\w+ )*${HANDLERS[step?.event.type ?? ''] ?? 'onMessage'}\\(.*\\{`);
  return files
    .toSorted((a, b) => b.text.length - a.text.length)
    .map(({ path, text }) => ({ path, line: 1 + linesOf(text).findIndex((line) => declaration.test(line)) }))
    .find(({ line }) => line > 0);
}

/** On paper, the changed line can be anywhere in its excerpt. */
function offsetOf(change: LineChange): number {
  return Number.parseInt(sha256(JSON.stringify(change)).slice(0, 4), 16) % LINES.searched;
}

function markedIn(files: readonly SourceFile[], path: string, marked: number): Snippet {
  return { ...snippetOf(files, path, marked - Math.floor(LINES.marked / 2), LINES.marked), marked };
}

function snippetOf(files: readonly SourceFile[], path: string, from: number, count: number): Snippet {
  const all = linesOf(files.find((file) => file.path === path)?.text ?? '');
  const line = Math.max(1, Math.min(from, all.length - count + 1));
  const lines = all.slice(line - 1, line - 1 + count);
  return { path, line, endLine: line + lines.length - 1, text: lines.join('\n') };
}

function linesOf(text: string): readonly string[] {
  return text.trimEnd().split(/\r\n?|\n/);
}
