import { type Env, hideClass, type NodeId } from 'harness/author';
import { type LeaderObserver, type RestrictedElection, TrustedLeader } from './leader-election.ts';

// These elections send no heartbeats, which would make traces longer.

const TIMEOUT = 'timeout';

/** Always trusts the same node, and sets no timer. If that node can't be elected, it trusts the highest one that can. */
export class FixedElection implements RestrictedElection {
  private chosen: NodeId;
  private eligible: readonly NodeId[] | undefined;
  private readonly trusted: TrustedLeader;

  constructor(chosen: NodeId) {
    this.chosen = chosen;
    this.trusted = new TrustedLeader(chosen);
  }

  onStart(): void {}
  onMessage(): void {}
  onTimer(_name: string): void {}

  among(nodes: readonly NodeId[]): void {
    this.eligible = [...nodes];
    this.choose(this.chosen);
  }

  leader(): NodeId {
    return this.trusted.id;
  }

  subscribe(observer: LeaderObserver): void {
    this.trusted.subscribe(observer);
  }

  /** `leader` is -1 if the node trusts none. */
  protected choose(leader: NodeId): void {
    this.chosen = leader;
    const isEligible = leader === -1 || this.eligible === undefined || this.eligible.includes(leader);
    this.trusted.change(isEligible ? leader : Math.max(-1, ...(this.eligible ?? [])));
  }
}
hideClass(FixedElection);

/** Trusts the node that `next` returns. It calls `next` every `interval` ms. */
export class ScriptedElection extends FixedElection {
  protected readonly env: Env;
  protected readonly interval: number;
  private readonly next: () => NodeId;

  constructor(env: Env, next: () => NodeId, interval: number, first = next()) {
    super(first);
    this.env = env;
    this.next = next;
    this.interval = interval;
  }

  override onStart(): void {
    this.env.setTimer(TIMEOUT, this.interval);
  }

  override onTimer(name: string): void {
    if (name !== TIMEOUT) return;
    this.env.setTimer(TIMEOUT, this.nextInterval());
    this.choose(this.next());
  }

  protected nextInterval(): number {
    return this.interval;
  }
}

/** Trusts its own node half of the time, so that several nodes lead at once. Safety must not depend on the election. */
export class RestlessElection extends ScriptedElection {
  /** The leader changes after `interval` ms, or up to three times that. */
  constructor(env: Env, interval: number) {
    super(env, () => (env.random() < 0.5 ? env.id : -1), interval, env.id);
  }

  protected override nextInterval(): number {
    return this.interval * (1 + 2 * this.env.random());
  }
}
