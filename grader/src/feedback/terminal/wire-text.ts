/** Renders what went over the sockets, with an arrow for each message. */
import type { Wire } from 'harness/trace';
import { paragraph, type Terminal } from '../../terminal-text.ts';

const ARROWS = ['──▶', '◀──'] as const;
const BROKEN = '─×─';
/** A check can send thousands of messages. */
const MAX_ROWS = 15;

export function wireLines(wire: Wire, terminal: Terminal, hasAllTraffic = false): readonly string[] {
  const shown = hasAllTraffic ? wire : shortened(wire, MAX_ROWS);
  const widthOf = (side: 0 | 1): number => Math.max(...shown.map(({ ends }) => ends?.[side].length ?? 0));
  return shown.map(({ ends, actor, text }) => {
    if (ends === undefined) return terminal.colour.dim(paragraph(terminal, text, '    ', '  … '));
    const arrow = actor === undefined ? BROKEN : ARROWS[actor];
    const start = `  ${ends[0].padEnd(widthOf(0))} ${arrow} ${ends[1].padEnd(widthOf(1))}   `;
    return paragraph(terminal, text, ' '.repeat(start.length), start);
  });
}

/** The first rows open the conversation, and the last ones fail. Of a last burst in one direction, its start says most. */
function shortened(wire: Wire, count: number): Wire {
  const omittedCount = wire.length - count + 1;
  if (omittedCount <= 2) return wire;
  const directions = wire.map(({ ends, actor }) => JSON.stringify([ends, actor]));
  const burstStart = directions.findLastIndex((one) => one !== directions.at(-1)) + 1;
  const start = burstStart < count - 2 ? burstStart + 1 : Math.floor(count / 3);
  // A remark is about the rows before it, so it can't follow the gap, and a count would ignore what it stands for.
  const end = wire.findIndex(({ ends }, i) => i >= start + omittedCount && ends !== undefined);
  const omitted = wire.slice(start, end < 0 ? undefined : end);
  const text = omitted.every(({ ends }) => ends) ? `${omitted.length} more lines` : 'more lines';
  return wire.toSpliced(start, omitted.length, { text });
}
