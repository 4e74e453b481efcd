import { type Env, hardenClass, hideClass, type Message, type NodeId } from 'harness/author';
import {
  type LeaderElection,
  type LeaderObserver,
  TrustedLeader,
} from '../../../paxos-common/leader-election.ts';
import type { Lab4 } from '../interface.ts';

/** An election whose leader is set by an event of the exploration. */
class ManualElection implements LeaderElection {
  private readonly trusted = new TrustedLeader(-1);

  onStart(): void {}
  onMessage(): void {}
  onTimer(): void {}

  leader(): NodeId {
    return this.trusted.id;
  }

  subscribe(observer: LeaderObserver): void {
    this.trusted.subscribe(observer);
  }

  trust(leader: NodeId): void {
    this.trusted.change(leader);
  }
}
hardenClass(ManualElection);
hideClass(ManualElection);

interface Handlers {
  onStart?(): void;
  onMessage?(from: NodeId, message: Message): void;
  onTimer?(name: string): void;
  onRequest?(client: NodeId, request: Message): void;
}

/** A `PaxosNode`, and the event `trust`. */
export class SteeredNode {
  private readonly election = new ManualElection();
  private readonly node: Handlers;

  constructor(student: Lab4, env: Env, ms: number) {
    this.node = new student.PaxosNode(env, this.election, ms) as Handlers;
  }

  trust(leader: NodeId): void {
    this.election.trust(leader);
  }

  onStart(): void {
    this.node.onStart?.();
  }

  onMessage(from: NodeId, message: Message): void {
    this.node.onMessage?.(from, message);
  }

  onTimer(name: string): void {
    this.node.onTimer?.(name);
  }

  onRequest(client: NodeId, request: Message): void {
    this.node.onRequest?.(client, request);
  }
}
