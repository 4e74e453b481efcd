/**
 * Runs a limited number of tasks in parallel. A part of a task can run alone: it waits until all other tasks
 * have ended or are waiting too, because a busy machine must not affect a verdict. Parts that hardly use the
 * processor can run alone together.
 */
export class Slots {
  readonly #most: number;
  readonly #waiting: (() => void)[] = [];
  readonly #lonely: { readonly start: () => void; readonly isIdle: boolean }[] = [];
  #active = 0;
  /** The parts that run alone now. */
  #aloneCount = 0;
  #areIdle = false;

  constructor(most: number) {
    this.#most = Math.max(1, most);
  }

  /** Runs `task` as soon as a slot is free. */
  async run<T>(task: () => Promise<T>): Promise<T> {
    await this.#enter();
    try {
      return await task();
    } finally {
      this.#active--;
      this.#next();
    }
  }

  /** Called by a running task: releases its slot, and runs `part` when nothing else is running. `isIdle`: it mostly waits. */
  async alone<T>(part: () => Promise<T>, isIdle = false): Promise<T> {
    this.#active--;
    await new Promise<void>((start) => {
      this.#lonely.push({ start, isIdle });
      this.#next();
    });
    try {
      return await part();
    } finally {
      this.#aloneCount--;
      this.#next();
    }
  }

  /** Called by a running task: releases its slot until `other` has settled. */
  async aside(other: Promise<unknown>): Promise<void> {
    this.#active--;
    this.#next();
    await other.catch(() => {});
    await this.#enter();
  }

  #enter(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#next();
    });
  }

  #next(): void {
    while (this.#aloneCount === 0 && this.#active < this.#most) {
      const start = this.#waiting.shift();
      if (start === undefined) break;
      this.#active++;
      start();
    }
    for (let next = this.#lonely[0]; next !== undefined; next = this.#lonely[0]) {
      const canJoin = this.#aloneCount > 0 && this.#areIdle && next.isIdle && this.#active < this.#most;
      if (this.#active > 0 && !canJoin) return;
      this.#lonely.shift();
      this.#active++;
      this.#aloneCount++;
      this.#areIdle = next.isIdle;
      next.start();
    }
  }
}
