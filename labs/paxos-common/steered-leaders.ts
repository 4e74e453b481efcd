import type { Env, NodeId, Scenario } from 'harness/author';
import type { RestrictedElection } from './leader-election.ts';
import { ScriptedElection } from './scripted-elections.ts';

/** Elections whose leaders the adversary changes, at the steps that it chooses. Safety must not depend on the election. */
export class SteeredLeaders {
  private common: NodeId;
  /** Nodes that trust another node than `common`. */
  private readonly dissenters = new Map<NodeId, NodeId>();
  private readonly ms: number;

  /** `ms` is the unit of the nodes' timers. */
  constructor(first: NodeId, ms: number) {
    this.common = first;
    this.ms = ms;
  }

  election(env: Env): RestrictedElection {
    return new ScriptedElection(env, () => this.leaderOf(env.id), 4 * this.ms);
  }

  /** A node starts to trust itself. In half of the cases the others don't notice, so several nodes lead. */
  change(run: Scenario, node: NodeId, choice: number): void {
    const followers = run.up.filter((id) => this.leaderOf(id) !== id);
    const leader = followers[(choice >>> 1) % followers.length];
    if (leader === undefined || choice % 2 === 0) {
      this.settle(run, leader ?? node);
      return;
    }
    this.dissenters.set(leader, leader);
    run.fireTimer(leader, 'timeout');
  }

  /** The dissenters give in. The others keep their leader, unless it is down. Returns the leader. */
  stabilize(run: Scenario): NodeId {
    this.settle(run, run.up.includes(this.common) ? this.common : Math.max(...run.up));
    return this.common;
  }

  /** All nodes trust `leader` from now on. */
  settle(run: Scenario, leader: NodeId): void {
    const changed = run.ids.filter((id) => this.leaderOf(id) !== leader);
    this.common = leader;
    this.dissenters.clear();
    for (const id of changed) run.fireTimer(id, 'timeout');
  }

  private leaderOf(id: NodeId): NodeId {
    return this.dissenters.get(id) ?? this.common;
  }
}
