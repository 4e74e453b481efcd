import type { Env, Message, NodeHandlers, NodeId } from 'harness/author';
import { MS } from '../../bank-common/clients.ts';
import { type Lab6, MAX_DELAY, MAX_TIMEOUT } from './interface.ts';
import { NEVER } from './runs.ts';
import { Bank } from './support/bank.ts';

/** The model checker's clock stands still, so a replica that reads it would never time out. Each replica gets this one instead. */
interface Clock {
  time: number;
  hasSent: boolean;
  /** When each timer is due. */
  readonly timers: Map<string, number>;
}

/** Like those of the real `Env`, its functions also work when they are taken from their object. */
function withClock(env: Env, clock: Clock): Env {
  const send = (to: NodeId, message: Message): void => {
    clock.hasSent = true;
    env.send(to, message);
  };
  return Object.freeze({
    ...env,
    send,
    broadcast: (message: Message): void => {
      for (const id of env.nodes) send(id, message);
    },
    setTimer: (name: string, ms: number): void => void clock.timers.set(name, clock.time + Math.max(1, ms)),
    cancelTimer: (name: string): void => void clock.timers.delete(name),
    now: (): number => clock.time,
  });
}

/** A `Replica` for explorations. One event stands for all timers up to its next message, however it measures time. */
export class TimedReplica {
  private readonly clock: Clock = { time: 0, hasSent: false, timers: new Map() };
  private readonly replica: NodeHandlers;

  constructor(student: Lab6, env: Env) {
    this.replica = new student.Replica(withClock(env, this.clock), new Bank(), MS, NEVER);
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
    const end = this.clock.time + 2 * MAX_TIMEOUT;
    while (!this.clock.hasSent && this.fireNext((_name, due) => due <= end));
    this.clock.hasSent = false;
  }

  /** A step that the replica puts off follows at once. Otherwise, a replica that batches would get nowhere within the bounds. */
  private withDelayedWork(handle: () => void): void {
    const earlier = new Set(this.clock.timers.keys());
    const end = this.clock.time + MAX_DELAY;
    handle();
    while (this.fireNext((name, due) => due <= end && !earlier.has(name)));
    this.clock.hasSent = false;
  }

  private fireNext(isAllowed: (name: string, due: number) => boolean): boolean {
    const [next] = [...this.clock.timers]
      .filter(([name, due]) => isAllowed(name, due))
      .sort(([, a], [, b]) => a - b);
    if (next === undefined) return false;
    const [name, due] = next;
    this.clock.timers.delete(name);
    this.clock.time = Math.max(this.clock.time, due);
    this.replica.onTimer?.(name);
    return true;
  }
}
