import type { NodeId } from 'harness/author';
import type { LeaderElection, LeaderObserver } from '../interface.ts';

/** The leaders that an election trusts. It may change them several times within one handler of a node. */
export class Leaders implements LeaderObserver {
  /** The last slot with a request that any node had executed at the last change. */
  sinceSlot: number;
  private readonly election: LeaderElection;
  private recent: ReadonlySet<NodeId>;
  private hasChanged = false;

  constructor(
    election: LeaderElection,
    private readonly outcomes: { readonly lastRequested: number },
  ) {
    this.sinceSlot = outcomes.lastRequested;
    this.election = election;
    this.recent = new Set([election.leader()]);
    election.subscribe(this);
  }

  onTrust(leader: NodeId): void {
    this.recent = new Set([...this.recent, leader]);
    this.hasChanged = true;
    this.sinceSlot = this.outcomes.lastRequested;
  }

  get now(): NodeId {
    return this.election.leader();
  }

  /** All leaders since the last call, including the one at that time. */
  takeRecent(): ReadonlySet<NodeId> {
    const { recent } = this;
    if (this.hasChanged) this.recent = new Set([this.now]);
    this.hasChanged = false;
    return recent;
  }
}
