/** Puts planted bugs, predictions and failed checks into questions, the best first. */

import type { Prediction, SourceFile } from 'harness/runtime';
import { formatMessage, groupBy, nameOf, type TraceStep } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { sha256 } from '../../files/hash.ts';
import { type PlantedBug, type Plants, withChange } from '../../judging/planted-bugs.ts';
import { placesOf } from '../../judging/result/failure-text.ts';
import { type Mark, marksOf } from '../../judging/result/marks.ts';
import type { CheckFailure, CheckResult, Result } from '../../judging/result/schema.ts';
import { decidingLines } from '../../judging/result/with-diagnosis.ts';
import { counted, label } from '../../plain-text.ts';
import { explain, sentenceOf } from '../explanation/explanation.ts';
import { excerptsOf } from '../viewer/code/excerpts.ts';
import type { Question, Snippet } from './question.ts';
import { storyOfBug, storyOfFailure } from './story.ts';

export interface Code {
  readonly lab: Pick<Lab, 'manifest' | 'requirements' | 'expected'>;
  readonly files: readonly SourceFile[];
}

/** The code around a planted bug, and around a marked line. */
const LINES = { searched: 24, marked: 11 } as const;
/** What a question about an own failure has room for. */
const [MAX_SENTENCE, MAX_CALLS, MAX_CAUSES] = [300, 10, 3];
const HANDLERS: Readonly<Record<string, string>> = {
  deliver: 'onMessage',
  timer: 'onTimer',
  request: 'onRequest',
  start: 'onStart',
};

export function aboutPlants({ bugs, predictions }: Plants, code: Code): readonly Question[] {
  const isUnsafe = ({ failure }: PlantedBug): number => Number(failure.guarantee?.kind === 'safety');
  return [
    ...bugs.toSorted((a, b) => isUnsafe(b) - isUnsafe(a)).flatMap((bug) => aboutBug(bug, code)),
    ...predictions.map((one) => aboutPrediction(one, code)),
  ];
}

/** A line that can go missing gives two questions with the same subject. */
function aboutBug(bug: PlantedBug, { lab, files }: Code): readonly Question[] {
  const {
    change,
    topic,
    requirement,
    fn,
    failure,
    harm: { check, replay, steps },
  } = bug;
  const { story, effect = [] } = storyOfBug(bug, lab.manifest) ?? {};
  const trace = failure.run?.trace;
  if (story === undefined || trace === undefined) return [];
  const { path, line, before, after } = change;
  const setting = lab.expected.find(({ id }) => id === check)?.title ?? check;
  // The story is drawn from these steps.
  const run = {
    scenario: check,
    setting,
    trace: { ...trace, logChanges: undefined, steps },
    change: {},
    failing: { replay },
  };
  const about =
    requirement === undefined ? (failure.guarantee?.id.replaceAll('-', ' ') ?? 'progress') : topic;
  const common = { subject: before, topic: about, change, story, run };
  // Without its run, a failure is about its outcome, and not about a rule.
  const harm = sentenceOf({ ...failure, run: undefined });
  const reason = [...effect, ...requirementText(requirement, lab)];
  const planted: Question = {
    ...common,
    kind: 'planted-bug',
    question: `We ${after === '' ? 'emptied' : 'changed'} one line of your code. Find it, and repair it.`,
    given: [`A run of ${counted(trace.nodes.length, 'node')} now ends like this: ${harm}`],
    good: [
      `Line ${line} of ${path} is now ${after === '' ? 'empty.' : asCode(after)}`,
      `It was ${asCode(before)}`,
      ...reason,
    ],
    snippet: snippetOf(withChange(files, change), path, line - offsetOf(change), LINES.searched),
    start: handlerOf(steps.at(-1), files),
    fn,
  };
  if (after !== '') return [planted];
  const needed: Question = {
    ...common,
    kind: 'needed-line',
    question: `Why is line ${line} of \`${path}\` needed? What goes wrong without it?`,
    good: [`One run without it: ${harm}`, ...reason, 'Accept any other run that fails without it.'],
    snippet: markedIn(files, path, line),
  };
  return [planted, needed];
}

function aboutPrediction({ change, functions, nodes, step, fields }: Prediction, { files }: Code): Question {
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
  const snippets = functions.map(({ path, line, endLine }) =>
    snippetOf(files, path, line, endLine - line + 1),
  );
  const [snippet] = snippets;
  return {
    kind: 'predict',
    subject: change.before,
    topic: `handling ${nameOf(event)}`,
    question: `What does node ${node} send or emit?`,
    given: [
      `The nodes are ${nodes.join(', ')}. Node ${node} has this state:`,
      fields.map(({ name, value }) => asCode(`${name} = ${value}`)).join(' '),
      what,
    ],
    good: [
      ...(outputs.length === 0 ? ['Nothing.'] : outputs),
      `To ask further: the answer changes if line ${change.line} of ${change.path} is ${change.after === '' ? 'missing.' : asCode(change.after)}`,
    ],
    ...{ snippet, snippets },
    start: snippet && { path: snippet.path, line: snippet.line },
  };
}

/** The student's own failures. Those whose cause is known come first, and then those with a run. */
export function aboutFailures(
  checks: readonly CheckResult[],
  hints: Result['hints'],
  code: Code,
): readonly Question[] {
  const rank = ({ fn, story }: Question): number => (fn ? 0 : story ? 1 : 2);
  return checks
    .flatMap(({ verdict, failure, ...check }) =>
      verdict === 'fail' && failure ? aboutFailure(check, failure, hints, code) : [],
    )
    .sort((a, b) => rank(a) - rank(b));
}

function aboutFailure(
  { id, title }: Pick<CheckResult, 'id' | 'title'>,
  failure: CheckFailure,
  hints: Result['hints'],
  { lab, files }: Code,
): Question {
  const trace = failure.run?.trace;
  const story = storyOfFailure(failure, lab.manifest);
  const { calls, requirement, chain } = explain(failure, undefined, { lab: lab.manifest, hints });
  const [mark] = marksOf(failure, hints);
  const causes = decidingLines(chain).slice(0, MAX_CAUSES);
  const place = mark ?? causes[0] ?? placesOf(failure)[0];
  const sentence = label(sentenceOf(failure, title), MAX_SENTENCE);
  return {
    kind: 'failed-check',
    subject: id,
    topic: title,
    question: `Your code fails “${title}”. What should happen, and ${mark ? 'which line prevents it' : 'what would you change'}?`,
    given: [
      sentence,
      ...(calls.length <= MAX_CALLS ? calls.map((one) => asCode(label(one, MAX_SENTENCE))) : []),
    ],
    good: [
      story?.sentence ?? sentence,
      ...(mark
        ? [`Line ${mark.line} of ${mark.path}: ${mark.note}`]
        : causes.map(({ path, line, code }) => `Line ${line} of ${path} leads to it: ${asCode(code)}`)),
      ...requirementText(
        requirement?.id ?? (failure.quotes === undefined ? failure.requirement : undefined),
        lab,
      ),
    ],
    story,
    snippet: place && snippetOf(files, place.path, place.line - offsetOf(place), LINES.searched),
    start: trace ? handlerOf(trace.steps.at(-1), files) : place && { path: place.path, line: 1 },
    fn: mark && functionAround(mark, files),
    run: trace && { scenario: id, setting: title, trace, change: {} },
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

/** On paper, the line to find can be anywhere in its excerpt. */
function offsetOf(place: object): number {
  return Number.parseInt(sha256(JSON.stringify(place)).slice(0, 4), 16) % LINES.searched;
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
