/**
 * Where the parts of a picture are, in px. It has four columns: time, event, lanes, and what the nodes did. A stacked picture
 * has the texts of each row above and below its arrows instead. Long texts wrap, and their row grows.
 */
import { formatNodes } from '../node-ids.ts';
import { captionOf, type Lane, type Picture, type Row, rowsByStep } from '../row.ts';
import { BOLD, widthOf, wrap } from './measure.ts';

interface Columns {
  readonly isStacked: boolean;
  readonly width: number;
  /** 0 if the times are left out. */
  readonly timeEnd: number;
  readonly lanesStart: number;
  readonly lanesEnd: number;
  /** From one lane to the next. */
  readonly pitch: number;
  readonly textWidth: number;
  readonly doesWidth: number;
  /** The lines of each value. */
  readonly badges: ReadonlyMap<string, readonly string[]>;
  readonly badgeWidth: number;
}

export interface Layout extends Columns {
  readonly picture: Picture;
  /** Without the heading. */
  readonly height: number;
  readonly xOf: (node: number) => number;
  readonly rows: readonly PlacedRow[];
  readonly rowOf: (step: number | undefined) => PlacedRow | undefined;
}

export interface PlacedRow {
  readonly row: Row;
  readonly index: number;
  readonly top: number;
  readonly height: number;
  /** The middle of its marks and arrows, of its text, and of its remarks. */
  readonly y: number;
  readonly textY: number;
  readonly remarksY: number;
  readonly text: readonly string[];
  readonly remarks: readonly { readonly does: string; readonly note: string }[];
  /** A badge has the lines of a value that its node announces. */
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
type Spacing = keyof typeof SPACINGS;
export const PADDING = 12;
const MIN_TEXT = 150;
/** The room for an arrow between two badges. */
const MIN_ARROW = 28;
/** The lanes take about this part of the width. */
const LANES_SHARE = 0.38;

/** The result is wider than `maxWidth` only if the texts would be unreadable otherwise. A stacked one never is. */
export function layOut(picture: Picture, maxWidth: number, spacing: Spacing | 'stacked' = 'roomy'): Layout {
  const { nodes, rows } = picture;
  const columns =
    spacing === 'stacked' ? stackedColumns(picture, maxWidth) : fourColumns(picture, maxWidth, spacing);
  const placed: PlacedRow[] = [];
  let top = 0;
  for (const [index, row] of rows.entries()) {
    const lanes = lanesOf(row, placed.at(-1), nodes, columns.badges);
    const isInBadge = !row.isWrong && lanes.some(({ value, badge }) => badge && value === row.does);
    const named = spacing === 'compact' ? row : columns.isStacked ? withAllActors(row) : withActor(row);
    const told = isInBadge ? { ...row, does: '' } : named;
    const remarks = (columns.isStacked ? stackedRemarks : remarksOf)(told, columns.doesWidth);
    const content = { row, index, top, text: wrap(row.text, columns.textWidth), remarks, lanes };
    const heights = spacing === 'stacked' ? stackedRow(content) : levelRow(content, SPACINGS[spacing].row);
    placed.push({ ...content, ...heights });
    top += heights.height;
  }
  const indexes = rowsByStep(rows);
  return {
    ...columns,
    picture,
    height: top,
    xOf: (node) => Math.round(columns.lanesStart + columns.pitch * (nodes.indexOf(node) + 0.5)),
    rows: placed,
    rowOf: (step) => placed[indexes.get(step) ?? -1],
  };
}

function fourColumns(picture: Picture, maxWidth: number, spacing: Spacing): Columns {
  const { minPitch, maxPitch } = SPACINGS[spacing];
  const { nodes, rows } = picture;
  const share = Math.floor((LANES_SHARE * maxWidth) / nodes.length);
  const { badges, badgeWidth } = badgesOf(picture, Math.max(68, share - MIN_ARROW - PADDING));
  const roleWidths = nodes.map((node) => widthOf(picture.roles?.[node] ?? ''));
  const pitch = Math.max(
    minPitch,
    badgeWidth + MIN_ARROW,
    // Two roles side by side must not touch.
    widest(roleWidths.map((width, i) => (width + (roleWidths[i + 1] ?? 0)) / 2)),
    Math.min(maxPitch, badges.size > 0 ? share : 0.7 * share),
  );
  const timeEnd = timeEndOf(picture);
  const room = Math.max(2 * MIN_TEXT, maxWidth - timeEnd - pitch * nodes.length - 2 * PADDING);
  const textNeed = widest(rows.map(({ text }) => widthOf(text)));
  const named = spacing === 'compact' ? rows : rows.map(withActor);
  const doesNeed = Math.max(MIN_TEXT, widthOf(captionOf(picture)), widest(named.map(remarkWidth)));
  // Every row has an event, but few have a remark, so wider events save height.
  const textRoom = spacing === 'dense' ? Math.min(0.55 * room, room - MIN_TEXT) : room / 2;
  const textWidth =
    spacing === 'growing' ? room / 2 : Math.min(textNeed, Math.max(textRoom, room - doesNeed));
  const doesWidth = Math.min(doesNeed, room - textWidth);
  const lanesStart = Math.round(timeEnd + PADDING + textWidth);
  const lanesEnd = lanesStart + Math.max(PADDING, pitch * nodes.length);
  return {
    ...{ timeEnd, lanesStart, lanesEnd, pitch, textWidth, doesWidth, badges, badgeWidth },
    isStacked: false,
    width: Math.floor(lanesEnd + doesWidth + PADDING),
  };
}

/** The lanes and the texts both have the whole width. As in a terminal, there are times only if a reader needs them. */
function stackedColumns(picture: Picture, width: number): Columns {
  const timeEnd = picture.needsTimes ? timeEndOf(picture) : 0;
  const pitch = Math.floor((width - timeEnd) / Math.max(1, picture.nodes.length));
  const textWidth = width - timeEnd - 2 * PADDING;
  return {
    ...{ width, timeEnd, pitch, textWidth },
    ...badgesOf(picture, pitch - PADDING - 4),
    isStacked: true,
    lanesStart: timeEnd,
    lanesEnd: width,
    doesWidth: textWidth,
  };
}

type Heights = Pick<PlacedRow, 'height' | 'y' | 'textY' | 'remarksY'>;
type Content = Omit<PlacedRow, keyof Heights>;

function levelRow({ top, text, remarks, lanes }: Content, minHeight: number): Heights {
  const height = Math.max(minHeight, LINE * Math.max(text.length, remarks.length) + 4, badgeRoom(lanes));
  const y = top + height / 2;
  return { height, y, textY: y, remarksY: y };
}

/** The text is above the marks and arrows, and the remarks are below them. */
function stackedRow({ row, top, text, remarks, lanes }: Content): Heights {
  const above = LINE * text.length + 3;
  const hasBadge = lanes.some(({ badge }) => badge);
  const band = row.kind === 'gap' && !hasBadge ? 4 : Math.max(hasBadge ? 28 : 20, badgeRoom(lanes));
  const [textY, y] = [top + 3 + (LINE * text.length) / 2, top + above + band / 2];
  const below = LINE * remarks.length;
  const remarksY = top + above + band + below / 2 - 3;
  return { height: above + band + below, y, textY, remarksY };
}

function widest(widths: readonly number[]): number {
  return widths.reduce((a, b) => Math.max(a, b), 0);
}

function timeEndOf({ unit, rows }: Picture): number {
  return PADDING + widest([unit, ...rows.map(({ at }) => at)].map(widthOf));
}

function badgesOf({ values, rows }: Picture, maxWidth: number): Pick<Columns, 'badges' | 'badgeWidth'> {
  const held = values.filter((value) => rows.some(({ lanes }) => lanes.some((one) => one.value === value)));
  const badges = new Map(held.map((value) => [value, wrap(value, maxWidth)]));
  return { badges, badgeWidth: widest([...badges.values()].flat().map(widthOf)) + PADDING };
}

/** The height that the badges of a row need. */
function badgeRoom(lanes: PlacedRow['lanes']): number {
  return 2 * Math.ceil((BADGE_LINE * widest(lanes.map(({ badge = [] }) => badge.length))) / 2) + 10;
}

/** A color begins with a badge, and a further vote for the same value has one too. */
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
    const isRenewed = row.renewers?.some((node) => node === nodes[i]);
    if (lane.value === undefined || !(isNew || isRenewed)) return lane;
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

/** A text among the lanes may reach those of other nodes, so it always names its own. */
function withAllActors(row: Row): Row {
  const actors = [...new Set(row.steps.flatMap(({ node }) => node ?? []))];
  const isNamed = actors.length > 1 && /^nodes? \d/.test(row.does);
  return row.does === '' || actors.length === 0 || isNamed
    ? row
    : { ...row, does: `${formatNodes(actors)}: ${row.does}` };
}

export function remarkWidth({ does, note }: Pick<Row, 'does' | 'note'>): number {
  return widthOf(does) + (does && note ? NOTE_GAP : 0) + Math.ceil(BOLD * widthOf(note));
}

function remarksOf({ does, note }: Row, width: number): PlacedRow['remarks'] {
  const lines = wrap(does, width).map((line) => ({ does: line, note: '' }));
  const last = { does: lines.at(-1)?.does ?? '', note };
  if (remarkWidth(last) <= width) return [...lines.slice(0, -1), last];
  return [...lines, ...wrap(note, width / BOLD).map((line) => ({ does: '', note: line }))];
}

/** A note has its own line, so that it stands at the same lane as what the node did. */
function stackedRemarks({ does, note }: Row, width: number): PlacedRow['remarks'] {
  return [
    ...wrap(does, width).map((line) => ({ does: line, note: '' })),
    ...wrap(note, width / BOLD).map((line) => ({ does: '', note: line })),
  ];
}
