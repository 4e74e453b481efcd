import type { Monitor, NodeId, ObservedStep } from 'harness/author';
import { MS } from '../../../bank-common/clients.ts';

/** The longest that a replica may put off a step. */
export const MAX_DELAY = MS / 4;

/** Knows the pending timers, so that checks can fire them early, whatever their names are. */
export class Timers implements Monitor {
  /** The last step did nothing but set its timer again. */
  wasIdle = false;
  private readonly pending = new Map<NodeId, Map<string, number>>();

  step({ node, event, effects, done }: ObservedStep): undefined {
    const timers = (event.type !== 'crash' && this.pending.get(node)) || new Map<string, number>();
    this.pending.set(node, timers);
    if (event.type === 'timer') timers.delete(event.name);
    this.wasIdle =
      event.type === 'timer' &&
      effects.length > 0 &&
      effects.every((one) => one.type === 'setTimer' && one.name === event.name);
    for (const effect of effects.slice(0, done)) {
      if (effect.type === 'setTimer') timers.set(effect.name, effect.ms);
      if (effect.type === 'cancelTimer') timers.delete(effect.name);
    }
    return undefined;
  }

  /** The timer that is nearest to this length. */
  nearest(node: NodeId, ms: number): readonly [name: string, length: number] | undefined {
    const distance = ([, length]: readonly [string, number]): number => Math.abs(length - ms);
    return [...(this.pending.get(node) ?? [])].sort((a, b) => distance(a) - distance(b))[0];
  }

  /** Whether one of these nodes may have put off a step. */
  hasShortTimer(nodes: readonly NodeId[]): boolean {
    return nodes.some((node) => [...(this.pending.get(node)?.values() ?? [])].some((ms) => ms <= MAX_DELAY));
  }
}
