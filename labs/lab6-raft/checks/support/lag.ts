/** A reign in which followers fall behind, and catch up under faults. Whether they need entries or a snapshot is up to the replicas. */
import { type Dice, diceOf, formatNodes, type NodeId, type SentMessage } from 'harness/author';
import type { Workload, WorkloadFields } from '../../../bank-common/workload.ts';
import type { Raft } from '../runs.ts';
import { drain, redeliverRequests } from './campaigns.ts';

export interface LagFields {
  /** Followers fall behind in the first turn, and get chances to catch up in the others. Absent in other reigns. */
  readonly lagTurns?: number | undefined;
  /** The follower that catches up may crash in each turn. */
  readonly lagCrashes?: true | undefined;
}

const ALL = Number.POSITIVE_INFINITY;
const MAX_ANSWERS = 5;

export class Lag {
  /** The follower that catches up. */
  readonly slow: NodeId;
  /** These stay behind for the whole reign, so the leader has a bare majority without `slow`. */
  private readonly absent: readonly NodeId[];
  private readonly dice: Dice;
  /** How many messages had been sent when the follower last fell behind. */
  private since = 0;

  /** `others` has at least two nodes. The last ones fall behind. */
  constructor(
    private readonly raft: Raft,
    private readonly workload: Workload,
    private readonly leader: NodeId,
    others: readonly NodeId[],
    private readonly reign: WorkloadFields & LagFields & { readonly seed: number },
  ) {
    this.dice = diceOf(reign.seed, 'lag');
    this.slow = others.at(-1) ?? leader;
    this.absent = others.slice(raft.history.majority - 1, -1);
  }

  /** The reign ends after its turns, however far the follower has got. */
  play(): void {
    const { dice, raft, leader, slow, reign } = this;
    const { run } = raft;
    if (dice.chance(0.6)) {
      run.dropNothing();
      this.repair();
    }
    this.fallBehind();
    for (let turn = 1; turn < (reign.lagTurns ?? 0) && raft.leaders.includes(leader); turn++) {
      // Without the other followers, the leader needs what this one confirms.
      this.connect(dice.pick(ALL, ALL, 0, 1, 2), dice.pick(ALL, ALL, 0, 1), dice.pick(0, 0, 0, ALL));
      const crashes = reign.lagCrashes && dice.chance(0.5);
      if (crashes && dice.chance(0.6)) run.crash(slow, { atWrite: 1, afterEffects: 1 + dice.below(6) });
      if (dice.chance(0.2)) this.repeatAnswers();
      const later = turn > 1 ? [this.serve, this.fallBehind] : [];
      dice.pick(this.repair, this.deliverLate, ...later).call(this);
      if (crashes) run.crash(slow);
      run.restart(slow);
    }
    if (dice.chance(0.3)) this.repeatAnswers();
    this.wait();
    this.workload.probe(reign, raft.leaders, dice, () => this.wait());
    if (!dice.chance(0.3)) return;
    // The next leader has to replace these entries.
    this.connect(dice.pick(0, 0, ALL), 0, 0);
    this.workload.serve({ ...reign, requests: 4 }, leader, dice, () => this.wait());
  }

  private fallBehind(): void {
    const { dice, reign } = this;
    const toCount = dice.pick(0, 0, 0, ALL);
    this.connect(toCount, 0, reign.burst > 0 ? ALL : dice.pick(ALL, ALL, 1, 1));
    this.workload.serve({ ...reign, requests: 0 }, this.leader, dice, () => this.wait());
    this.since = this.raft.sent.length;
    this.serve();
    for (let count = dice.pick(0, 0, 0, 1, 4); count > 0; count--) this.repair();
  }

  /** Heartbeats go out while requests are half done, so they carry different ends of the log, and different snapshots. */
  private serve(): void {
    const { dice } = this;
    const isAtOnce = dice.chance(0.5);
    this.workload.serve({ ...this.reign, requests: dice.pick(2, 3, 4) }, this.leader, dice, () => {
      if (!isAtOnce) this.repair();
    });
    if (isAtOnce) {
      this.beat();
      this.raft.run.runFor(2);
    }
    this.repair();
  }

  /** The first messages that the follower has missed, or its last ones, arrive late or again. */
  private deliverLate(): void {
    const { dice, raft, slow } = this;
    if (dice.chance(0.5)) redeliverRequests(raft, this.leader, [slow]);
    const isChosen = ({ to }: SentMessage): boolean => to === slow && dice.chance(0.8);
    const count = dice.pick(3, 5, 8);
    const some = dice.chance(0.6)
      ? raft.sent.slice(this.since).filter(isChosen).slice(0, count)
      : raft.sent.filter(isChosen).slice(-count);
    for (const { from, message } of dice.pick(some, some.toReversed(), dice.shuffle(some)))
      raft.run.redeliver(from, slow, message);
    this.wait();
  }

  private repeatAnswers(): void {
    const answers = this.raft.sent.filter(({ from, to }) => from === this.slow && to === this.leader);
    for (const { from, to, message } of this.dice.shuffle(answers.slice(-MAX_ANSWERS)))
      this.raft.run.redeliver(from, to, message);
  }

  /** This many further messages pass from the leader to the slow follower, back from it, and to each other follower. */
  private connect(toCount: number, fromCount: number, otherCount: number): void {
    const { raft, leader, slow, absent } = this;
    const others = raft.others(leader, slow, ...absent);
    const limit = (count: number, link: string): string[] =>
      count === 0 ? [] : [`${count === ALL ? 'those' : `the first ${count}`} ${link}`];
    const links = [
      ...limit(toCount, `to node ${slow}`),
      ...limit(fromCount, `from node ${slow}`),
      ...limit(otherCount, `to and from ${formatNodes(others)}`),
    ];
    const counts = new Map<string, number>();
    const exception =
      links.length === 0 ? '' : `, except these to or from node ${leader}: ${links.join(', ')}`;
    raft.run.drop(`all messages${exception}`, (from, to) => {
      if (from === to) return false;
      if ((from !== leader && to !== leader) || absent.includes(from) || absent.includes(to)) return true;
      const count = (counts.get(`${from} ${to}`) ?? 0) + 1;
      counts.set(`${from} ${to}`, count);
      return count > (to === slow ? toCount : from === slow ? fromCount : otherCount);
    });
  }

  private repair(): void {
    this.beat();
    this.wait();
  }

  private beat(): void {
    if (this.raft.leaders.includes(this.leader)) this.raft.hurry(this.leader);
  }

  private wait(): void {
    drain(this.raft, this.raft.run.ids);
  }
}
