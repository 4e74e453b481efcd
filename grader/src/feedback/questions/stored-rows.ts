/** A packet stores the words of each row, and the run. The arrows follow from these. */
import { formatMessage, type Trace } from 'harness/trace';
import * as z from 'zod';
import type { Group } from '../picture/groups.ts';
import { formatIds } from '../picture/node-ids.ts';
import { questionPicture } from '../picture/picture.ts';
import type { Picture, Row } from '../picture/row.ts';

export const StoredRow = z.object({
  /** None in a gap, which counts what a node received. */
  steps: z.array(z.int()).readonly(),
  at: z.string(),
  unit: z.enum(['ms', 'step']).optional(),
  node: z.string(),
  gets: z.string(),
  does: z.string(),
  note: z.string(),
  /** It has the mistake. */
  isKey: z.boolean(),
  rank: z.int(),
});
export type StoredRow = z.infer<typeof StoredRow>;

export function storedRows({ rows, nodes, unit }: Picture): readonly StoredRow[] {
  return rows.map((row) => ({
    steps: row.steps.map(({ step }) => step),
    at: row.at,
    unit,
    node: actorsText(row, nodes),
    gets: row.text + sendersText(row, nodes),
    does: row.does,
    note: row.note,
    isKey: false,
    rank: row.rank,
  }));
}

/** Nothing in the result tells the wrong step from the others, unless `showsWrongStep`. */
export function storedPicture(
  stored: readonly StoredRow[],
  trace: Trace | undefined,
  showsWrongStep: boolean,
): Picture {
  const events = stored.filter(({ steps }) => steps.length > 0);
  const { nodes = [], rows: drawn = [] } = (trace && drawnFrom(events, trace)) ?? {};
  const drawnRows = stored.map((one) => drawn[events.indexOf(one)]);
  const rows = stored.map(({ steps, at, node, gets, does, note, isKey }, rank): Row => {
    const row = drawnRows[rank];
    const isWrong = isKey && showsWrongStep;
    const words = { at: at.replace(/ ms$/, ''), does, rank, isWrong, note: isWrong ? 'wrong step' : note };
    if (row === undefined)
      return {
        ...words,
        kind: steps.length === 0 ? 'gap' : 'local',
        text: node ? `at ${node}: ${gets}` : gets,
        steps: [],
        arrows: [],
        lanes: drawnRows[rank - 1]?.lanes ?? [],
      };
    const senders = sendersText(row, nodes);
    return {
      ...row,
      ...words,
      text: senders && gets.endsWith(senders) ? gets.slice(0, -senders.length) : gets,
    };
  });
  return { nodes, unit: stored[0]?.unit ?? 'ms', needsTimes: true, values: [], rows };
}

/** Undefined if the rows are not of this trace. A stored trace may number its steps differently. */
function drawnFrom(stored: readonly StoredRow[], trace: Trace): Picture | undefined {
  const groups = stored.flatMap(({ steps }): Group[] => {
    const [first, ...others] = trace.steps.filter(({ step }) => steps.includes(step));
    return first === undefined ? [] : [[first, ...others]];
  });
  // The lanes stay plain: working out what a node holds is part of the question.
  const picture = questionPicture(
    { trace: { ...trace, logChanges: [] }, format: formatMessage, keys: [] },
    groups,
  );
  const isSame = stored.every(({ at, node }, i) => {
    const row = picture.rows[i];
    return row?.at === at && actorsText(row, trace.nodes) === node;
  });
  return isSame ? picture : undefined;
}

function actorsText({ steps }: Row, nodes: readonly number[]): string {
  return formatIds([...new Set(steps.flatMap(({ node }) => node ?? []))], nodes, ', ');
}

function sendersText({ arrows }: Row, nodes: readonly number[]): string {
  return arrows.length === 0 ? '' : ` from ${formatIds([...new Set(arrows.map(({ from }) => from))], nodes)}`;
}
