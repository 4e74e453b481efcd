import type { Env, NodeId, Scenario } from 'harness/author';
import { type RestrictedElection, TrustedLeader } from '../../../../paxos-common/leader-election.ts';

const TIMEOUT = 'timeout';
/** Longer than any run, in ms. */
const NEVER = 1_000_000;

/** Elections without heartbeats. A node trusts the first of its candidates that it takes for a replica. */
export class RankedLeaders {
  private readonly trusted = new Map<NodeId, { readonly leader: TrustedLeader; choose(): NodeId }>();

  constructor(private readonly candidatesOf: (id: NodeId) => readonly NodeId[]) {}

  readonly election = (env: Env): RestrictedElection => {
    let eligible = env.nodes;
    const choose = (): NodeId => this.candidatesOf(env.id).find((id) => eligible.includes(id)) ?? -1;
    const leader = new TrustedLeader(choose());
    this.trusted.set(env.id, { leader, choose });
    return {
      onStart: () => env.setTimer(TIMEOUT, NEVER),
      onMessage: () => {},
      onTimer: (name) => {
        if (name !== TIMEOUT) return;
        env.setTimer(TIMEOUT, NEVER);
        leader.change(choose());
      },
      among: (nodes) => {
        eligible = [...nodes];
        leader.change(choose());
      },
      leader: () => leader.id,
      subscribe: (observer) => leader.subscribe(observer),
    };
  };

  /** The nodes that are up and trust themselves. */
  believers(run: Scenario): readonly NodeId[] {
    return run.up.filter((id) => this.trusted.get(id)?.leader.id === id);
  }

  /** Call it when the candidates have changed. */
  update(run: Scenario): void {
    for (const [id, { leader, choose }] of this.trusted)
      if (leader.id !== choose()) run.fireTimer(id, TIMEOUT);
  }
}
