import type { Message } from '../../node/node.ts';
import { fromJson } from '../../sim/traces/trace.ts';
import type { MessageCount } from '../definition.ts';
import type { NodeStep } from '../records.ts';

/** Counts the syncs and messages in the steps of all nodes, and what the lab counts in those messages. */
export class Tally {
  syncCount = 0;
  messageCount = 0;
  readonly #keysByCount: ReadonlyMap<MessageCount, Set<string>>;

  constructor(counts: readonly MessageCount[]) {
    this.#keysByCount = new Map(counts.map((count) => [count, new Set()]));
  }

  add({ effects }: NodeStep): void {
    for (const effect of effects) {
      if (effect.type === 'sync') this.syncCount++;
      if (effect.type === 'send') this.#addMessage(fromJson(effect.message) as Message);
    }
  }

  /** The lab's counts, by name. */
  get labCounts(): Record<string, number> {
    return Object.fromEntries([...this.#keysByCount].map(([{ name }, keys]) => [name, keys.size]));
  }

  #addMessage(message: Message): void {
    this.messageCount++;
    for (const [{ keyOf }, keys] of this.#keysByCount) {
      const key = keyOf(message);
      if (key !== undefined) keys.add(key);
    }
  }
}
