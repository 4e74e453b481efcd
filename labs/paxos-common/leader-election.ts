import { hardenClass, type Message, type NodeId } from 'harness/author';

export interface LeaderObserver {
  onTrust(leader: NodeId): void;
}

/** A leader election as part of a node. The starter code describes it in `messages.ts`. */
export interface LeaderElection {
  onStart(): void;
  onMessage(from: NodeId, message: Message): void;
  onTimer(name: string): void;
  /** The trusted node, or -1. */
  leader(): NodeId;
  subscribe(observer: LeaderObserver): void;
}

/** The election of Lab 5, which can be restricted to some nodes. */
export interface RestrictedElection extends LeaderElection {
  among(nodes: readonly NodeId[]): void;
}

/** The trusted leader of one node. It notifies its observers of changes. */
export class TrustedLeader {
  private current: NodeId;
  private readonly observers: LeaderObserver[] = [];

  constructor(first: NodeId) {
    this.current = first;
  }

  get id(): NodeId {
    return this.current;
  }

  subscribe(observer: LeaderObserver): void {
    this.observers.push(observer);
  }

  change(leader: NodeId): void {
    if (leader === this.current) return;
    this.current = leader;
    for (const observer of this.observers) observer.onTrust(leader);
  }
}
// Explored nodes contain one.
hardenClass(TrustedLeader);

/** What a node is, by the leader that it trusts. */
export function formatRole(id: NodeId, leader: NodeId = -1): string {
  if (leader === id) return 'leader';
  return leader < 0 ? 'trusts no node' : `trusts ${leader}`;
}
