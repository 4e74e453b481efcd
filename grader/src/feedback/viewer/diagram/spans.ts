const BUCKET = 400;

/** Finds the spans in a range of a long diagram without scanning all of them. */
export class Spans {
  readonly #buckets = new Map<number, number[]>();

  /** `spans` are pairs of [from, to] in px. `between` returns their indices. */
  constructor(spans: readonly (readonly [number, number])[]) {
    for (const [i, [from, to]] of spans.entries()) {
      for (let at = Math.floor(from / BUCKET); at <= Math.floor(to / BUCKET); at++) {
        const bucket = this.#buckets.get(at);
        if (bucket === undefined) this.#buckets.set(at, [i]);
        else bucket.push(i);
      }
    }
  }

  /** The sorted indices of all spans that may overlap the range. */
  between(from: number, to: number): number[] {
    const found = new Set<number>();
    for (let at = Math.floor(from / BUCKET); at <= Math.floor(to / BUCKET); at++) {
      for (const i of this.#buckets.get(at) ?? []) found.add(i);
    }
    return [...found].sort((a, b) => a - b);
  }
}
