/** Renders the explanation of a failure as text: one picture, one excerpt, and one sentence with its rule. */

import { abridged, heightOf, labelled, paragraph, type Terminal } from '../../terminal-text.ts';
import type { Explanation } from '../explanation/explanation.ts';
import { pictureLines } from '../picture/draw/text.ts';
import { callLines } from './calls-text.ts';
import { excerptText, type TextOptions } from './excerpt-text.ts';
import { stateText } from './state-text.ts';
import { wireLines } from './wire-text.ts';

/** How much of an explanation is shown. */
export interface Room {
  /** Steps or calls. */
  readonly rows: number;
  /** Lines for each text. */
  readonly lines: number;
  /** Of the excerpt. */
  readonly places?: number;
  readonly hasAllTraffic?: boolean;
}

export const ROOMY: Room = { rows: 15, lines: 12 };

const INDENT = '  ';

/** The paragraphs for a document, which is read from the top. */
export function explanationText(
  explanation: Explanation,
  options: TextOptions,
  room: Room = ROOMY,
): string[] {
  return [verdictText(explanation, options.terminal, room), ...evidenceText(explanation, options, room)];
}

/** The paragraphs for a terminal, which shows only the last rows. `command` is a line that says what to run next. */
export function failureText(
  explanation: Explanation,
  { label, command }: { readonly label: string; readonly command: string | undefined },
  options: TextOptions,
  room: Room = ROOMY,
): string[] {
  const labelledSentence = { ...explanation, sentence: `${label}  ${explanation.sentence}` };
  const verdict = verdictText(labelledSentence, options.terminal, room).trimStart();
  // A command that we wrap can't be pasted.
  return [...evidenceText(explanation, options, room), command ? `${verdict}\n${INDENT}${command}` : verdict];
}

function verdictText(explanation: Explanation, terminal: Terminal, { lines }: Room): string {
  const { sentence, values } = explanation;
  const rows = abridged(sentence.replace(/\s*\n\s*/g, ' '), terminal.width - INDENT.length, lines);
  return [
    ...rows.map((row) => INDENT + row),
    values && labelled(terminal, 'expected', values.expected),
    values && labelled(terminal, 'was', values.received),
    ruleText(explanation, terminal, lines),
  ]
    .filter(Boolean)
    .join('\n');
}

/** Of a long requirement, its first sentences. */
function ruleText({ rule = '', requirement }: Explanation, terminal: Terminal, lines: number): string {
  const sentences = rule.split(/(?<=\.) /);
  let text = paragraph(terminal, rule, INDENT);
  for (let count = sentences.length - 1; requirement && count > 0 && heightOf(text) > lines; count--)
    text = paragraph(terminal, `${sentences.slice(0, count).join(' ')} … (${requirement.id})`, INDENT);
  return text;
}

function evidenceText(explanation: Explanation, options: TextOptions, room: Room): string[] {
  const { terminal, hints } = options;
  const { where, callers } = explanation;
  const pointers = [
    where && paragraph(terminal, where, INDENT),
    callers && paragraph(terminal, `Calls: ${callers}`, INDENT.repeat(2), INDENT),
    hints && `${INDENT}Hints: ${hints}`,
  ];
  return [
    ...(room.rows > 0 ? runText(explanation, terminal, room) : []),
    ...excerptText(explanation, options, room.places),
    pointers.filter(Boolean).join('\n'),
  ].filter((text) => text !== '');
}

function runText(explanation: Explanation, terminal: Terminal, room: Room): string[] {
  const { picture, calls, tables = [], ending = '', wire = [] } = explanation;
  const callCount = Math.max(room.rows - wire.length, Math.floor(room.rows / 3));
  return [
    picture ? pictureLines(picture, terminal, room.rows) : [],
    callLines(calls, terminal, { ...room, rows: callCount }),
    wireLines(
      wire,
      terminal,
      room.hasAllTraffic ? wire.length : room.rows - Math.min(callCount, calls.length),
    ),
    ...tables.map((one) => [stateText(one, terminal, Math.floor(room.rows / tables.length))]),
    [paragraph(terminal, ending, INDENT)],
  ].map((lines) => lines.join('\n'));
}
