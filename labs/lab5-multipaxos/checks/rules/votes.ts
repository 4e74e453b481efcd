import type { Message, NodeId } from 'harness/author';
import { isSameValue, isValue } from '../../../bank-common/values.ts';
import { quorumOf, type Value } from '../interface.ts';
import type { DecidedLog } from '../support/decided-log.ts';

interface SlotVotes {
  readonly rnd: number;
  readonly val: Value;
  readonly acceptors: Set<NodeId>;
}

/** The votes that the rules know of. They extend the decided log. */
export class Votes {
  private readonly log: DecidedLog;
  private readonly hiddenVoterOf: (rnd: number) => NodeId | undefined;
  private readonly bySlot = new Map<number, SlotVotes[]>();

  /** `hiddenVoterOf` returns the leader of a round, if it may have voted without a message to itself. */
  constructor(log: DecidedLog, hiddenVoterOf: (rnd: number) => NodeId | undefined) {
    this.log = log;
    this.hiddenVoterOf = hiddenVoterOf;
  }

  add(acceptor: NodeId, learn: Message): void {
    const { val } = learn;
    const slot = Number(learn.slot);
    const rnd = Number(learn.rnd);
    if (!isValue(val)) return;
    const votes = this.bySlot.get(slot) ?? [];
    this.bySlot.set(slot, votes);
    const same = votes.find((one) => one.rnd === rnd && isSameValue(one.val, val));
    if (same === undefined) votes.push({ rnd, val, acceptors: new Set([acceptor]) });
    else same.acceptors.add(acceptor);
    this.extendLog(0);
  }

  /** The value of the highest round in which a quorum of the slot's replicas has voted. */
  chosenIn(slot: number, countsHidden: boolean): Value | undefined {
    const votes = this.bySlot.get(slot);
    if (votes === undefined) return undefined;
    const replicas = this.log.replicasOf(slot);
    let best: SlotVotes | undefined;
    for (const one of votes) {
      const hidden = countsHidden ? this.hiddenVoterOf(one.rnd) : undefined;
      const count = replicas.filter((id) => id === hidden || one.acceptors.has(id)).length;
      if (count >= quorumOf(replicas.length) && (best === undefined || one.rnd > best.rnd)) best = one;
    }
    return best?.val;
  }

  /** Appends the chosen values. Hidden votes count up to `executed`, a slot that a node takes for decided. */
  extendLog(executed: number): void {
    for (;;) {
      const slot = this.log.last + 1;
      const chosen = this.chosenIn(slot, slot <= executed);
      if (chosen === undefined) return;
      this.log.append(chosen);
    }
  }
}
