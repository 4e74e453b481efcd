import type { Message, Monitor, NodeId, ObservedStep } from 'harness/author';

/** What a node did since it started. */
interface NodeOutputs {
  /** Its changes of the leader. Only the last announcement of a step counts, and none that repeats the one before. */
  readonly trusts: { readonly leader: unknown; readonly time: number }[];
  readonly suspected: Set<unknown>;
  /** When the timer that it set last expires, unless its clock drifts. */
  timerAt?: number;
}

/** What the nodes of a run show to the outside. Guarantees are judged by this alone, so they fit any design. */
export class Outputs implements Monitor {
  stepCount = 0;
  /** The longest timer that a node set so far, in ms. */
  maxTimer = 0;
  readonly #nodes = new Map<NodeId, NodeOutputs>();

  of(id: NodeId): NodeOutputs {
    let outputs = this.#nodes.get(id);
    if (outputs === undefined) {
      outputs = { trusts: [], suspected: new Set() };
      this.#nodes.set(id, outputs);
    }
    return outputs;
  }

  step({ node, time, event, effects }: ObservedStep): undefined {
    this.stepCount++;
    if (event.type === 'start') this.#nodes.delete(node);
    let trust: Message | undefined;
    for (const effect of effects) {
      if (effect.type === 'setTimer') {
        this.maxTimer = Math.max(this.maxTimer, effect.ms);
        this.of(node).timerAt = time + effect.ms;
      } else if (effect.type === 'emit') {
        const { indication } = effect;
        if (indication.type === 'trust') trust = indication;
        if (indication.type === 'suspect') this.of(node).suspected.add(indication.id);
        if (indication.type === 'restore') this.of(node).suspected.delete(indication.id);
      }
    }
    if (trust === undefined) return;
    const { trusts } = this.of(node);
    if (trusts.length === 0 || trusts.at(-1)?.leader !== trust.leader)
      trusts.push({ leader: trust.leader, time });
  }
}
