/** Decides which symbols a row has. `shapes.tsx` draws them, and `legend.tsx` names them. */
import type { Arrow, Lane, Row } from '../row.ts';
import type { Layout, PlacedRow } from './layout.ts';

export type MarkSymbol = 'dot' | 'dotInRing' | 'diamond' | 'square' | 'crash';
export type BoxSymbol = 'box' | 'filledBox';
export type LaneSymbol = 'thickLane' | 'dottedLane';
export type PictureSymbol =
  | MarkSymbol
  | BoxSymbol
  | LaneSymbol
  | 'ring'
  | 'arrow'
  | 'slant'
  | 'loss'
  | 'fault'
  | 'wrongRow';

const MARKS: Partial<Record<Row['kind'], MarkSymbol>> = { message: 'dot', timer: 'diamond', crash: 'crash' };

/** What stands on a node's lane. As in the terminal, a dot takes a step and a ring sends, so a message to oneself has both. */
export function markOf(
  { picture }: Layout,
  { row, lanes }: PlacedRow,
  node: number,
): MarkSymbol | BoxSymbol | undefined {
  const { badge, isFinal } = lanes[picture.nodes.indexOf(node)] ?? {};
  if (badge !== undefined) return isFinal ? 'filledBox' : 'box';
  if (!row.steps.some((one) => one.node === node)) return undefined;
  if (row.arrows.some(({ to, isLost }) => isLost && to === node)) return undefined;
  if (row.arrows.some(({ from, to }) => from === node && to === node)) return 'dotInRing';
  return MARKS[row.kind] ?? 'square';
}

export function isBox(symbol: PictureSymbol | undefined): symbol is BoxSymbol {
  return symbol === 'box' || symbol === 'filledBox';
}

/** None for a plain lane. */
export function laneSymbol({ value, isDown }: Lane): LaneSymbol | undefined {
  if (isDown) return 'dottedLane';
  return value === undefined ? undefined : 'thickLane';
}

/** The upper and lower halves of a row's lanes. The upper half is as the row above left it. */
export function laneHalves(
  { rows }: Layout,
  { index, row, lanes }: PlacedRow,
): readonly [upper: readonly Lane[], lower: readonly Lane[]] {
  return [
    rows[index - 1]?.lanes ?? (row.lanesBefore ?? lanes).map(({ isDown = false }) => ({ isDown })),
    lanes,
  ];
}

interface DrawnArrows {
  readonly arrivals: readonly Arrow[];
  readonly losses: readonly Arrow[];
  /** The lost copy of a late message has no line, because it didn't start in this row. */
  readonly hasLossLines: boolean;
}

export function drawnArrows({ arrows }: Row): DrawnArrows {
  const between = arrows.filter(({ from, to }) => from !== to);
  return {
    arrivals: between.filter(({ isLost }) => !isLost),
    losses: (between.length > 0 ? between : arrows).filter(({ isLost }) => isLost),
    hasLossLines: arrows.every(({ since }) => since === undefined),
  };
}

/** The row in which an arrow starts. */
export function originOf(layout: Layout, placed: PlacedRow, { since }: Arrow): PlacedRow {
  return layout.rowOf(since) ?? placed;
}

export function hasFaultLine({ kind }: Row): boolean {
  return kind === 'network';
}

/** The symbols that can be seen anywhere in a picture. */
export function symbolsOf(layout: Layout): ReadonlySet<PictureSymbol> {
  return new Set(layout.rows.flatMap((placed) => symbolsIn(layout, placed).flatMap((one) => one ?? [])));
}

function symbolsIn(layout: Layout, placed: PlacedRow): readonly (PictureSymbol | undefined)[] {
  const { arrivals, losses, hasLossLines } = drawnArrows(placed.row);
  const starts = [
    ...arrivals.map((arrow) => [originOf(layout, placed, arrow), arrow.from] as const),
    ...(hasLossLines ? losses : []).map(({ from }) => [placed, from] as const),
  ];
  return [
    ...layout.picture.nodes.map((node) => markOf(layout, placed, node)),
    ...laneHalves(layout, placed).flat().map(laneSymbol),
    ...arrivals.map((arrow) => (originOf(layout, placed, arrow) === placed ? 'arrow' : 'slant')),
    // A mark covers the ring at the start of an arrow.
    ...starts.map(([origin, node]) => markOf(layout, origin, node) ?? 'ring'),
    losses.length > 0 ? 'loss' : undefined,
    hasFaultLine(placed.row) ? 'fault' : undefined,
    placed.row.isWrong ? 'wrongRow' : undefined,
  ];
}
