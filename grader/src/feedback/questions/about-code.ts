/**
 * Puts planted bugs, needed lines, predictions and failed checks into questions, the best first. `key.ts` words the key of a line,
 * `story.ts` chooses the rows of its picture, and `question.ts` decides what the student sees.
 */

import type { Prediction, SourceFile } from 'harness/runtime';
import { formatMessage, type JsonValue, nameOf, type TraceStep } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { modeOf } from '../../course/mode-of.ts';
import { sha256 } from '../../files/hash.ts';
import { type Mark, marksOf } from '../../judging/result/marks.ts';
import type { CheckFailure, CheckResult, Result } from '../../judging/result/schema.ts';
import { formatCount, label } from '../../plain-text.ts';
import { explain, sentenceOf } from '../explanation/explanation.ts';
import { excerptsOf } from '../viewer/code/excerpts.ts';
import { keyOf } from './key.ts';
import { type PlantedBug, type Plants, withChange } from './planted-bugs.ts';
import { asCode, type Offer, type Question, type Snippet, withTrace } from './question.ts';
import { formatEvent, hasRestarted, outputsOf } from './step-sentences.ts';
import { storyOfBug, storyOfFailure } from './story.ts';

export interface Code {
  readonly lab: Pick<Lab, 'manifest' | 'requirements' | 'expected'>;
  readonly files: readonly SourceFile[];
}

/** The code around a planted bug, and around a marked line. */
const LINES = { searched: 24, marked: 11 } as const;
/** What a question about an own failure has room for. */
const [MAX_SENTENCE, MAX_CALLS] = [300, 10];
/** A shorter story gives the line away. */
const MIN_ROWS = 3;
const HANDLERS: Readonly<Record<string, string>> = {
  deliver: 'onMessage',
  timer: 'onTimer',
  request: 'onRequest',
  start: 'onStart',
};

export function aboutPlants({ bugs, predictions }: Plants, code: Code): readonly Offer[] {
  const isUnsafe = ({ failure }: PlantedBug): number => Number(failure.guarantee?.kind === 'safety');
  return [
    ...bugs.toSorted((a, b) => isUnsafe(b) - isUnsafe(a)).flatMap((bug) => aboutBug(bug, code) ?? []),
    ...predictions.map((one) => aboutPrediction(one, code)),
  ];
}

/** A changed line is a bug to find. A removed one would leave a gap that gives it away, so the student is asked why it is needed. */
function aboutBug(bug: PlantedBug, { lab, files }: Code): Offer | undefined {
  const { change, topic, fn, failure, isOfNode } = bug;
  const { check, replay, steps, requirement, rule, isPlain } = bug.harm;
  const story = storyOfBug(bug, lab.manifest);
  const good = keyOf(bug, lab);
  const trace = failure.run?.trace;
  if (story === undefined || good === undefined || trace === undefined) return undefined;
  const { path, line, before, after } = change;
  const setting = lab.expected.find(({ id }) => id === check)?.title ?? check;
  // The story is drawn from these steps.
  const run = {
    scenario: check,
    setting,
    trace: { ...trace, logChanges: undefined, steps },
    failing: { replay },
  };
  const common = { subject: before, topic, change, story, run, good, requirement, rule, isOfNode };
  // Without its run, a failure is about its outcome, and not about a rule.
  const harm = sentenceOf({ ...failure, run: undefined });
  if (after === '')
    return {
      ...common,
      kind: 'needed-line',
      question: `Why is line ${line} of \`${path}\` needed? What goes wrong without it?`,
      snippet: markedIn(files, path, line),
    };
  return {
    ...common,
    kind: 'planted-bug',
    question: 'We changed one line of your code. Find it, and repair it.',
    given: [`A run of ${formatCount(trace.nodes.length, 'node')} now ends like this: ${harm}`],
    snippet: snippetOf(withChange(files, change), path, line - offsetOf(change), LINES.searched),
    start: handlerOf(steps.at(-1), files),
    fn,
    isEasy: isPlain || story.steps.length < MIN_ROWS,
  };
}

function aboutPrediction({ change, functions, nodes, step, fields }: Prediction, { files }: Code): Question {
  const { node, event } = step;
  const format = (message: JsonValue): string => asCode(formatMessage(message));
  const outputs = outputsOf(step, nodes, format, format).map(({ verb, object }) => `It ${verb}s ${object}.`);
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
      `It ${formatEvent(step, format)}.`,
    ],
    good: [
      ...(outputs.length === 0 ? ['Nothing.'] : outputs),
      `To ask further: the answer changes if line ${change.line} of ${change.path} is ${change.after === '' ? 'missing.' : asCode(change.after)}`,
    ],
    ...{ snippet, snippets },
    start: snippet && { path: snippet.path, line: snippet.line },
  };
}

/** The student's own failures. Those whose cause is known come first, then those whose report quotes code, and then those with a run. */
export function aboutFailures(
  checks: readonly CheckResult[],
  hints: Result['hints'],
  code: Code,
): readonly Question[] {
  const rank = ({ fn, report, story }: Question): number => {
    if (fn) return 0;
    if (report?.failure.chain) return 1;
    return story ? 2 : 3;
  };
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
  const { calls } = explain(failure, undefined, { lab: lab.manifest, hints });
  const [mark] = marksOf(failure, hints);
  const place = mark ?? failure.place;
  const opened = place ?? failure.lastCall;
  const wrong = failure.run?.firstViolation;
  const advice = canRunRepair(lab, id)
    ? 'Run the student’s repair to judge it.'
    : 'This check can’t run in an exam, so ask why the student’s repair works.';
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
      ...(wrong && hasRestarted(wrong, trace?.steps ?? [])
        ? [`Node ${wrong.node} had restarted before its wrong step.`]
        : []),
      mark ? `Line ${mark.line} of ${mark.path}: ${mark.note}` : `${formatPlace(failure, files)} ${advice}`,
    ],
    report: { lab: { id: lab.manifest.id }, failure: withTrace(failure, undefined), hints },
    story,
    snippet: place && snippetOf(files, place.path, place.line - offsetOf(place), LINES.searched),
    start: trace ? handlerOf(trace.steps.at(-1), files) : opened && { path: opened.path, line: 1 },
    fn: mark && functionAround(mark, files),
    run: trace && { scenario: id, setting: title, trace },
  };
}

/** What a report without a marked line says about the code. The mistake may be elsewhere. */
function formatPlace({ kind, cause, place, chain }: CheckFailure, files: readonly SourceFile[]): string {
  if (place === undefined)
    return `We don’t know which line causes this.${chain ? ' The explanation quotes the code that ran.' : ''}`;
  const { path, line } = place;
  const code = asCode(snippetOf(files, path, line, 1).text.trim());
  const verb = kind === 'thrown' && cause === undefined ? 'threw' : 'stopped';
  return `It ${verb} at line ${line} of ${path}${files.some((file) => file.path === path) ? `: ${code}` : '.'}`;
}

export function canRunRepair(lab: Code['lab'], check: string): boolean {
  return lab.expected.some(({ id }) => id === check) && modeOf(lab, check) === 'simulated';
}

function functionAround({ path, line }: Mark, files: readonly SourceFile[]): Question['fn'] {
  const [excerpt] = excerptsOf(Object.fromEntries(files.map((file) => [file.path, file.text])), [
    { path, line, isWrong: true },
  ]);
  const numbers = [line, ...(excerpt?.parts.flat().map(({ number }) => number) ?? [])];
  return { path, line: Math.min(...numbers), endLine: Math.max(...numbers) };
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
