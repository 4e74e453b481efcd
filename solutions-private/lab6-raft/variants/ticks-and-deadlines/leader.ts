/** The state of a leader, which lasts for one term: it replicates its log and commits entries. */
import type { Env, NodeId } from 'harness/student';
import type { Log } from './log.ts';
import type { StateMachine } from './machine.ts';
import type { Command, Index, Term } from './messages.ts';
import { MAX_TIMEOUT, majority, peers, type Reply, send, TICK } from './protocol.ts';

/** Keeps messages small. */
const MAX_BATCH = 100;

type Progress = {
  readonly id: NodeId;
  nextIndex: Index;
  matchIndex: Index;
  /** After a rejection, pipelining pauses until the leader knows where the logs match. */
  probing: boolean;
  heardAt: number;
};

export class Leader {
  private readonly followers: readonly Progress[];
  private heartbeatDeadline = 0;

  constructor(
    private readonly env: Env,
    private readonly term: Term,
    private readonly ms: number,
    private readonly log: Log,
    private readonly machine: StateMachine,
  ) {
    const start = { nextIndex: log.lastIndex + 1, matchIndex: 0, probing: false, heardAt: env.now() };
    this.followers = peers(env).map((id) => ({ id, ...start }));
    this.resetHeartbeatDeadline();
  }

  /** A heartbeat also reveals lost entries: the follower lacks the one before it, and rejects. */
  tick(): void {
    if (this.env.now() < this.heartbeatDeadline) return;
    this.resetHeartbeatDeadline();
    for (const follower of this.followers) this.replicate(follower);
  }

  hearsMajority(): boolean {
    const since = this.env.now() - MAX_TIMEOUT * this.ms;
    const heard = this.followers.filter(({ heardAt }) => heardAt >= since);
    return heard.length + 1 >= majority(this.env);
  }

  propose(command: Command | null): void {
    this.log.append({ term: this.term, command });
    for (const follower of this.followers) if (!follower.probing) this.replicate(follower);
    // A single node is its own majority.
    this.advanceCommit();
  }

  onReply(from: NodeId, reply: Reply): void {
    const follower = this.followers.find(({ id }) => id === from);
    if (!follower) return;
    follower.heardAt = this.env.now();
    if (reply.success) this.onConfirmed(follower, reply.matchIndex);
    else this.onRejected(follower, reply);
  }

  private onConfirmed(follower: Progress, matchIndex: Index): void {
    follower.matchIndex = Math.max(follower.matchIndex, matchIndex);
    if (follower.matchIndex + 1 >= follower.nextIndex) {
      follower.nextIndex = follower.matchIndex + 1;
      follower.probing = false;
    }
    this.advanceCommit();
    if (!follower.probing && follower.nextIndex <= this.log.lastIndex) this.replicate(follower);
  }

  private onRejected(follower: Progress, { rejectedIndex, conflictIndex, conflictTerm }: Reply): void {
    // Without hints, it rejects a message of one of this node's earlier terms.
    if (rejectedIndex === undefined || conflictIndex === undefined) return;
    // One gap makes the follower reject the whole pipeline, and one resend is enough.
    if (rejectedIndex <= follower.matchIndex) return;
    if (follower.probing && rejectedIndex !== follower.nextIndex - 1) return;
    const shared = conflictTerm === undefined ? undefined : this.log.lastIndexOf(conflictTerm);
    const hint = shared === undefined ? conflictIndex : shared + 1;
    follower.nextIndex = Math.max(follower.matchIndex + 1, Math.min(hint, rejectedIndex));
    follower.probing = true;
    this.replicate(follower);
  }

  private replicate(follower: Progress): void {
    if (follower.nextIndex <= this.log.baseIndex) {
      this.sendSnapshot(follower);
      return;
    }
    const prevLogIndex = follower.nextIndex - 1;
    const entries = this.log.after(prevLogIndex, MAX_BATCH);
    send(this.env, follower.id, {
      type: 'append-entries',
      term: this.term,
      prevLogIndex,
      prevLogTerm: this.log.at(prevLogIndex).term,
      entries,
      leaderCommit: this.machine.commitIndex,
    });
    if (!follower.probing) follower.nextIndex += entries.length;
  }

  private sendSnapshot(follower: Progress): void {
    const { index, term, data } = this.log.snapshot;
    send(this.env, follower.id, {
      type: 'install-snapshot',
      term: this.term,
      lastIncludedIndex: index,
      lastIncludedTerm: term,
      data,
    });
    // If it gets lost, the follower rejects the next heartbeat, and gets it again.
    follower.nextIndex = index + 1;
    follower.probing = true;
  }

  private advanceCommit(): void {
    const matches = [this.log.lastIndex, ...this.followers.map(({ matchIndex }) => matchIndex)];
    const index = matches.sort((a, b) => b - a)[majority(this.env) - 1] ?? 0;
    // Figure 8: a majority alone doesn't protect an entry of an earlier term.
    if (this.log.has(index, this.term)) this.machine.commit(index);
  }

  private resetHeartbeatDeadline(): void {
    // A deadline is noticed up to a tick late.
    this.heartbeatDeadline = this.env.now() + (1 - TICK) * this.ms;
  }
}
