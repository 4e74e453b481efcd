import type { HistoryReport } from 'harness/trace';
import { label } from '../../../plain-text.ts';

/** The box of an operation, in px. */
interface BoxShape {
  readonly id: string;
  readonly x: number;
  readonly width: number;
  readonly y: number;
  readonly text: string;
  readonly isInOrder: boolean;
  readonly isBlocked: boolean;
  readonly isOpen: boolean;
}

interface HistoryLayout {
  readonly width: number;
  readonly height: number;
  readonly rows: readonly { readonly client: string; readonly y: number }[];
  readonly boxes: readonly BoxShape[];
  /** Points of the line through the order, one in each box. */
  readonly points: readonly { readonly x: number; readonly y: number; readonly id: string }[];
  /** How many operations are not shown. */
  readonly hidden: number;
}

const GUTTER = 90;
const ROW = 46;
export const BOX = 30;
/** Distance between events. */
const STEP = 72;
const TOP = 16;

/**
 * Lays out a history with a row for each client. Calls and returns are equally spaced, because only their
 * order matters. `object`: include only operations on this object.
 */
export function layOutHistory(history: HistoryReport, object?: string): HistoryLayout {
  const shown = history.operations.filter((one) => object === undefined || one.object === object);
  const clients = [...new Set(shown.map(({ client }) => client))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  const times = [...new Set(shown.flatMap((one) => [one.call, one.return ?? one.call]))].sort(
    (a, b) => a - b,
  );
  // Simultaneous calls and returns are concurrent, so they have the same x.
  const end = GUTTER + Math.max(1, times.length) * STEP;
  const xOf = (time: number) => GUTTER + times.indexOf(time) * STEP;
  const yOf = new Map(clients.map((client, i) => [client, TOP + i * ROW]));
  const ordered = new Set(history.order.map(({ id }) => id));
  const boxes = shown.map((one): BoxShape => {
    const x = xOf(one.call);
    const to = one.return === undefined ? end + 12 : xOf(one.return);
    const width = Math.max(30, to - x - 4);
    return {
      id: one.id,
      x,
      width,
      y: yOf.get(one.client) ?? TOP,
      text: label(one.text, Math.max(3, Math.floor((width - (one.id === history.blocked ? 42 : 24)) / 6.7))),
      isInOrder: ordered.has(one.id),
      isBlocked: one.id === history.blocked,
      isOpen: one.return === undefined,
    };
  });
  const byId = new Map(boxes.map((box) => [box.id, box]));
  let at = 0;
  const points = history.order.flatMap(({ id }) => {
    const box = byId.get(id);
    if (box === undefined) return [];
    // Points go from left to right and stay in their boxes. If there is no room, they have the same x.
    at = Math.min(Math.max(at + 9, box.x + 8), box.x + box.width - 4);
    return [{ x: at, y: box.y + BOX / 2, id }];
  });
  return {
    width: end + 40,
    height: TOP + clients.length * ROW + 10,
    rows: clients.map((client) => ({ client: label(client, 12), y: yOf.get(client) ?? TOP })),
    boxes,
    points,
    hidden: history.operations.length - shown.length,
  };
}
