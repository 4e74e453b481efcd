/** The proposer: phase 1 once for all slots, then phase 2 for each value. */
import type { NodeId } from 'harness/student';
import {
  type AcceptMessage,
  ALPHA,
  noOp,
  type PromiseMessage,
  type PromiseSlot,
  type Round,
  type Slot,
  type Value,
} from './messages.ts';

export class Proposer {
  /** The current round. */
  crnd: Round;
  /** "All decided up to": the replica increases it. */
  adu: Slot;

  private readonly id: NodeId;
  private readonly quorum: number;
  private readonly step: number;
  private readonly promises = new Map<NodeId, PromiseMessage>();
  private prepared = false;
  private lastSlot: Slot = 0;

  /** `step` is the distance between two rounds of this node. */
  constructor(id: NodeId, nodeCount: number, adu: Slot, step: number = nodeCount) {
    this.id = id;
    this.quorum = Math.floor(nodeCount / 2) + 1;
    this.step = step;
    this.crnd = id;
    this.adu = adu;
  }

  increaseCrnd(): void {
    this.crnd += this.step;
    this.promises.clear();
    this.prepared = false;
  }

  handlePromise(promise: PromiseMessage): AcceptMessage[] | undefined {
    if (promise.rnd !== this.crnd || this.prepared) return undefined;
    this.promises.set(promise.from, promise);
    if (this.promises.size < this.quorum) return undefined;
    this.prepared = true;

    const best = new Map<Slot, PromiseSlot>();
    for (const { slots } of this.promises.values()) {
      for (const vote of slots) {
        const other = best.get(vote.slot);
        if (other === undefined || vote.vrnd > other.vrnd) best.set(vote.slot, vote);
      }
    }
    this.promises.clear();
    this.lastSlot = Math.max(this.adu, ...best.keys());
    const accepts: AcceptMessage[] = [];
    for (let slot = this.adu + 1; slot <= this.lastSlot; slot++) {
      accepts.push({ from: this.id, slot, rnd: this.crnd, val: best.get(slot)?.vval ?? noOp() });
    }
    return accepts;
  }

  propose(val: Value): AcceptMessage | undefined {
    if (!this.prepared) return undefined;
    const slot = Math.max(this.lastSlot, this.adu) + 1;
    if (slot > this.adu + ALPHA) return undefined;
    this.lastSlot = slot;
    return { from: this.id, slot, rnd: this.crnd, val };
  }
}
