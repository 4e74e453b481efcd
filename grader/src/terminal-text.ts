import { Chalk, type ChalkInstance } from 'chalk';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';

/** The width of the output in columns, and its colors. */
export interface Terminal {
  readonly width: number;
  readonly colour: ChalkInstance;
}

export const WIDEST = 100;
const NARROWEST = 40;

/** Whether the stream is a terminal that understands escape sequences. All others get plain lines, like a log. */
export function canRedraw(stream: { readonly isTTY?: boolean }): boolean {
  return stream.isTTY === true && process.env.TERM !== 'dumb';
}

/** As wide as the terminal of the stream, and in color if it is a terminal and `NO_COLOR` is not set. */
export function terminalOf(stream: { readonly isTTY?: boolean; readonly columns?: number }): Terminal {
  const columns = stream.isTTY === true ? (stream.columns ?? WIDEST) : WIDEST;
  const forced = process.env.FORCE_COLOR !== undefined && process.env.FORCE_COLOR !== '0';
  const plain = process.env.NO_COLOR !== undefined && process.env.NO_COLOR !== '';
  const coloured = !plain && (forced || canRedraw(stream));
  return {
    width: Math.max(NARROWEST, Math.min(WIDEST, columns)),
    colour: new Chalk({ level: coloured ? 1 : 0 }),
  };
}

/** Wraps `left`, and right-aligns `right` on its first line. */
export function row(terminal: Terminal, left: string, right: string, indent: string): string {
  const room = terminal.width - stringWidth(right) - 2;
  const [first = '', ...rest] = wrapped(left, room);
  const gap = ' '.repeat(Math.max(1, terminal.width - stringWidth(first) - stringWidth(right)));
  return [`${first}${gap}${right}`.trimEnd(), ...rest.map((line) => indent + line)].join('\n');
}

/** Formats a table with aligned columns. Numbers are aligned on the right. */
export function table(rows: readonly (readonly (string | number)[])[]): string {
  const width = (column: number) => Math.max(...rows.map((row) => stringWidth(String(row[column] ?? ''))));
  const widths = Array.from({ length: Math.max(0, ...rows.map((row) => row.length)) }, (_, i) => width(i));
  const format = (cell: string | number, column: number) => {
    const space = ' '.repeat((widths[column] ?? 0) - stringWidth(String(cell)));
    return typeof cell === 'number' ? `${space}${cell}` : `${cell}${space}`;
  };
  return rows.map((row) => row.map(format).join('  ').trimEnd()).join('\n');
}

/** Wraps `text` to the width of the terminal and indents each line. The first line can begin with `first` instead. */
export function paragraph(terminal: Terminal, text: string, indent: string, first = indent): string {
  const room = Math.max(20, terminal.width - stringWidth(indent));
  return text
    .split('\n')
    .flatMap((line) => wrapped(line, room))
    .map((line, i) => ((i === 0 ? first : indent) + line).trimEnd())
    .join('\n');
}

/** Text next to a label. */
export function labelled(terminal: Terminal, label: string, text: string): string {
  const column = `  ${`${label} `.padEnd(LABEL)}`;
  return paragraph(terminal, text, ' '.repeat(column.length), terminal.colour.dim(column));
}

const LABEL = 10;

/** Shortens a line to the width of the terminal. */
export function truncated(terminal: Terminal, line: string): string {
  if (stringWidth(line) <= terminal.width) return line;
  const [first = ''] = wrapAnsi(line, terminal.width - 1, { hard: true, trim: false, wordWrap: false }).split(
    '\n',
  );
  return `${first}…`;
}

/** Wraps a line, between its clauses if that takes no more lines. */
export function wrappedLines(line: string, width: number): readonly string[] {
  if (stringWidth(line) <= width) return [line];
  const lines = wrapped(line, width)
    .map((piece) => piece.trimEnd())
    .filter((piece) => piece !== '');
  const clauses = byClauses(line, width);
  return clauses.length <= lines.length && clauses.every((one) => stringWidth(one) <= width)
    ? clauses
    : lines;
}

/** Wraps only after a semicolon, and before a remark in parentheses or a comment. */
function byClauses(line: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const clause of line.split(/(?<=;) | (?=\(\D|\/\/ )/)) {
    const joined = `${lines.at(-1)} ${clause}`;
    if (lines.length > 0 && stringWidth(joined) <= width) lines.splice(-1, 1, joined);
    else lines.push(clause);
  }
  return lines;
}

export function heightOf(text: string): number {
  return text === '' ? 0 : text.split('\n').length;
}

/** Shortens a text to `count` lines, if there is a limit. */
export function firstLines(text: string, count = Number.POSITIVE_INFINITY): string {
  const lines = text.split('\n');
  if (lines.length <= count) return text;
  return (count > 1 ? [...lines.slice(0, count - 1), '  …'] : lines.slice(0, Math.max(0, count))).join('\n');
}

/** Wraps a line. Only the first piece keeps its indentation. */
function wrapped(line: string, room: number): string[] {
  const [first = '', ...rest] = wrapAnsi(line, room, { hard: true, trim: false }).split('\n');
  return [first, ...rest.map((piece) => piece.trimStart())];
}
