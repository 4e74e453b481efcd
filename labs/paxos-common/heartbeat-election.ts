import { type Env, hideClass, type Message, type NodeId } from 'harness/author';
import { type LeaderObserver, type RestrictedElection, TrustedLeader } from './leader-election.ts';

const REQUEST = 'heartbeat-request';
const REPLY = 'heartbeat-reply';
const TIMEOUT = 'timeout';
/** The messages and the timer of all elections. */
export const ELECTION_EVENTS: readonly string[] = [REQUEST, REPLY, TIMEOUT];
const NO_LEADER = -1;

interface Peer {
  readonly id: NodeId;
  /** Since the last timeout. */
  hasReplied: boolean;
  isSuspected: boolean;
}

/**
 * Trusts the highest node that is not suspected. It behaves like a solution of Lab 3, but is not one: detector and election are
 * one class.
 */
export class HeartbeatElection implements RestrictedElection {
  private readonly env: Env;
  private readonly delta: number;
  private readonly peers: readonly Peer[];
  private readonly trusted: TrustedLeader;
  private eligible: readonly NodeId[];
  private delay: number;

  /** `delta`, in ms, is the first delay and its increment. */
  constructor(env: Env, delta: number) {
    this.env = env;
    this.delta = delta;
    this.delay = delta;
    this.peers = env.nodes.map((id) => ({ id, hasReplied: true, isSuspected: false }));
    this.eligible = env.nodes;
    this.trusted = new TrustedLeader(Math.max(NO_LEADER, ...env.nodes));
  }

  onStart(): void {
    this.env.setTimer(TIMEOUT, this.delay);
  }

  onMessage(from: NodeId, { type }: Message): void {
    if (type === REQUEST) this.env.send(from, { type: REPLY });
    const peer = this.peers.find(({ id }) => id === from);
    if (type === REPLY && peer !== undefined) peer.hasReplied = true;
  }

  onTimer(name: string): void {
    if (name !== TIMEOUT) return;
    if (this.peers.some(({ hasReplied, isSuspected }) => hasReplied && isSuspected)) this.delay += this.delta;
    for (const peer of this.peers) {
      peer.isSuspected = !peer.hasReplied;
      peer.hasReplied = false;
    }
    this.env.broadcast({ type: REQUEST });
    this.env.setTimer(TIMEOUT, this.delay);
    this.elect();
  }

  among(nodes: readonly NodeId[]): void {
    this.eligible = [...nodes];
    this.elect();
  }

  leader(): NodeId {
    return this.trusted.id;
  }

  subscribe(observer: LeaderObserver): void {
    this.trusted.subscribe(observer);
  }

  private elect(): void {
    const isSuspected = new Set(this.peers.flatMap((peer) => (peer.isSuspected ? [peer.id] : [])));
    this.trusted.change(Math.max(NO_LEADER, ...this.eligible.filter((id) => !isSuspected.has(id))));
  }
}
hideClass(HeartbeatElection);
