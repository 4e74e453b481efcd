/**
 * A breakpoint stops one process of a check, and the timers of all others would run out. So under a debugger, the judge keeps pinging the
 * processes, and begins a round only when all have answered the last one. A process that misses the rounds holds its timers.
 */
import { createHook } from 'node:async_hooks';

/** Tells a student's process that it is pinged. */
export const DEBUGGED_FLAG = '--debugged';

const TICK_MS = 10;
/** Shorter than each timeout that a check gives to the student's code. */
const MIN_PAUSE_MS = 100;

/** Returns a function to call in each round. While the calls stay away, all timers that are set from now on keep starting over. */
export function holdTimersDuringPauses(): () => void {
  const timers = new Map<number, NodeJS.Timeout>();
  let roundAt = performance.now();
  const holdIfPaused = (): void => {
    if (performance.now() - roundAt < MIN_PAUSE_MS) return;
    // The hook reports the end of a timer late, and `refresh` would revive it.
    for (const timer of timers.values()) if (!Reflect.get(timer, '_destroyed')) timer.refresh();
  };
  // After a pause of this process itself, Node runs the most overdue timer first, which is this one.
  setInterval(holdIfPaused, TICK_MS).unref();
  createHook({
    init: (id, type, _trigger, resource) => {
      if (type === 'Timeout') timers.set(id, resource as NodeJS.Timeout);
    },
    destroy: (id) => timers.delete(id),
  }).enable();
  return () => {
    holdIfPaused();
    roundAt = performance.now();
  };
}

interface Pinged {
  /** Resolves when the process has answered or ended. */
  ping(): Promise<void>;
}

/** The judge's side, which runs until it exits. */
export class PingRounds {
  readonly processes = new Set<Pinged>();
  #isWaiting = false;
  readonly #onRound: () => void;

  constructor() {
    // Before the next line, so that it is never held.
    setInterval(() => void this.#pingAll(), TICK_MS).unref();
    this.#onRound = holdTimersDuringPauses();
  }

  async #pingAll(): Promise<void> {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    await Promise.all([...this.processes].map((one) => one.ping()));
    this.#isWaiting = false;
    this.#onRound();
  }
}
