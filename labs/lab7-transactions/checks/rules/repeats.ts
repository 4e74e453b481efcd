/** Explains a stuck run: a server stops repeating a message too early, repeats it to the wrong server, or never stops. */
import type { NodeId, ObservedStep, Violation } from 'harness/author';
import labelOf from '../../labels.ts';
import { MS, type Prepare, type Shard, type Yes } from '../interface.ts';
import { type History, parse } from './history.ts';

/** In this time, even a server that was paused has repeated each message. */
export const LONG = 20 * MS;
/** A server that reacts on its next timer can still repeat its vote after a decision. */
const MAX_IGNORED_DECISIONS = 3;

const handlers = ['Server.onTimer'];

/** The message `due` belongs in the node's last timer. If its timers have stopped, reports look for the reason instead. */
export function missedRepeat(
  due: string,
  { node, time }: ObservedStep,
  { timers }: History,
): Pick<Violation, 'liveness' | 'cause' | 'due'> {
  const timer = timers.get(node);
  return timer && time - timer.time <= 2 * MS ? { liveness: true, cause: timer, due } : { liveness: true };
}

export class Repeats {
  readonly #history: History;
  readonly #nodes: readonly NodeId[];
  /** By shard: the last step that sent its newest install. */
  readonly #installs = new Map<Shard, ObservedStep>();
  /** By transaction and shard: the first of the prepares since the last one that went to the owner. */
  readonly #misdirected = new Map<string, ObservedStep>();
  /** By node, transaction and shard: the arrivals of the decision since the node last had a reason to vote. */
  readonly #decisions = new Map<string, { readonly step: ObservedStep; readonly count: number }>();

  constructor(history: History, nodes: readonly NodeId[]) {
    this.#history = history;
    this.#nodes = nodes;
  }

  /** The history already has this step. */
  check(step: ObservedStep): Violation | undefined {
    this.#receive(step);
    let violation: Violation | undefined;
    for (const effect of step.effects) {
      if (effect.type !== 'send') continue;
      const message = parse(effect.message);
      if (
        message?.type === 'install' &&
        message.epoch === this.#history.moves.get(message.shard)?.message.epoch
      )
        this.#installs.set(message.shard, step);
      if (message?.type === 'prepare') violation ??= this.#findMisdirected(message, step);
      if (message?.type === 'yes') violation ??= this.#findKeptLock(message, step);
    }
    return violation ?? this.#findLostShard(step);
  }

  #receive(step: ObservedStep): void {
    const { node, event } = step;
    const message = event.type === 'deliver' ? parse(event.message) : undefined;
    if (event.type === 'crash' || message?.type === 'install') {
      this.#decisions.clear();
      this.#misdirected.clear();
    }
    if (message === undefined || !('tx' in message)) return;
    const key = `${node} ${message.tx} ${message.shard}`;
    if (message.type === 'prepare') this.#decisions.delete(key);
    if (message.type === 'commit' || message.type === 'abort')
      this.#decisions.set(key, { step, count: (this.#decisions.get(key)?.count ?? 0) + 1 });
  }

  #findLostShard(step: ObservedStep): Violation | undefined {
    for (const [shard, last] of this.#installs) {
      if (last.node !== step.node || step.time < Math.max(last.time, this.#history.lastReturn) + LONG)
        continue;
      const move = this.#history.unconfirmedMove(shard);
      if (move === undefined) continue;
      return {
        rule: 'repeats-installs',
        requirement: '7.15',
        text: `no longer repeats its install of epoch ${move.message.epoch}, so shard ${shard} has no owner`,
        hint: 'What ends the repeats? Do they go on after a restart?',
        handlers,
        named: [move, ...this.#history.changesSince(move, move)],
        ...missedRepeat('install', step, this.#history),
      };
    }
    return undefined;
  }

  #findMisdirected(prepare: Prepare, step: ObservedStep): Violation | undefined {
    const { tx, shard } = prepare;
    const key = `${tx} ${shard}`;
    const owner = this.#history.ownerOf(shard, this.#nodes);
    // A broadcast can reach the owner in another effect.
    const reachesOwner = step.effects.some(
      (one) =>
        one.type === 'send' && one.to === owner && one.message.tx === tx && one.message.shard === shard,
    );
    if (reachesOwner || this.#history.unconfirmedMove(shard)) {
      this.#misdirected.delete(key);
      return undefined;
    }
    const first = this.#misdirected.get(key) ?? step;
    this.#misdirected.set(key, first);
    if (step.time < first.time + LONG) return undefined;
    const move = this.#history.moves.get(shard);
    return {
      rule: 'asks-owner',
      requirement: move ? '7.18' : '7.1',
      text: `repeats ${labelOf(prepare)}, but never to the shard's ${move ? 'new ' : ''}owner`,
      hint: 'Which servers get a repeated prepare?',
      handlers,
      effect: step.effects.findIndex((one) => one.type === 'send' && one.message === prepare),
      cause: step,
      named: [move],
      liveness: true,
    };
  }

  #findKeptLock(vote: Yes, step: ObservedStep): Violation | undefined {
    const { tx, shard, balances } = vote;
    const decision = this.#decisions.get(`${step.node} ${tx} ${shard}`);
    if (decision === undefined || decision.count <= MAX_IGNORED_DECISIONS || step.event.type !== 'timer')
      return undefined;
    return {
      rule: 'applies-decisions',
      requirement: '7.5',
      text: `got the decision of ${tx} again and again, but shard ${shard} keeps ${Object.keys(balances).join(' and ')} locked`,
      hint: 'Which condition makes the shard ignore the decision, or keep the lock?',
      handlers: ['Server.onMessage'],
      cause: decision.step,
      named: [step],
      liveness: true,
    };
  }
}
