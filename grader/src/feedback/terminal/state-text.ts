/** Renders a table of fields. Equal fields share a few lines, and those without room are counted. */
import stringWidth from 'string-width';
import { counted } from '../../plain-text.ts';
import { type Terminal, table, truncated } from '../../terminal-text.ts';
import type { StateTable } from '../explanation/state-table.ts';

const INDENT = '  ';
const MAX_ROWS = 11;
const MIN_CELL = 4;
/** Differing fields leave so many rows to the equal ones. */
const MIN_EQUAL_ROWS = 2;

export function stateText(
  { head, rows, timers, equal }: StateTable,
  terminal: Terminal,
  room: number,
): string {
  const height = Math.max(MIN_EQUAL_ROWS + 1, Math.min(room, MAX_ROWS));
  const equalLines = packed(equal, terminal.width - `${INDENT}equal: ,`.length);
  const shownRows = rows.slice(0, height - Math.min(MIN_EQUAL_ROWS, equalLines.length));
  const shownEqual = equalLines.slice(0, height - shownRows.length);
  const omittedCount = rows.length + equal.length - shownRows.length - shownEqual.flat().length;
  const [title = '', ...body] = fitted([head, ...shownRows, ...(timers ? [timers] : [])], terminal);
  const list = shownEqual.map((line, i) => `${i === 0 ? 'equal:' : '      '} ${line.join(', ')}`).join(',\n');
  const rest = omittedCount > 0 ? terminal.colour.dim(`… and ${counted(omittedCount, 'more field')}`) : '';
  return [terminal.colour.dim(title), ...body, ...list.split('\n'), rest]
    .filter((line) => line !== '')
    .map((line) => truncated(terminal, INDENT + line))
    .join('\n');
}

/** Shortens the longest cells until the table fits. */
function fitted(rows: readonly (readonly string[])[], terminal: Terminal): readonly string[] {
  for (let width = Math.max(...rows.flat().map((cell) => stringWidth(cell))); ; width--) {
    const lines = table(rows.map((row) => row.map((cell) => truncated({ ...terminal, width }, cell)))).split(
      '\n',
    );
    if (width <= MIN_CELL || lines.every((line) => stringWidth(INDENT + line) <= terminal.width))
      return lines;
  }
}

function packed(items: readonly string[], width: number): readonly string[][] {
  const lines: string[][] = [];
  for (const item of items) {
    const line = lines.at(-1);
    if (line !== undefined && stringWidth([...line, item].join(', ')) <= width) line.push(item);
    else lines.push([item]);
  }
  return lines;
}
