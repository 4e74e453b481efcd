/** Renders a table of fields. Equal fields share their lines, and long values wrap in their columns. */
import stringWidth from 'string-width';
import { formatCount } from '../../plain-text.ts';
import { type Terminal, table, wrappedLines } from '../../terminal-text.ts';
import { listLabel, type StateTable } from '../explanation/state-table.ts';

const INDENT = '  ';
/** Further fields that differ are counted. */
const MAX_ROWS = 12;
const MIN_CELL = 4;
const GAP = 2;

export function stateText(state: StateTable, terminal: Terminal): string {
  const { head, rows, timers, equal, notes = [] } = state;
  const label = listLabel(state);
  const { dim } = terminal.colour;
  const cells = [head, ...rows.slice(0, MAX_ROWS), ...(timers ? [timers] : [])];
  const [title = '', ...body] = tableLines(cells, terminal.width - INDENT.length);
  const width = terminal.width - `${INDENT}${label} `.length;
  const list = packed(equal, width - 1)
    .flatMap((items, i, all) => wrappedLines(items.join(', ') + (i < all.length - 1 ? ',' : ''), width))
    .map((line, i) => `${i === 0 ? label : ' '.repeat(label.length)} ${line}`);
  const rest =
    rows.length > MAX_ROWS ? [dim(`… and ${formatCount(rows.length - MAX_ROWS, 'more field')}`)] : [];
  const below = notes.flatMap((note) => wrappedLines(note, terminal.width - INDENT.length));
  return [dim(title), ...body, ...rest, ...list, ...below].map((line) => INDENT + line).join('\n');
}

/** Narrows the widest columns until the table fits, and wraps their cells. */
function tableLines(rows: readonly (readonly string[])[], width: number): readonly string[] {
  const columns = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => stringWidth(row[i] ?? ''))));
  const widthWith = (max: number): number =>
    columns.reduce((sum, one) => sum + Math.min(one, max) + GAP, -GAP);
  let maxCell = Math.max(...columns);
  while (maxCell > MIN_CELL && widthWith(maxCell) > width) maxCell--;
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell) => wrappedLines(cell, maxCell));
    const length = Math.max(...cells.map((cell) => cell.length));
    return Array.from({ length }, (_, i) => cells.map((cell) => cell[i] ?? ''));
  });
  return table(lines).split('\n');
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
