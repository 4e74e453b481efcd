import type { ObservedStep } from 'harness/author';

/**
 * The time that has surely passed for a node since its start, whether it sleeps, counts ticks or reads its clock. It stops while a
 * timer is overdue, so a pause doesn't count. Neither do early timers and jumps of the clock.
 */
export class OwnTime {
  now = 0;
  /** When its next timer is due. It can't count on any step before that. */
  next = 0;
  private lastTime = 0;
  private readonly timers = new Map<string, number>();

  /** Its clock counts `rate` ms in 1000 ms. */
  constructor(private readonly rate = 1000) {}

  add({ time, event, effects }: ObservedStep): void {
    this.now = Math.min(this.next, this.now + ((time - this.lastTime) * this.rate) / 1000);
    this.lastTime = time;
    if (event.type === 'timer') this.timers.delete(event.name);
    for (const effect of effects) {
      if (effect.type === 'setTimer') this.timers.set(effect.name, this.now + effect.ms);
      else if (effect.type === 'cancelTimer') this.timers.delete(effect.name);
    }
    this.next = Number.POSITIVE_INFINITY;
    for (const due of this.timers.values()) if (due < this.next) this.next = due;
  }
}
