/** Draws a picture for a terminal. `●` takes a step, `○` sent the message, and `×` didn't get it. */
import stringWidth from 'string-width';
import { abridged, type Terminal } from '../../../terminal-text.ts';
import { formatIds, formatNodes } from '../node-ids.ts';
import { coloredPieces, type Picture, type Row, rowsByStep, shrunk, takesPart } from '../row.ts';

const INDENT = '  ';
const GAP = 2;
/** From one lane to the next, in columns. */
const PITCH = 5;
const NARROW_PITCH = 4;
const MIN_TEXT = 16;
const MAX_TEXT_LINES = 4;
/** Red and yellow are for notes. */
const COLORS = ['cyan', 'magenta', 'green', 'blue'] as const;

/** The names of the nodes, and at most `maxRows` rows. A long row continues on further lines. */
export function pictureLines(
  whole: Picture,
  terminal: Terminal,
  maxRows = whole.rows.length,
): readonly string[] {
  const picture = withValuesInWords(shrunk(whole, maxRows));
  const { nodes, rows, values } = picture;
  if (rows.length === 0) return [];
  const pitch = nodes.length * PITCH * 4 > terminal.width ? NARROW_PITCH : PITCH;
  const times = rows.map(({ at }) => (picture.needsTimes && picture.unit === 'ms' ? `${at} ms  ` : ''));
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
  const names = nodes
    .map((node) => `${node}`.padEnd(pitch))
    .join('')
    .trimEnd();
  return nodes.length === 0 ? body : [start() + terminal.colour.dim(names), ...body];
}

/** A lane gets its color in a row that its node takes part in, and that row names the value. A value that no row is about is left out. */
function withValuesInWords(picture: Picture): Picture {
  const { nodes, values, slot } = picture;
  const namedBy = (row: Row): string[] =>
    coloredPieces(`${row.text} ${row.does}`, values).map(({ text }) => text);
  const named = new Set<string | undefined>(picture.rows.flatMap(namedBy));
  const rows: Row[] = [];
  for (const row of picture.rows) {
    const isNew = row.lanes.map(({ value }, i) => value && value !== rows.at(-1)?.lanes[i]?.value);
    const canBegin = row.lanes.map(({ value }, i) => named.has(value) && takesPart(nodes[i], row));
    const lanes = row.lanes.map((lane, i) => (isNew[i] && !canBegin[i] ? {} : lane));
    const states = values.flatMap((value) => {
      const holders = nodes.filter((_, i) => isNew[i] && lanes[i]?.value === value);
      if (holders.length === 0 || namedBy(row).includes(value)) return [];
      return `[${formatNodes(holders)}${slot === undefined ? '' : `, slot ${slot}`}: ${value}]`;
    });
    rows.push({ ...row, lanes, does: [row.does, ...states].join(' ').trim() });
  }
  return { ...picture, rows };
}

/** The characters of a row's lanes: in its first line, and in further ones. */
interface Cells {
  readonly own: string[];
  readonly below: string[];
}

function gridOf({ nodes, rows }: Picture, pitch: number): readonly Cells[] {
  const columnOf = (node: number): number => nodes.indexOf(node) * pitch;
  const indexes = rowsByStep(rows);
  const grid: Cells[] = [];
  for (const [i, { kind, lanes, arrows, steps }] of rows.entries()) {
    const below = [...lanes.map(({ isDown }) => (isDown ? ' ' : '│')).join(' '.repeat(pitch - 1))];
    const own = below.map((cell) => (kind === 'network' ? '┄' : cell));
    const arrived = arrows.filter(({ from, to, isLost }) => !isLost && from !== to);
    const ends = arrived.map(({ from, to, since }) => {
      const side = Math.sign(columnOf(to) - columnOf(from));
      const passed = grid.slice((indexes.get(since) ?? i) + 1);
      const tail = columnOf(from) + (passed.length > 0 ? 2 * side : 0);
      const head = columnOf(to) - side;
      drawDelay(passed, tail, side);
      own.fill('─', Math.min(tail, head), Math.max(tail, head) + 1);
      return { tail, head, side, isLate: passed.length > 0 };
    });
    for (const { node } of steps) if (node !== undefined) own[columnOf(node)] = '●';
    if (arrows.every(({ isLost }) => isLost)) for (const { from } of arrows) own[columnOf(from)] = '○';
    for (const { to, isLost } of arrows) if (isLost) own[columnOf(to)] = '×';
    for (const { tail, head, side, isLate } of ends) {
      if (isLate) own[tail] = side > 0 ? '╰' : '╯';
      else if (own[tail] !== '●') own[tail] = '○';
      own[head] = side > 0 ? '▶' : '◀';
    }
    grid.push({ own, below });
  }
  return grid;
}

/** A late message leaves its lane, and runs down beside it. */
function drawDelay(passed: readonly Cells[], column: number, side: number): void {
  const slant = side > 0 ? '╲' : '╱';
  for (const [i, { own, below }] of passed.entries()) {
    if (i === 0 && [' ', slant].includes(own[column - side] ?? '')) own[column - side] = slant;
    else if ([' ', '─', '┄'].includes(own[column] ?? '')) own[column] = '┆';
    below[column] = '┆';
  }
}

/** By row. What the nodes did lines up in a second column, as far as the lengths allow. */
function textLines({ rows, values }: Picture, terminal: Terminal): readonly (readonly string[])[] {
  const { width, colour } = terminal;
  const colored = (line: string): string =>
    coloredPieces(line, values)
      .map(({ text, color }) => painted(text, color, terminal))
      .join('');
  const ranges = rows
    .map((row) => ({
      first: stringWidth(eventOf(row)) + GAP,
      last: width - stringWidth([row.does, row.note && `← ${row.note}`].filter(Boolean).join('  ')),
    }))
    .filter(({ first, last }) => first <= last);
  const column = Math.min(Math.max(...ranges.map(({ first }) => first)), ...ranges.map(({ last }) => last));
  return rows.map((row) => {
    const lines = abridged(eventOf(row), width, MAX_TEXT_LINES).map(colored);
    const append = (text: string, paint: (line: string) => string): void => {
      if (text === '') return;
      const end = stringWidth(lines.at(-1) ?? '');
      const latest = width - stringWidth(text);
      if (end + GAP <= latest) {
        const gap = Math.max(GAP, lines.length > 1 ? 0 : Math.min(column, latest) - end);
        lines.push(`${lines.pop()}${' '.repeat(gap)}${paint(text)}`);
      } else lines.push(...abridged(text, width - GAP, MAX_TEXT_LINES).map((line) => INDENT + paint(line)));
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
  return arrows.every(({ isLost }) => isLost) ? `${text} from ${formatIds(senders, [])}` : text;
}

function painted(text: string, color: number, { colour }: Terminal): string {
  const name = COLORS[color % COLORS.length];
  return name === undefined ? text : colour[name](text);
}
