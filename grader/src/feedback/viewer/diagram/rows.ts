import type { TraceStep } from 'harness/trace';

export interface Tick {
  readonly y: number;
  readonly text: string;
  /** The length of the gap before this tick in ms, if the gap was shortened. */
  readonly skipped?: number;
}

interface Rows {
  /** The y of each step. */
  readonly ys: readonly number[];
  readonly ticks: readonly Tick[];
  readonly end: number;
}

export const ROW = 40;
/** On the time axis, the median gap between two steps has this height. Longer gaps have at most `MAX_GAP`. */
const USUAL_GAP = 24;
const MAX_GAP = 130;

/** One row for each step. Nodes that start at the beginning share a row. */
export function rowsByStep(steps: readonly TraceStep[], top: number, isUntimed: boolean): Rows {
  const ys: number[] = [];
  const ticks: Tick[] = [];
  let y = top;
  let last: number | undefined;
  for (const [i, { step, time }] of steps.entries()) {
    if (i > 0 && !areFirstStarts(steps[i - 1], steps[i])) y += ROW;
    ys.push(y);
    const isFree = y !== ticks.at(-1)?.y;
    if (isUntimed && isFree) ticks.push({ y, text: `${step}` });
    else if (isFree && time !== last) ticks.push({ y, text: formatTime(time) });
    last = time;
  }
  return { ys, ticks, end: y + ROW };
}

function areFirstStarts(a: TraceStep | undefined, b: TraceStep | undefined): boolean {
  const isFirst = (one: TraceStep | undefined) => one?.event.type === 'start' && !one.event.again;
  return isFirst(a) && isFirst(b) && a?.node !== b?.node;
}

/** Places steps by virtual time. Steps that would overlap move down. */
export function rowsByTime(steps: readonly TraceStep[], top: number): Rows {
  const gaps = steps
    .map(({ time }, i) => time - (steps[i - 1]?.time ?? time))
    .filter((gap) => gap > 0)
    .sort((a, b) => a - b);
  const scale = USUAL_GAP / (gaps[gaps.length >> 1] ?? 1);
  const ys: number[] = [];
  const ticks: Tick[] = [];
  let y = top;
  /** The bottom of the last step in each column. */
  const taken = new Map<number | undefined, number>();
  let last: number | undefined;
  for (const { time, node } of steps) {
    const isNew = time !== last;
    const wanted = last === undefined ? 0 : (time - last) * scale;
    if (last !== undefined && isNew) y += Math.max(8, Math.min(MAX_GAP, wanted));
    // Causes must stay above their effects, so moving a step down also moves all later steps.
    y = Math.max(y, taken.get(node) ?? 0, ...(node === undefined ? taken.values() : []));
    const above = ticks.at(-1);
    const skipped = wanted > MAX_GAP && last !== undefined ? { skipped: time - last } : {};
    // Skip ticks that would overlap.
    if (isNew && (above === undefined || y - above.y >= 16))
      ticks.push({ y, text: formatTime(time), ...skipped });
    last = time;
    ys.push(y);
    taken.set(node, y + ROW - 8);
  }
  return { ys, ticks, end: Math.max(y + ROW, ...taken.values()) };
}

function formatTime(ms: number): string {
  return ms < 10_000 ? `${ms} ms` : `${(ms / 1000).toFixed(2)} s`;
}
