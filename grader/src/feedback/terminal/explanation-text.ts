/** Renders the explanation of a failure as text. */

import stringWidth from 'string-width';
import { excerpt } from '../../judging/result/code-frame.ts';
import type { Mark } from '../../judging/result/marks.ts';
import { plainText } from '../../plain-text.ts';
import {
  firstLines,
  labelled,
  paragraph,
  row,
  type Terminal,
  table,
  truncated,
} from '../../terminal-text.ts';
import type { Explanation } from '../explanation/explanation.ts';
import { chainLines } from './chain-text.ts';
import { callLines, stepLines } from './steps-text.ts';
import { wireLines } from './wire-text.ts';

export interface TextOptions {
  readonly terminal: Terminal;
  /** Returns a path that students can open, for a path in the submission. */
  readonly pathOf?: ((path: string) => string) | undefined;
  /** Returns the text of a student's file, if its code should be shown. */
  readonly source?: ((path: string) => string | undefined) | undefined;
}

/** How much of an explanation is shown. */
export interface Room {
  /** Steps or calls. */
  readonly rows: number;
  /** Lines for each text. */
  readonly lines: number;
  /** Lines of code on each side of a mark. */
  readonly context: number;
  /** Lines of code in the chain and its marks. */
  readonly code: number;
  readonly hasNodes: boolean;
}

export const ROOMY: Room = { rows: 12, lines: 12, context: 1, code: 8, hasNodes: true };

const INDENT = '  ';

/** Returns the paragraphs: the sentence, the steps, the wire, the nodes, the code, and the handout. Some may be empty. */
export function explanationText(
  explanation: Explanation,
  options: TextOptions,
  room: Room = ROOMY,
): string[] {
  const { terminal } = options;
  const { sentence, values, steps, calls, nodes, chain, marks, where, requirement, hint } = explanation;
  const { wire = [] } = explanation;
  const callCount = Math.max(room.rows - wire.length, Math.floor(room.rows / 3));
  const text = (line: string): string => firstLines(paragraph(terminal, line, INDENT), room.lines);
  const label = (name: string, value: string | undefined): string[] =>
    value === undefined ? [] : [firstLines(labelled(terminal, name, value), room.lines)];
  return [
    [text(sentence), ...label('expected', values?.expected), ...label('was', values?.received)],
    [...stepLines(steps, terminal, room), ...callLines(calls, terminal, { ...room, rows: callCount })],
    wireLines(wire, terminal, room.rows - Math.min(callCount, calls.length)),
    room.hasNodes ? nodeLines(nodes, terminal) : [],
    [
      ...marks.flatMap((mark) => markLines(mark, options, chain.length > 0 ? { ...room, context: 0 } : room)),
      ...chainLines(chain, terminal, Math.max(0, room.code - marks.length), options.pathOf),
      ...(where === undefined ? [] : [text(where)]),
    ],
    [
      ...(requirement
        ? [withWhy(text(`${terminal.colour.dim(requirement.id)} ${requirement.text}`), explanation, terminal)]
        : []),
      ...label('Hint', hint),
    ],
  ].map((lines) => lines.join('\n'));
}

/** It shares the last line of the requirement if it fits there in one piece. */
function withWhy(text: string, { why }: Explanation, { width, colour }: Terminal): string {
  if (why === undefined) return text;
  const note = `${colour.dim('Why:')} ${why}`;
  return stringWidth(`${text.split('\n').at(-1)} ${note}`) <= width
    ? `${text} ${note}`
    : `${text}\n${INDENT}${note}`;
}

function nodeLines(nodes: Explanation['nodes'], terminal: Terminal): string[] {
  if (nodes.length === 0) return [];
  return table([['At the end', '', 'timers'], ...nodes])
    .split('\n')
    .map((line, i) => truncated(terminal, INDENT + (i === 0 ? terminal.colour.dim(line) : line)));
}

function markLines(mark: Mark, { terminal, pathOf = plainText, source }: TextOptions, room: Room): string[] {
  const { path, line, fn, note, isChanged } = mark;
  const lines = source?.(path)?.split(/\r?\n/) ?? [];
  const numbers = Array.from({ length: 2 * room.context + 1 }, (_, i) => line - room.context + i);
  const code = excerpt(
    lines,
    numbers.filter((number) => lines[number - 1]?.trim()),
    [line],
  );
  const title = `${INDENT}${pathOf(path)}:${line}  ${terminal.colour.dim(fn)}`;
  return [
    row(terminal, title, isChanged ? terminal.colour.yellow('you changed this recently') : '', INDENT),
    ...(code === '' ? [] : frameLines(terminal, code)),
    firstLines(terminal.colour.yellow(paragraph(terminal, note, INDENT + INDENT)), room.lines),
  ];
}

/** Indents a code frame and cuts lines that are too long. */
export function frameLines(terminal: Terminal, frame: string): readonly string[] {
  return plainText(frame)
    .split('\n')
    .map((line) => truncated(terminal, INDENT + line))
    .map((line) => (line.startsWith(`${INDENT}▸`) ? terminal.colour.bold(line) : line));
}
