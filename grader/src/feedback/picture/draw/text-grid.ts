/**
 * The lanes of a picture as characters. `●` takes a step, `○` sent the message, and `×` didn't get it. A node that is down has no
 * lane. Each row is drawn in layers, and a later one covers an earlier one: lanes, shafts, steps, losses, and the ends of arrows.
 */
import { type Picture, rowsByStep } from '../row.ts';

/** The characters of a row's lanes: in its first line, and in further ones. */
interface Cells {
  readonly own: string[];
  readonly below: string[];
}

export function gridOf({ nodes, rows }: Picture, pitch: number): readonly Cells[] {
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
