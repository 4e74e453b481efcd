/**
 * Writes a course's points into a handout: into its table of stages, and into headings such as `## RPC (37 points)`.
 * Staff edit and translate handouts, so points that can't be placed are reported.
 */
import { FULL_POINTS, type Lab } from '../../course/catalogue.ts';
import { checksIn, sum } from '../../course/stages.ts';

export type Warn = (problem: string) => void;

const TABLE = /^(\|.*\n\|[ :|-]+\n)((?:\|.*\n)+)/gm;
const HEADING = /^(#+ (.+) \()(\d+)( \p{L}+\) *)$/gmu;
const ONLY_PUBLIC = '**Note:** The points below are only those of the public checks.';

/** `whole` is the lab as its authors wrote it, and `lab` has the course's stages. */
export function withPoints(handout: string, whole: Lab, lab: Lab, warn: Warn): string {
  const isChanged = stagePoints(lab).join() !== stagePoints(whole).join();
  // Without the hidden checks, only the authors know all points.
  const lacksHidden = !lab.staff && lab.hiddenPoints > 0;
  if (lacksHidden && !isChanged) return handout;
  const noted = lacksHidden ? handout.replace(/^(# .*\n+)?/, `$1${ONLY_PUBLIC}\n\n`) : handout;
  const text = withHeadings(noted, lab, warn);
  if (whole.manifest.stages === undefined) return text;
  const points = stagePoints(lab);
  const tables = pointTables(text);
  const table = tables.find(({ rows }) => rows.length === whole.manifest.stages?.length);
  if (table !== undefined) {
    const rows = table.rows
      .slice(0, points.length)
      .map((cells, i) => cells.map((cell, j) => (j === table.column ? ` ${points[i]} ` : cell)));
    return text.replace(table.body, () => rows.map((cells) => `${cells.join('|')}\n`).join(''));
  }
  if (isChanged || tables.length > 0)
    warn(
      `can't fill in the points of the stages (${points.join(', ')}). Give it a table with a column "points" and one row for each of the lab's ${whole.manifest.stages.length} stages, including dropped ones.`,
    );
  return text;
}

/** The tables with a column of numbers that is named "points" or, in any language, adds up to 100. */
function pointTables(text: string): { body: string; rows: string[][]; column: number }[] {
  const cellsOf = (lines: string): string[][] =>
    lines
      .trimEnd()
      .split('\n')
      .map((line) => line.split(/(?<!\\)\|/));
  return [...text.matchAll(TABLE)].flatMap(([, head = '', body = '']) => {
    const [names = []] = cellsOf(head);
    const rows = cellsOf(body);
    const totals = names.map((_, i) => sum(rows.map((cells) => Number(cells[i]))));
    const named = names.findIndex((name, i) => /^ *points *$/i.test(name) && !Number.isNaN(totals[i]));
    const column = named >= 0 ? named : totals.lastIndexOf(FULL_POINTS);
    return column < 0 ? [] : [{ body, rows, column }];
  });
}

/** A heading gets the points of the stage or part that it names. One with another title is compared with the part in its place. */
function withHeadings(text: string, lab: Lab, warn: Warn): string {
  const { parts, stages = [] } = lab.manifest;
  const ofParts = parts.map(({ id }) =>
    sum(lab.expected.map(({ part, points }) => (part === id ? points : 0))),
  );
  const ofStages = stagePoints(lab);
  const byTitle = new Map([
    ...stages.map(({ title }, i) => [title, ofStages[i]] as const),
    ...parts.map(({ title }, i) => [title, ofParts[i]] as const),
  ]);
  const areAllPoints = sum([...text.matchAll(HEADING)].map((match) => Number(match[3]))) === FULL_POINTS;
  let place = 0;
  return text.replace(HEADING, (heading, start: string, title: string, written: string, end: string) => {
    if (!areAllPoints && !/point/i.test(end)) return heading;
    const inPlace = ofParts[place++];
    const points = byTitle.get(title) ?? ofStages[Number(/^Stage (\d+)/.exec(title)?.[1]) - 1];
    if (points !== undefined) return `${start}${points}${end}`;
    if (Number(written) !== inPlace)
      warn(
        `can't fill in the points of "${title}", because no part in lab.ts has this title. Correct the title or the number: ${parts.map((part, i) => `${part.title} has ${ofParts[i]}`).join(', ')}.`,
      );
    return heading;
  });
}

function stagePoints(lab: Lab): number[] {
  return (lab.manifest.stages ?? []).map(({ id }) => sum(checksIn(lab, id).map(({ points }) => points)));
}
