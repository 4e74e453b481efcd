import type { TraceStep } from 'harness/trace';
import { label } from '../../../plain-text.ts';
import { type Journey, journeysOf } from './messages.ts';
import { type Filter, labelOf, messageTypes, type Picture, typeOf } from './picture.ts';
import type { Line } from './placer.ts';

/** Text on a line that may be rotated. The line goes through the middle of the text, from left to right. */
export interface Label extends Line {
  readonly text: string;
}

/** A message. Equal messages of one step that don't arrive share an arrow. */
export interface Arrow extends Journey, Line {
  /** The index of its type in the legend. Requests and answers have a color of their own. */
  readonly color: number | 'client';
  readonly type: string;
  /** The arrow bends out to the right, because the node sent the message to itself. */
  readonly isLoop: boolean;
  readonly text: string;
  /** Shown after the text if there is room. */
  readonly addition: string;
  readonly label?: Label | undefined;
}

/** A step at its position. */
export interface Mark {
  readonly step: TraceStep;
  readonly x: number;
  readonly y: number;
}

export const CHARACTER = 6.7;
/** How far a loop bends to the side. */
const LOOP = 24;
/** Distance between an arrow and the middle of its label. */
const ABOVE = 9;
/** The part of an arrow, at both ends together, that has no label. */
const ENDS = 26;
const MIN_CHARACTERS = 7;
const MAX_TEXT = 44;
/** To each side of a step in an excerpt. More would cover the next step. */
const MAX_STUBS = 2;

/** What a label says about a message that didn't arrive. */
const ENDINGS: Readonly<Record<Journey['fate'], string>> = {
  delivered: '',
  open: '',
  lost: ' · lost',
  cut: ' · link is cut',
  withheld: ' · lost',
  down: ' · node is down',
};

/** The arrows of a run, without their labels. */
export function arrowsOf(
  picture: Picture,
  filter: Filter,
  marks: ReadonlyMap<number, Mark>,
  xOf: ReadonlyMap<number, number>,
  column: number,
): Arrow[] {
  const { trace, labels } = picture;
  const colorOf = colorsOf(trace);
  const arrows: Arrow[] = [];
  /** Messages that don't arrive in a step that is shown, by what they have in common. */
  const stubs = new Map<string, Journey[]>();
  for (const journey of journeysOf(trace)) {
    const { sent, arrived, to, message, fate } = journey;
    const type = typeOf(message);
    const from = marks.get(sent ?? -1);
    const end = marks.get(arrived ?? -1);
    const x = xOf.get(to);
    // The filter hides an end of the arrow, or the message was sent before this part of the run.
    if (filter.hiddenTypes.has(type) || from === undefined || x === undefined) continue;
    if (arrived === undefined || (end === undefined && filter.isExcerpt === true)) {
      const stub = { ...journey, arrived: undefined };
      const key = `${sent} ${fate} ${Math.sign(x - from.x)} ${JSON.stringify(message)}`;
      const known = stubs.get(key);
      if (known === undefined) stubs.set(key, [stub]);
      else known.push(stub);
    } else if (end !== undefined) {
      arrows.push({
        ...journey,
        type,
        color: colorOf.get(type) ?? 0,
        text: label(labelOf(message, labels), MAX_TEXT) + (journey.duplicate ? ' · 2×' : ''),
        addition: ENDINGS[fate],
        isLoop: from.x === end.x,
        ...{ x1: from.x, y1: from.y, x2: end.x, y2: end.y },
      });
    }
  }
  return [...arrows, ...stubsOf([...stubs.values()], picture, filter, marks, xOf, column)];
}

/** Short arrows for messages that don't arrive. */
function stubsOf(
  groups: readonly (readonly Journey[])[],
  { trace, labels, wrong }: Picture,
  { isExcerpt }: Filter,
  marks: ReadonlyMap<number, Mark>,
  xOf: ReadonlyMap<number, number>,
  column: number,
): Arrow[] {
  const colorOf = colorsOf(trace);
  const counts = new Map<string, number>();
  const labeled = new Set<string>();
  const sideOf = ({ to, from }: Journey) => Math.sign((xOf.get(to) ?? 0) - (xOf.get(from) ?? 0));
  // The arrows to the sender itself come last: they are the shortest, so another one should have the label.
  const ordered = groups
    .flatMap(([one]) => one ?? [])
    .sort((a, b) => Math.abs(sideOf(b)) - Math.abs(sideOf(a)));
  return ordered.flatMap((journey) => {
    const from = marks.get(journey.sent ?? -1);
    if (from === undefined) return [];
    const side = sideOf(journey);
    // Further messages to the same side are drawn below each other.
    const index = counts.get(`${journey.sent} ${side}`) ?? 0;
    if (isExcerpt && index >= MAX_STUBS) return [];
    counts.set(`${journey.sent} ${side}`, index + 1);
    const text = label(labelOf(journey.message, labels), MAX_TEXT);
    const isLong = journey.fate !== 'open' || journey.sent === wrong?.step;
    const isLabeled = isLong && (side !== 0 || !labeled.has(`${journey.sent} ${text}`));
    if (isLabeled) labeled.add(`${journey.sent} ${text}`);
    const type = typeOf(journey.message);
    return {
      ...journey,
      type,
      color: colorOf.get(type) ?? 0,
      text: isLabeled ? text : '',
      addition: isLabeled ? ENDINGS[journey.fate] : '',
      isLoop: false,
      x1: from.x,
      y1: from.y,
      x2: from.x + (side === 0 ? LOOP - 6 : side * column * (isLong ? 0.74 : 0.22)),
      y2: from.y + 18 + 14 * index,
    };
  });
}

function colorsOf(trace: Picture['trace']): ReadonlyMap<string, number> {
  return new Map(messageTypes(trace).map((type, i) => [type, i]));
}

/** Possible positions of an arrow's label, the best ones first. */
export function positionsOn(arrow: Arrow): Label[] {
  const { x1, y1, x2, y2, text, addition } = arrow;
  if (text === '') return [];
  if (Math.abs(x2 - x1) <= LOOP) return besideLoop(arrow);
  const length = Math.hypot(x2 - x1, y2 - y1);
  const room = Math.floor((length - ENDS) / CHARACTER);
  if (room < Math.min(MIN_CHARACTERS, text.length)) return [];
  const shown = text.length + addition.length <= room ? text + addition : label(text, room);
  const half = ([...shown].length * CHARACTER) / 2;
  const direction = x2 < x1 ? -1 : 1;
  const [ux, uy] = [((x2 - x1) / length) * direction, ((y2 - y1) / length) * direction];
  const slack = (length - ENDS) / 2 - half;
  return [0, 0.35, -0.35, 0.7, -0.7, 1, -1].flatMap((shift) =>
    [-ABOVE, ABOVE].map((away) => {
      const x = (x1 + x2) / 2 + ux * shift * slack - uy * away;
      const y = (y1 + y2) / 2 + uy * shift * slack + ux * away;
      return { text: shown, x1: x - ux * half, y1: y - uy * half, x2: x + ux * half, y2: y + uy * half };
    }),
  );
}

function besideLoop({ x1, y1, y2, text }: Arrow): Label[] {
  const width = [...text].length * CHARACTER;
  const middle = (y1 + y2) / 2;
  const heights = [0, -13, 13, -26, 26].filter((by) => Math.abs(by) <= (y2 - y1) / 2);
  return heights.flatMap((by) => [
    { text, x1: x1 + LOOP, x2: x1 + LOOP + width, y1: middle + by, y2: middle + by },
    { text, x1: x1 - 14 - width, x2: x1 - 14, y1: middle + by, y2: middle + by },
  ]);
}

/** The path of a loop, from below the sending step to the receiving one. */
export function loopPath({ x1, y1, y2 }: Line): string {
  const bend = Math.min(LOOP + 6, 16 + (y2 - y1) / 10);
  return `M${x1 + 5} ${y1 + 5}C${x1 + bend} ${y1 + 12} ${x1 + bend} ${y2 - 12} ${x1 + 8} ${y2 - 4}`;
}
