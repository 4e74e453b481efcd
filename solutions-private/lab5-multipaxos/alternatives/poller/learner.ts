/** The learner: a value is chosen when a quorum accepted it in one round. */
import type { NodeId } from 'harness/student';
import type { Decision, LearnMessage, Slot } from './messages.ts';

type Tally = { rnd: number; voters: Set<NodeId>; decided: boolean };

export class Learner {
  private readonly quorum: number;
  private readonly tallies = new Map<Slot, Tally>();
  private forgotten: Slot = 0;

  constructor(_id: NodeId, nodeCount: number) {
    this.quorum = Math.floor(nodeCount / 2) + 1;
  }

  handleLearn(learn: LearnMessage): Decision | undefined {
    if (learn.slot <= this.forgotten) return undefined;
    let tally = this.tallies.get(learn.slot);
    if (tally?.decided) return undefined;
    if (tally === undefined || learn.rnd > tally.rnd) {
      tally = { rnd: learn.rnd, voters: new Set(), decided: false };
      this.tallies.set(learn.slot, tally);
    }
    if (learn.rnd < tally.rnd) return undefined;
    tally.voters.add(learn.from);
    if (tally.voters.size < this.quorum) return undefined;
    tally.decided = true;
    return { slot: learn.slot, val: learn.val };
  }

  forget(slot: Slot): void {
    this.forgotten = Math.max(this.forgotten, slot);
    for (const known of this.tallies.keys()) {
      if (known <= slot) this.tallies.delete(known);
    }
  }
}
