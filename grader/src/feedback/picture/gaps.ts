/** A lane changes only in the row of the step that changes it. If that step is left out, a gap says so. */
import { groupBy } from 'harness/trace';
import { formatNodes } from './node-ids.ts';
import type { Lane, Picture, Row } from './row.ts';

export function withGaps(picture: Picture): Picture {
  const rows = picture.rows.flatMap((row, i): Row[] => {
    const { lanesBefore: lanes = [], rank } = row;
    const changes = lanes.flatMap((lane, k) => {
      const text = changeText(picture.rows[i - 1]?.lanes[k], lane, picture.slot);
      return text === '' ? [] : { node: picture.nodes[k] ?? k, text };
    });
    const does = groupBy(changes, ({ text }) => text)
      .map((same) => `${formatNodes(same.map(({ node }) => node))}: ${same[0].text}`)
      .join('; ');
    return does === '' ? [row] : [{ ...GAP, does, lanes, rank }, row];
  });
  return { ...picture, rows };
}

const GAP = {
  kind: 'gap',
  text: 'steps left out',
  at: '',
  note: '',
  isWrong: false,
  steps: [],
  arrows: [],
} as const;

/** Keeps the most important rows that fit with their gaps. */
export function shrunk(picture: Picture, maxRows: number): Picture {
  const ranked = picture.rows.filter(({ kind }) => kind !== 'gap').sort((a, b) => a.rank - b.rank);
  for (let count = Math.max(0, Math.min(maxRows, ranked.length)); ; count--) {
    const kept = new Set(ranked.slice(0, count));
    const short = withGaps({ ...picture, rows: picture.rows.filter((row) => kept.has(row)) });
    if (short.rows.length <= maxRows || count <= 1) return short;
  }
}

/** Empty if the lane looks the same. A picture can begin with a node that is down: it may never have started. */
export function changeText(
  before: Lane | undefined,
  { value, isDown }: Lane,
  slot: number | undefined,
): string {
  if (isDown) return before === undefined || before.isDown ? '' : 'down';
  if (value === before?.value) return before?.isDown ? 'up' : '';
  if (value === undefined) return `${before?.value} is no longer confirmed`;
  return `${before?.isDown ? 'up, ' : ''}${slot === undefined ? 'announced' : 'confirmed'} ${value}`;
}
