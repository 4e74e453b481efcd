import type { Env, NodeId, Scenario } from 'harness/author';
import type { RestrictedElection } from './leader-election.ts';
import { ScriptedElection } from './scripted-elections.ts';

/** Longer than any run, in ms. */
const NEVER = 1_000_000;

/** Elections that change only when the check says so. At first, no node trusts any. */
export class ManualLeaders {
  private readonly trusted = new Map<NodeId, NodeId>();

  readonly election = (env: Env): RestrictedElection =>
    new ScriptedElection(env, () => this.trusted.get(env.id) ?? -1, NEVER);

  trustsItself(id: NodeId): boolean {
    return this.trusted.get(id) === id;
  }

  /** These nodes, or all, trust `leader` from now on, or none if it is -1. */
  trust(run: Scenario, leader: NodeId, ids: readonly NodeId[] = run.ids): void {
    for (const id of ids) {
      if ((this.trusted.get(id) ?? -1) === leader) continue;
      this.trusted.set(id, leader);
      run.fireTimer(id, 'timeout');
    }
  }

  /** A node crashes, and restarts without a leader. */
  restart(run: Scenario, id: NodeId): void {
    run.crash(id);
    this.trusted.delete(id);
    run.restart(id);
  }
}
