/**
 * Draws a picture for a terminal. A row has its time, its lanes, and three texts: the event, what the nodes did, and the note. Each
 * text continues the line if it fits there whole, and otherwise starts a new one.
 */
import stringWidth from 'string-width';
import { paragraph, type Terminal, wrappedLines } from '../../../terminal-text.ts';
import { formatIds } from '../node-ids.ts';
import { captionOf, coloredPieces, type Picture, type Row } from '../row.ts';
import { gridOf } from './text-grid.ts';

const INDENT = '  ';
const GAP = 2;
/** From one lane to the next, in columns. */
const PITCH = 5;
const NARROW_PITCH = 4;
const MIN_TEXT = 16;
/** Red and yellow are for notes. */
const COLORS = ['cyan', 'magenta', 'green', 'blue'] as const;

/** The names of the nodes, and all rows. A long row continues on further lines. */
export function pictureLines(picture: Picture, terminal: Terminal): readonly string[] {
  const { nodes, rows, values } = picture;
  if (rows.length === 0) return [];
  const pitch = nodes.length * PITCH * 4 > terminal.width ? NARROW_PITCH : PITCH;
  const times = rows.map(({ at }) => (at && picture.needsTimes && picture.unit === 'ms' ? `${at} ms  ` : ''));
  const timeWidth = Math.max(...times.map(({ length }) => length));
  const start = (time = ''): string => INDENT + terminal.colour.dim(time.padStart(timeWidth));
  const grid = gridOf(picture, pitch);
  const width = terminal.width - INDENT.length - timeWidth - (grid[0]?.own.length ?? 0) - GAP;
  const texts = textLines(picture, { ...terminal, width: Math.max(MIN_TEXT, width) });
  const body = grid.flatMap(({ own, below }, i) =>
    (texts[i] ?? []).map((text, k) => {
      const cells = (k === 0 ? own : below).map((cell, column) => {
        const color = values.findIndex((value) => value === rows[i]?.lanes[column / pitch]?.value);
        return '│●○'.includes(cell) ? painted(cell, color, terminal) : cell;
      });
      return `${start(k === 0 ? times[i] : '')}${cells.join('')}${' '.repeat(cells.length > 0 ? GAP : 0)}${text}`;
    }),
  );
  if (nodes.length === 0) return body;
  const names = INDENT + ' '.repeat(timeWidth) + nodes.map((node) => `${node}`.padEnd(pitch)).join('');
  const caption = terminal.colour.level > 0 ? captionOf(picture) : '';
  const head =
    names.length + caption.length <= terminal.width || caption === ''
      ? `${names}${caption}`.trimEnd()
      : `${paragraph(terminal, caption, INDENT)}\n${names.trimEnd()}`;
  return [...terminal.colour.dim(head).split('\n'), ...body];
}

/** By row. What the nodes did lines up in a second column, as far as the lengths allow. */
function textLines({ rows, values }: Picture, terminal: Terminal): readonly (readonly string[])[] {
  const { width, colour } = terminal;
  const colored = (line: string): string =>
    coloredPieces(line, values)
      .map(({ text, color }) => painted(text, color, terminal))
      .join('');
  // The column starts after the longest event, but not so far right that a row which fits on one line would wrap.
  const ranges = rows
    .map((row) => ({
      first: stringWidth(eventOf(row)) + GAP,
      last: width - stringWidth([row.does, row.note && `← ${row.note}`].filter(Boolean).join('  ')),
    }))
    .filter(({ first, last }) => first <= last);
  const column = Math.min(Math.max(...ranges.map(({ first }) => first)), ...ranges.map(({ last }) => last));
  return rows.map((row) => {
    const lines = wrappedLines(eventOf(row), width).map(colored);
    const append = (text: string, paint: (line: string) => string): void => {
      if (text === '') return;
      const end = stringWidth(lines.at(-1) ?? '');
      const latest = width - stringWidth(text);
      if (end + GAP <= latest) {
        const gap = Math.max(GAP, lines.length > 1 ? 0 : Math.min(column, latest) - end);
        lines.push(`${lines.pop()}${' '.repeat(gap)}${paint(text)}`);
      } else lines.push(...wrappedLines(text, width - GAP).map((line) => INDENT + paint(line)));
    };
    append(row.does, colored);
    append(row.note && `← ${row.note}`, row.isWrong ? colour.red.bold : colour.yellow);
    return lines;
  });
}

/** It names the senders where the lanes can't show them. */
function eventOf({ text, arrows }: Row): string {
  const own = arrows.filter(({ from, to }) => from === to);
  if (own.length === 0) return text;
  if (arrows.length === 1) return `${text} to itself`;
  const senders = [...new Set(arrows.map(({ from }) => from))];
  return senders.length > 1 || arrows.every(({ isLost }) => isLost)
    ? `${text} from ${formatIds(senders, [])}`
    : text;
}

function painted(text: string, color: number, { colour }: Terminal): string {
  const name = COLORS[color % COLORS.length];
  return name === undefined ? text : colour[name](text);
}
