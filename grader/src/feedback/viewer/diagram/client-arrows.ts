import { label } from '../../../plain-text.ts';
import type { Arrow, Mark } from './arrows.ts';
import { exchangesOf, type Lane } from './clients.ts';
import { labelOf, type Picture, typeOf } from './picture.ts';

/** A trace has no steps of clients, so an arrow stays in the row of its node's step. */
const SLANT = 16;
/** How far before the lane a lost answer ends. */
const SHORT = 12;
const MAX_TEXT = 44;

/** The arrows between the clients' lanes and the steps of nodes. */
export function clientArrowsOf(
  { trace, labels }: Picture,
  marks: Iterable<Mark>,
  lanes: readonly Lane[],
): Arrow[] {
  const laneOf = new Map(lanes.flatMap((lane) => lane.clients.map((client) => [client, lane])));
  return [...marks].flatMap(({ step, x, y }) =>
    exchangesOf(step, trace).flatMap(({ client, message, isRequest, isLost }): Arrow[] => {
      const lane = laneOf.get(client);
      const { node } = step;
      if (lane === undefined || node === undefined) return [];
      const name = lane.clients.length > 1 ? `${client}: ` : '';
      const journey = isRequest
        ? { from: client, to: node, sent: undefined, arrived: step.step }
        : { from: node, to: client, sent: step.step, arrived: undefined };
      const line = isRequest
        ? { x1: lane.x, y1: y - SLANT, x2: x, y2: y }
        : { x1: x, y1: y, x2: lane.x + (isLost ? SHORT : 2), y2: y + SLANT };
      return [
        {
          ...journey,
          ...line,
          message,
          fate: isLost ? 'lost' : 'delivered',
          duplicate: false,
          type: typeOf(message),
          color: 'client',
          isLoop: false,
          text: label(name + labelOf(message, labels), MAX_TEXT),
          addition: isLost ? ' · lost' : '',
        },
      ];
    }),
  );
}
