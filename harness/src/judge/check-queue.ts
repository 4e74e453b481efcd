/** After so many checks that end or block their judge process, later ones are not run. */
export const MAX_BREAKDOWNS = 4;

/**
 * The checks of a job that still have to run. Several judge processes take from it, so that all end at about the same time. Which checks
 * are not run depends only on their order in the job, not on the speed of each process.
 */
export class CheckQueue {
  readonly #order: ReadonlyMap<string, number>;
  #waiting: string[];
  /** The positions of checks that ended or blocked their process, in order. */
  readonly #breakdowns: number[] = [];

  constructor(ids: readonly string[]) {
    this.#order = new Map(ids.map((id, i) => [id, i]));
    this.#waiting = [...ids];
  }

  /** Whether any check is waiting, or any of `ids`. */
  has(ids?: readonly string[]): boolean {
    return this.#waiting.some((id) => ids?.includes(id) ?? true);
  }

  /** The first check, or the last one. With `ids`, one of these. */
  take(from: 'start' | 'end', ids?: readonly string[]): string | undefined {
    const id = this.#waiting.filter((one) => ids?.includes(one) ?? true).at(from === 'start' ? 0 : -1);
    this.#waiting = this.#waiting.filter((one) => one !== id);
    return id;
  }

  /** All of `ids` that are waiting, in order. An audit has thousands, too many to take one by one. */
  takeAll(ids: readonly string[]): string[] {
    const wanted = new Set(ids);
    const taken = this.#waiting.filter((id) => wanted.has(id));
    this.#waiting = this.#waiting.filter((id) => !wanted.has(id));
    return taken;
  }

  putBack(ids: readonly string[]): void {
    this.#waiting = this.inOrder([...ids, ...this.#waiting], (id) => id);
  }

  /** Notes that a check ended or blocked its judge process. */
  breakDown(id: string): void {
    this.#breakdowns.push(this.#position(id));
    this.#breakdowns.sort((a, b) => a - b);
    this.#waiting = this.#waiting.filter((other) => !this.isSkipped(other));
  }

  /** Whether too many checks before this one ended or blocked their process. */
  isSkipped(id: string): boolean {
    return this.#position(id) > (this.#breakdowns[MAX_BREAKDOWNS - 1] ?? Number.POSITIVE_INFINITY);
  }

  /** Sorts items by the position of their checks in the job, without those of skipped checks. */
  inOrder<T>(items: readonly T[], idOf: (item: T) => string): T[] {
    return items
      .filter((item) => !this.isSkipped(idOf(item)))
      .sort((a, b) => this.#position(idOf(a)) - this.#position(idOf(b)));
  }

  #position(id: string): number {
    return this.#order.get(id) ?? 0;
  }
}
