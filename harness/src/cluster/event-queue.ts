import type { NodeStep } from './records.ts';

type Event = NodeStep['event'];

/** So many events wait for a paused node. Further messages and requests are lost. */
const MAX_WAITING = 1000;

/** Passes a node its messages, requests and timers. While it is paused, they wait in order, and its clock keeps running. */
export class EventQueue {
  readonly #handle: (event: Event) => void;
  readonly #timers = new Map<string, NodeJS.Timeout>();
  #waiting: Event[] = [];
  #isPaused = false;

  constructor(handle: (event: Event) => void) {
    this.#handle = handle;
  }

  add(event: Event): void {
    if (!this.#isPaused) this.#handle(event);
    else if (event.type === 'timer' || this.#waiting.length < MAX_WAITING) this.#waiting.push(event);
  }

  setTimer(name: string, ms: number): void {
    this.cancelTimer(name);
    const timer = setTimeout(() => {
      this.#timers.delete(name);
      this.add({ type: 'timer', name });
    }, ms);
    this.#timers.set(name, timer);
  }

  /** Also if it has expired during a pause: the node must not get a timer that it has canceled. */
  cancelTimer(name: string): void {
    clearTimeout(this.#timers.get(name));
    this.#timers.delete(name);
    this.#waiting = this.#waiting.filter((event) => event.type !== 'timer' || event.name !== name);
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift())
      this.#handle(next);
  }
}
