import type { NodeId } from 'harness/author';
import { ALPHA, quorumOf, type Value } from '../../interface.ts';
import { type Bank, MS } from '../../runs.ts';

/** The sets of replicas that must keep a majority, or no progress is due. */
export class NeededReplicas {
  /** All requests to reconfigure. One without an answer may still be executed. */
  readonly changes: Value[] = [];
  /** The replicas of the slots up to this one have handed over. */
  private stored = 0;

  constructor(private readonly bank: Bank) {}

  /** Gives the replicas twice the time that the handout allows them to store what they have executed. */
  waitForDisks(): void {
    this.noteStored();
    this.bank.run.runFor(2 * MS);
  }

  /** Call it when all nodes have just restarted, and so show what is on their disks. */
  readDisks(): void {
    this.stored = 0;
    this.noteStored();
  }

  private noteStored(): void {
    const { facts, outcomes } = this.bank;
    const replicas = facts.replicasOf(outcomes.last + 1);
    const informed = replicas.filter((id) => facts.replicasOf(facts.executed(id) + 1) === replicas);
    if (informed.length >= quorumOf(replicas.length)) this.stored = outcomes.last;
  }

  canSpare(id: NodeId): boolean {
    const { run, facts, outcomes } = this.bank;
    const sets = new Set<readonly NodeId[]>();
    for (let slot = this.stored + 1; slot <= outcomes.last + ALPHA; slot++) sets.add(facts.replicasOf(slot));
    for (const val of this.changes)
      if (val.transaction.type === 'reconfigure' && !outcomes.answerTo(val))
        sets.add(val.transaction.replicas);
    const left = run.up.filter((other) => other !== id);
    return [...sets].every(
      (set) => left.filter((one) => set.includes(one)).length >= quorumOf(new Set(set).size),
    );
  }
}
