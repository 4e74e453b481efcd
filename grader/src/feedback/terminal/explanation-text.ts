/** Renders the explanation of a failure as text: one picture, one excerpt, and one sentence with its rule. */

import { abridged } from '../../plain-text.ts';
import { labelled, paragraph, wrappedLines } from '../../terminal-text.ts';
import type { Explanation } from '../explanation/explanation.ts';
import { pictureLines } from '../picture/draw/text.ts';
import { callLines } from './calls-text.ts';
import { excerptText, type TextOptions } from './excerpt-text.ts';
import { stateText } from './state-text.ts';
import { wireLines } from './wire-text.ts';

interface Options extends TextOptions {
  /** The sentence must stay in view in a small terminal. */
  readonly isBrief?: boolean | undefined;
  readonly hasAllTraffic?: boolean | undefined;
}

const INDENT = '  ';
/** A long error or running text is shortened to stay in view. */
const MAX_TEXT_CHARS = { brief: 400, full: 1200 };
/** A verdict with a list or a value is shown whole. Only one that quotes a huge text of the submission is longer than this. */
const MAX_SENTENCE_CHARS = 2000;
const LIST_OR_VALUE = /[,;"([{]/;

/** The paragraphs for a document, which is read from the top. */
export function explanationText(explanation: Explanation, options: Options): string[] {
  return [verdictText('', explanation, options), ...evidenceText(explanation, options)];
}

/** The paragraphs for a terminal, which shows only the last rows. `command` is a line that says what to run next. */
export function failureText(
  explanation: Explanation,
  { label, command }: { readonly label: string; readonly command: string | undefined },
  options: Options,
): string[] {
  const verdict = verdictText(`${label}  `, explanation, options).trimStart();
  // A command that we wrap can't be pasted.
  return [...evidenceText(explanation, options), command ? `${verdict}\n${INDENT}${command}` : verdict];
}

function verdictText(
  start: string,
  { sentence, isError, values, rule }: Explanation,
  { terminal, isBrief }: Options,
): string {
  const isWhole = !isError && LIST_OR_VALUE.test(sentence);
  const maxChars = isWhole ? MAX_SENTENCE_CHARS : MAX_TEXT_CHARS[isBrief ? 'brief' : 'full'];
  const text = abridged(sentence.replace(/\s*\n\s*/g, ' '), maxChars);
  return [
    ...wrappedLines(start + text, terminal.width - INDENT.length).map((row) => INDENT + row),
    values && labelled(terminal, 'expected', values.expected),
    values && labelled(terminal, 'was', values.received),
    rule && paragraph(terminal, rule, INDENT),
  ]
    .filter(Boolean)
    .join('\n');
}

function evidenceText(explanation: Explanation, options: Options): string[] {
  const { terminal, hints } = options;
  const { where, callers } = explanation;
  const pointers = [
    where && paragraph(terminal, where, INDENT),
    callers && paragraph(terminal, `Calls: ${callers}`, INDENT.repeat(2), INDENT),
  ];
  const texts = [
    ...runText(explanation, options),
    ...excerptText(explanation, options),
    pointers.filter(Boolean).join('\n'),
  ].filter((text) => text !== '');
  // Below the verdict, this row could push it out of a small terminal.
  if (hints) texts.push([...texts.splice(-1), `${INDENT}Hints: ${hints}`].join('\n'));
  return texts;
}

function runText(explanation: Explanation, { terminal, hasAllTraffic }: Options): string[] {
  const { picture, calls, tables = [], ending = '', wire = [] } = explanation;
  return [
    picture ? pictureLines(picture, terminal) : [],
    callLines(calls, terminal),
    wireLines(wire, terminal, hasAllTraffic),
    ...tables.map((one) => [stateText(one, terminal)]),
    [paragraph(terminal, ending, INDENT)],
  ].map((lines) => lines.join('\n'));
}
