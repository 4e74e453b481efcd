import {
  type Env,
  hardenClass,
  type Message,
  type NodeHandlers,
  type NodeId,
  type Storage,
} from 'harness/author';
import { MS } from '../../bank-common/clients.ts';
import type { Lab6 } from './interface.ts';
import { MAX_DELAY, MAX_TIMEOUT, NEVER } from './runs.ts';
import { Bank } from './support/bank.ts';

/** An `Env` whose timers run on a clock of its own. The model checker's clock stands still, so a replica that reads it would never time out. */
class ClockedEnv implements Env {
  time = 0;
  hasSent = false;
  /** When each timer is due. */
  readonly timers = new Map<string, number>();
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly storage: Storage;

  constructor(private readonly env: Env) {
    ({ id: this.id, nodes: this.nodes, storage: this.storage } = env);
  }

  send(to: NodeId, message: Message): void {
    this.hasSent = true;
    this.env.send(to, message);
  }

  broadcast(message: Message): void {
    for (const id of this.nodes) this.send(id, message);
  }

  setTimer(name: string, ms: number): void {
    this.timers.set(name, this.time + Math.max(1, ms));
  }

  cancelTimer(name: string): void {
    this.timers.delete(name);
  }

  emit(indication: Message): void {
    this.env.emit(indication);
  }

  now(): number {
    return this.time;
  }

  random(): number {
    return this.env.random();
  }
}
hardenClass(ClockedEnv);

/** A `Replica` for explorations. One event stands for all timers up to its next message, however it measures time. */
export class TimedReplica {
  private readonly env: ClockedEnv;
  private readonly replica: NodeHandlers;

  constructor(student: Lab6, env: Env) {
    this.env = new ClockedEnv(env);
    this.replica = new student.Replica(this.env, new Bank(), MS, NEVER);
  }

  onStart(): void {
    this.replica.onStart?.();
  }

  onMessage(from: NodeId, message: Message): void {
    this.withDelayedWork(() => this.replica.onMessage?.(from, message));
  }

  onRequest(client: NodeId, request: Message): void {
    this.withDelayedWork(() => this.replica.onRequest?.(client, request));
  }

  passTime(): void {
    const end = this.env.time + 2 * MAX_TIMEOUT;
    while (!this.env.hasSent && this.fireNext((_name, due) => due <= end));
    this.env.hasSent = false;
  }

  /** A step that the replica puts off follows at once. Otherwise, a replica that batches would get nowhere within the bounds. */
  private withDelayedWork(handle: () => void): void {
    const earlier = new Set(this.env.timers.keys());
    const end = this.env.time + MAX_DELAY;
    handle();
    while (this.fireNext((name, due) => due <= end && !earlier.has(name)));
    this.env.hasSent = false;
  }

  private fireNext(isAllowed: (name: string, due: number) => boolean): boolean {
    const [next] = [...this.env.timers]
      .filter(([name, due]) => isAllowed(name, due))
      .sort(([, a], [, b]) => a - b);
    if (next === undefined) return false;
    const [name, due] = next;
    this.env.timers.delete(name);
    this.env.time = Math.max(this.env.time, due);
    this.replica.onTimer?.(name);
    return true;
  }
}
