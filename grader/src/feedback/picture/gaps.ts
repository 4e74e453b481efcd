/** A lane changes only in the row of the step that changes it. If that step or a restart is left out, a gap says so. */
import { groupsOf, type TraceStep } from 'harness/trace';
import { formatNodes } from './node-ids.ts';
import type { Lane, Picture, Row } from './row.ts';

/** `counts` has the texts of further gaps, by the index of the row that each precedes. `restarts` are those without a row. */
export function withGaps(
  picture: Picture,
  counts: ReadonlyMap<number, string> = new Map(),
  restarts: readonly TraceStep[] = [],
): Picture {
  const skipped = restarts.map(({ node, step }) => ({
    node,
    index: picture.rows.findIndex(({ steps: [first] }) => first !== undefined && first.step > step),
  }));
  const gapBefore = (i: number, lanes: readonly Lane[], rank: number): Row[] => {
    const changes = lanes.flatMap((lane, k) => {
      const node = picture.nodes[k] ?? k;
      const restartCount = skipped.filter((one) => one.node === node && one.index === i).length;
      const above = picture.rows[i - 1]?.lanes[k];
      const text = [
        restartCount > 0 && (restartCount === 1 ? 'restarted' : `restarted ${restartCount} times`),
        changeText(restartCount > 0 && (above?.isDown ?? true) ? {} : above, lane, picture.words),
      ]
        .filter(Boolean)
        .join(', ');
      return text === '' ? [] : { node, text };
    });
    const does = groupsOf(changes, ({ text }) => text)
      .map((same) => `${formatNodes(same.map(({ node }) => node))}: ${same[0].text}`)
      .join('; ');
    const text = counts.get(i) ?? (does && 'steps left out');
    return text === '' ? [] : [{ ...GAP, text, does, lanes, rank }];
  };
  const rows = picture.rows.flatMap((row, i) => [...gapBefore(i, row.lanesBefore ?? [], row.rank), row]);
  const last = rows.at(-1);
  if (last !== undefined) rows.push(...gapBefore(picture.rows.length, last.lanes, last.rank));
  return { ...picture, rows };
}

const GAP = {
  kind: 'gap',
  at: '',
  note: '',
  isWrong: false,
  steps: [],
  arrows: [],
} as const;

/** Empty if the lane looks the same. A picture can begin with a node that is down: it may never have started. */
export function changeText(
  before: Lane | undefined,
  { value, isFinal, isDown }: Lane,
  words: Picture['words'],
): string {
  if (isDown) return before === undefined || before.isDown ? '' : 'down';
  if (value === before?.value) return before?.isDown ? 'up' : '';
  if (value === undefined) return `${words ? 'may have lost' : 'no longer'} ${before?.value}`;
  const verb = isFinal ? words?.final : words?.open;
  return [before?.isDown && 'up,', verb, value].filter(Boolean).join(' ');
}
