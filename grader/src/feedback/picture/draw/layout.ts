/** The four columns of a picture, in px: time, event, lanes, and what the nodes did. Long texts wrap, and their row grows. */
import { captionOf, type Lane, type Picture, type Row, rowsByStep } from '../row.ts';
import { BOLD, widthOf, wrap } from './measure.ts';

export interface Layout {
  readonly picture: Picture;
  readonly width: number;
  /** Without the heading. */
  readonly height: number;
  readonly timeEnd: number;
  readonly textEnd: number;
  readonly doesStart: number;
  /** From one lane to the next. */
  readonly pitch: number;
  readonly badgeWidth: number;
  readonly xOf: (node: number) => number;
  readonly rows: readonly PlacedRow[];
  readonly rowOf: (step: number | undefined) => PlacedRow | undefined;
}

export interface PlacedRow {
  readonly row: Row;
  readonly index: number;
  /** Its middle. */
  readonly y: number;
  readonly height: number;
  readonly text: readonly string[];
  readonly remarks: readonly { readonly does: string; readonly note: string }[];
  /** A badge has the lines of a value that is new in its lane. */
  readonly lanes: readonly (Lane & { readonly badge?: readonly string[] })[];
}

export const HEADING = 32;
export const LINE = 17;
export const BADGE_LINE = 13;
/** Between what a node did and its note. */
export const NOTE_GAP = 12;
/**
 * A growing picture leaves room for rows to come, and for buttons below its lanes. A dense one is for a narrow pane, and a compact one
 * for an exam.
 */
const SPACINGS = {
  roomy: { row: 32, minPitch: 64, maxPitch: 150 },
  dense: { row: 26, minPitch: 64, maxPitch: 84 },
  growing: { row: 32, minPitch: 124, maxPitch: 124 },
  compact: { row: 22, minPitch: 58, maxPitch: 58 },
};
const PADDING = 12;
const MIN_TEXT = 150;
/** The room for an arrow between two badges. */
const MIN_ARROW = 28;
/** The lanes take about this part of the width. */
const LANES_SHARE = 0.38;

/** The result is wider than `maxWidth` only if the texts would be unreadable otherwise. */
export function layOut(picture: Picture, maxWidth: number, spacing: keyof typeof SPACINGS = 'roomy'): Layout {
  const { row: minHeight, minPitch, maxPitch } = SPACINGS[spacing];
  const { nodes, rows } = picture;
  const widest = (widths: readonly number[]): number => widths.reduce((a, b) => Math.max(a, b), 0);
  const named = (row: Row): Row => (spacing === 'compact' ? row : withActor(row));
  const share = Math.floor((LANES_SHARE * maxWidth) / nodes.length);
  const held = picture.values.filter((value) =>
    rows.some(({ lanes }) => lanes.some((one) => one.value === value)),
  );
  const badges = new Map(
    held.map((value) => [value, wrap(value, Math.max(68, share - MIN_ARROW - PADDING))]),
  );
  const badgeWidth = widest([...badges.values()].flat().map(widthOf)) + PADDING;
  const roleWidths = nodes.map((node) => widthOf(picture.roles?.[node] ?? ''));
  const pitch = Math.max(
    minPitch,
    badgeWidth + MIN_ARROW,
    // Two roles side by side must not touch.
    widest(roleWidths.map((width, i) => (width + (roleWidths[i + 1] ?? 0)) / 2)),
    Math.min(maxPitch, held.length > 0 ? share : 0.7 * share),
  );
  const timeEnd = PADDING + widest([picture.unit, ...rows.map(({ at }) => at)].map(widthOf));
  const room = Math.max(2 * MIN_TEXT, maxWidth - timeEnd - pitch * nodes.length - 2 * PADDING);
  const textNeed = widest(rows.map(({ text }) => widthOf(text)));
  const doesNeed = Math.max(MIN_TEXT, widthOf(captionOf(picture)), widest(rows.map(named).map(remarkWidth)));
  // Every row has an event, but few have a remark, so wider events save height.
  const textRoom = spacing === 'dense' ? Math.min(0.55 * room, room - MIN_TEXT) : room / 2;
  const textWidth =
    spacing === 'growing' ? room / 2 : Math.min(textNeed, Math.max(textRoom, room - doesNeed));
  const doesWidth = Math.min(doesNeed, room - textWidth);
  const textEnd = Math.round(timeEnd + PADDING + textWidth);
  const doesStart = textEnd + Math.max(PADDING, pitch * nodes.length);
  const placed: PlacedRow[] = [];
  let bottom = 0;
  for (const [index, row] of rows.entries()) {
    const lanes = lanesOf(row, placed.at(-1), nodes, badges);
    const isInBadge = !row.isWrong && lanes.some(({ value, badge }) => badge && value === row.does);
    const remarks = remarksOf(isInBadge ? { ...row, does: '' } : named(row), doesWidth);
    const text = wrap(row.text, textWidth);
    const badgeHeight = BADGE_LINE * widest(lanes.map(({ badge = [] }) => badge.length));
    const height = Math.max(
      minHeight,
      LINE * Math.max(text.length, remarks.length) + 4,
      2 * Math.ceil(badgeHeight / 2) + 10,
    );
    placed.push({ row, index, y: bottom + height / 2, height, text, remarks, lanes });
    bottom += height;
  }
  const indexes = rowsByStep(rows);
  return {
    ...{ picture, timeEnd, textEnd, doesStart, pitch, badgeWidth },
    width: Math.floor(doesStart + doesWidth + PADDING),
    height: bottom,
    xOf: (node) => Math.round(textEnd + pitch * (nodes.indexOf(node) + 0.5)),
    rows: placed,
    rowOf: (step) => placed[indexes.get(step) ?? -1],
  };
}

/** A color begins with a badge. */
function lanesOf(
  row: Row,
  above: PlacedRow | undefined,
  nodes: readonly number[],
  badges: ReadonlyMap<string, readonly string[]>,
): PlacedRow['lanes'] {
  return row.lanes.map((lane, i) => {
    const before = above?.lanes[i];
    const acts = row.steps.some(({ node }) => node === nodes[i]);
    const isNew = lane.value !== before?.value || (acts && lane.isFinal && !before?.isFinal);
    if (lane.value === undefined || !isNew) return lane;
    return { ...lane, badge: badges.get(lane.value) ?? [] };
  });
}

/** The text stands beside the last lane, so it names its node if the row has several. */
function withActor(row: Row): Row {
  const { steps, arrows, does } = row;
  const [actor, other] = new Set(steps.map(({ node }) => node));
  const isAmbiguous = arrows.some(({ from, isLost }) => !isLost && from !== actor);
  return does !== '' && other === undefined && isAmbiguous ? { ...row, does: `node ${actor}: ${does}` } : row;
}

function remarkWidth({ does, note }: Pick<Row, 'does' | 'note'>): number {
  return widthOf(does) + (does && note ? NOTE_GAP : 0) + Math.ceil(BOLD * widthOf(note));
}

function remarksOf({ does, note }: Row, width: number): PlacedRow['remarks'] {
  const lines = wrap(does, width).map((line) => ({ does: line, note: '' }));
  const last = { does: lines.at(-1)?.does ?? '', note };
  if (remarkWidth(last) <= width) return [...lines.slice(0, -1), last];
  return [...lines, ...wrap(note, width / BOLD).map((line) => ({ does: '', note: line }))];
}
