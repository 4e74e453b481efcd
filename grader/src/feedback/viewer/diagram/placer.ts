/** A line from (x1, y1) to (x2, y2) in px. */
export interface Line {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** Half the height of a label, plus some space. */
const HALF = 8;
const BUCKET = 120;
const COST_OF_LABEL = 100;
const COST_OF_LINE = 10;

interface Bucket {
  readonly labels: Line[];
  readonly lines: Line[];
}

/**
 * Finds positions for labels where they cover no other label and as few lines as possible. A label is represented by the line
 * through its middle.
 */
export class Placer {
  readonly #buckets = new Map<number, Bucket>();

  addLine(line: Line): void {
    for (const { lines } of this.#near(line)) lines.push(line);
  }

  addLabel(label: Line): void {
    for (const { labels } of this.#near(label)) labels.push(label);
  }

  /** Takes the best of the positions, of which earlier ones are preferred. Returns `undefined` if all of them cover a label. */
  place<T extends Line>(positions: readonly T[]): T | undefined {
    let best: T | undefined;
    let lowest = COST_OF_LABEL;
    for (const [i, position] of positions.entries()) {
      const cost = i + this.#costOf(position, lowest - i);
      if (cost < lowest) [best, lowest] = [position, cost];
      if (lowest <= i + 1) break;
    }
    if (best !== undefined) this.addLabel(best);
    return best;
  }

  #costOf(label: Line, limit: number): number {
    let cost = 0;
    const seen = new Set<Line>();
    for (const { labels, lines } of this.#near(label)) {
      for (const other of labels) if (areClose(label, other, 2 * HALF - 1)) return COST_OF_LABEL;
      for (const line of lines) {
        if (seen.has(line) || !areClose(label, line, HALF - 1)) continue;
        seen.add(line);
        cost += COST_OF_LINE;
        if (cost >= limit) return cost;
      }
    }
    return cost;
  }

  #near({ y1, y2 }: Line): Bucket[] {
    const found: Bucket[] = [];
    const last = Math.floor((Math.max(y1, y2) + HALF) / BUCKET);
    for (let at = Math.floor((Math.min(y1, y2) - HALF) / BUCKET); at <= last; at++) {
      const bucket = this.#buckets.get(at) ?? { labels: [], lines: [] };
      this.#buckets.set(at, bucket);
      found.push(bucket);
    }
    return found;
  }
}

/** Whether the distance between two lines is less than `distance`. */
export function areClose(a: Line, b: Line, distance: number): boolean {
  if (
    Math.max(a.x1, a.x2) + distance < Math.min(b.x1, b.x2) ||
    Math.max(b.x1, b.x2) + distance < Math.min(a.x1, a.x2) ||
    Math.max(a.y1, a.y2) + distance < Math.min(b.y1, b.y2) ||
    Math.max(b.y1, b.y2) + distance < Math.min(a.y1, a.y2)
  )
    return false;
  return (
    doCross(a, b) ||
    distanceTo(a, b.x1, b.y1) < distance ||
    distanceTo(a, b.x2, b.y2) < distance ||
    distanceTo(b, a.x1, a.y1) < distance ||
    distanceTo(b, a.x2, a.y2) < distance
  );
}

function doCross(a: Line, b: Line): boolean {
  const side = ({ x1, y1, x2, y2 }: Line, x: number, y: number) =>
    (x2 - x1) * (y - y1) - (y2 - y1) * (x - x1);
  return side(a, b.x1, b.y1) * side(a, b.x2, b.y2) < 0 && side(b, a.x1, a.y1) * side(b, a.x2, a.y2) < 0;
}

function distanceTo({ x1, y1, x2, y2 }: Line, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const square = dx * dx + dy * dy;
  const t = square === 0 ? 0 : Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / square));
  return Math.hypot(x1 + t * dx - x, y1 + t * dy - y);
}
