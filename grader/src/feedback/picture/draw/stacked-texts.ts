/** The texts of a stacked picture stand among its lanes: each at the nodes that it is about, and no lane runs through one. */
import { type Layout, LINE, PADDING, type PlacedRow, remarkWidth } from './layout.ts';
import { widthOf } from './measure.ts';

/** The room that a line takes, in px. */
interface Span {
  readonly middle: number;
  readonly width: number;
}

/** Between a text and a lane that passes it. */
const CLEARANCE = 3;

/** The event stands above its arrows or its mark, and what a node did stands below that node. */
export function spansOf(
  layout: Layout,
  { row, text, remarks }: PlacedRow,
): Readonly<Record<'text' | 'remarks', readonly Span[]>> {
  const actors = row.steps.flatMap(({ node }) => node ?? []);
  const involved = [...actors, ...row.arrows.flatMap(({ from, to }) => [from, to])];
  return {
    text: text.map((line) => spanAt(layout, involved, widthOf(line))),
    remarks: remarks.map((line) => spanAt(layout, actors.length > 0 ? actors : involved, remarkWidth(line))),
  };
}

/** Where the lane of a node begins and ends in a row. */
export function laneEnds(layout: Layout, placed: PlacedRow, node: number): readonly [number, number] {
  const { top, height, textY, remarksY } = placed;
  if (!layout.isStacked) return [top, top + height];
  const { text, remarks } = spansOf(layout, placed);
  const covers = ({ middle, width }: Span): boolean =>
    Math.abs(layout.xOf(node) - middle) < width / 2 + CLEARANCE;
  return [
    text.some(covers) ? textY + (LINE * text.length) / 2 : top,
    remarks.some(covers) ? remarksY - (LINE * remarks.length) / 2 : top + height,
  ];
}

/** As near to the middle of the nodes as the edges allow. */
function spanAt(layout: Layout, nodes: readonly number[], width: number): Span {
  const { lanesStart, lanesEnd, xOf } = layout;
  const xs = nodes.length > 0 ? nodes.map(xOf) : [lanesStart, lanesEnd];
  const wanted = (Math.min(...xs) + Math.max(...xs)) / 2;
  const margin = PADDING + width / 2;
  return { middle: Math.max(lanesStart + margin, Math.min(wanted, lanesEnd - margin)), width };
}
