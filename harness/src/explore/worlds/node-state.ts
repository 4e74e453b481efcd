import { DurableStore } from '../../node/durable-store.ts';
import type { Effect } from '../../node/effect.ts';
import type { Event } from './step.ts';

export interface PendingTimer {
  readonly name: string;
  /** The delay that it was set to, in ms. */
  readonly ms: number;
}

/** The state of a node in a world. It holds no object of the submission: `HandlerRunner.rebuild` makes one from the history. */
export interface NodeState {
  /** `undefined` while the node is down. */
  readonly history: History | undefined;
  readonly store: DurableStore;
  /** In the order in which they were set. */
  readonly timers: readonly PendingTimer[];
}

/** The last event that a node got. The earlier ones, back to its start or restart, are the history of `before`. */
export interface History {
  readonly before: NodeState;
  readonly event: Event;
}

export function isUp({ history }: NodeState): boolean {
  return history !== undefined;
}

/** The state after a crash: only synced writes are left. */
export function crashed(store: DurableStore): NodeState {
  return { history: undefined, store: new DurableStore(store.durable), timers: [] };
}

export function storeAfter(store: DurableStore, effects: readonly Effect[]): DurableStore {
  if (!effects.some(({ type }) => type === 'put' || type === 'sync')) return store;
  const after = new DurableStore(store.durable, store.unsynced);
  for (const effect of effects) {
    if (effect.type === 'put') after.put(effect.key, effect.value);
    else if (effect.type === 'sync') after.sync();
  }
  return after;
}

export function timersAfter(
  pending: readonly PendingTimer[],
  effects: readonly Effect[],
): readonly PendingTimer[] {
  let timers = pending;
  for (const effect of effects) {
    if (effect.type !== 'setTimer' && effect.type !== 'cancelTimer') continue;
    timers = timers.filter(({ name }) => name !== effect.name);
    if (effect.type === 'setTimer') timers = [...timers, { name: effect.name, ms: effect.ms }];
  }
  return timers;
}

/**
 * Returns the timers that can fire next. A timer fires before those that were set after it with the same or a longer delay.
 * All other orders are possible, since a world doesn't say when a timer was set.
 */
export function nextTimers(timers: readonly PendingTimer[]): readonly PendingTimer[] {
  let shortest = Number.POSITIVE_INFINITY;
  return timers.filter(({ ms }) => {
    const canFire = ms < shortest;
    shortest = Math.min(shortest, ms);
    return canFire;
  });
}
