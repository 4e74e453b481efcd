import {
  facade,
  fc,
  type NodeId,
  optionalFeature,
  recordSent,
  type Scenario,
  type Schedule,
  type SentMessage,
  simulate,
} from 'harness/author';
import { bankByAccount } from '../../bank-common/bank-model.ts';
import { MS, requestOf } from '../../bank-common/clients.ts';
import type { BankRun } from '../../bank-common/expectations.ts';
import { hasNoStorm } from '../../bank-common/storm.ts';
import { deposit } from '../../bank-common/transactions.ts';
import { request, type Value } from '../../bank-common/types.ts';
import { PROGRESS, SAFETY } from '../guarantees.ts';
import { type Lab6, MAX_REACTION, MAX_TIMEOUT } from './interface.ts';
import type { History } from './rules/history.ts';
import { RaftRules } from './rules.ts';
import { Bank } from './support/bank.ts';
import { Outcomes } from './support/outcomes.ts';
import { situationsOf } from './support/situations.ts';

/** A `snapshotEvery` that no run reaches. */
export const NEVER = 1_000_000;
/** Enough for many elections that fail. */
export const LONG = 100 * MS;
const SLOW_TIMERS = 10;
const BANK_METHODS = ['execute', 'balances', 'restore'] as const;
const FIRST_SINGLE_CLIENT = 200;

/** Draws `snapshotEvery`. Harm that also shows without snapshots is not theirs. */
export function snapshotDistances(min: number, max: number = min): fc.Arbitrary<number> {
  return optionalFeature(fc.integer({ min, max }), NEVER);
}

export interface Setting {
  readonly nodes?: number;
  readonly schedule?: Schedule;
  /** How long each message takes, in ms. Default: up to 10. */
  readonly delay?: number;
  /** The check comes after the stage of persistence, or belongs to it. */
  readonly hasDisk?: boolean;
  /** The same for all nodes, or one for each. */
  readonly snapshotEvery?: number | readonly number[];
  readonly isLossless?: boolean;
  readonly shownSteps?: number;
}

/** A bank that tells when a replica reads all balances, as it must for a snapshot. */
class WatchedBank extends Bank {
  readonly #onRead: () => void;

  constructor(onRead: () => void) {
    super();
    this.#onRead = onRead;
  }

  override balances(): ReturnType<Bank['balances']> {
    this.#onRead();
    return super.balances();
  }
}

/** A `Replica` on each node. The run starts at once, and fails when it breaks a safety guarantee. */
export class Raft implements BankRun {
  readonly model = bankByAccount;
  /** A wait ends within 3 ms of its event, so that a check can go on before the next heartbeat. */
  readonly limits = { progress: LONG, clients: 2 * LONG, every: 3 };
  readonly run: Scenario;
  readonly history: History;
  readonly outcomes = new Outcomes();
  /** All messages so far, also lost ones. */
  readonly sent: SentMessage[] = [];
  /** The requests of `send` that went to a leader, with its term. */
  readonly asked: { readonly val: Value; readonly term: number }[] = [];
  submittedCount = 0;
  hasReadBalances = false;

  constructor({
    nodes = 3,
    schedule,
    delay,
    hasDisk = false,
    snapshotEvery = NEVER,
    isLossless = false,
    shownSteps = 24,
  }: Setting = {}) {
    const ids = Array.from({ length: schedule?.nodes ?? nodes }, (_, id) => id);
    const rules = new RaftRules(ids, ({ needsDisk }) => hasDisk || !needsDisk, schedule?.clockRates ?? []);
    this.history = rules.history;
    const distanceOf = (id: NodeId): number =>
      typeof snapshotEvery === 'number' ? snapshotEvery : (snapshotEvery[id] ?? NEVER);
    const onRead = (): void => {
      this.hasReadBalances = true;
    };
    this.run = simulate<Lab6>({
      waitsInFull: true,
      node: (student, env) =>
        new student.Replica(env, facade(new WatchedBank(onRead), BANK_METHODS), MS, distanceOf(env.id)),
      monitors: [this.outcomes, rules, recordSent(this.sent)],
      situations: () => situationsOf(rules.history),
      shownSteps,
      // Replicas may look at the clock every few ms.
      maxSteps: 200_000,
      isLossless,
      ...(schedule === undefined ? { nodes } : { schedule }),
      ...(delay === undefined ? {} : { conditions: { delay: { min: delay, max: delay, shape: 'even' } } }),
    });
    for (const guarantee of SAFETY) this.run.expectAlways(guarantee, () => this.outcomes.holds(guarantee));
    this.run.expectAlways(
      PROGRESS,
      hasNoStorm(this.run, MS, () => this.outcomes.requestCount),
    );
    this.run.start();
  }

  /** The nodes that are up and believe that they lead. */
  get leaders(): readonly NodeId[] {
    return this.run.up.filter((id) => this.history.of(id).isLeader);
  }

  others(...ids: readonly NodeId[]): readonly NodeId[] {
    return this.run.ids.filter((id) => !ids.includes(id));
  }

  /**
   * Lets a node time out early: a leader for its heartbeats, any other for an election. This only saves steps, so no check may rely
   * on its effect.
   */
  hurry(id: NodeId): void {
    const { length } = this.sent;
    const hasSent = (): boolean => this.sent.length > length;
    const usual = this.history.of(id).isLeader ? MS : MAX_TIMEOUT;
    this.run.hurry(id, usual, hasSent);
    // Timers that are longer than the handout allows must not hide unsafe code.
    if (!hasSent() && this.run.up.includes(id)) this.run.hurry(id, SLOW_TIMERS * usual, hasSent);
  }

  /** Lets the replicas take the steps that they have put off. Call it before you expect such a step, or crash a node that owes it. */
  awaitReactions(): void {
    this.run.runFor(MAX_REACTION);
  }

  /** A new client sends one deposit, and never repeats it. So this needs no sessions. */
  submit(to: NodeId): Value {
    const count = this.submittedCount++;
    const val = request(FIRST_SINGLE_CLIENT + count, 1, 'abc'.charAt(count % 3), deposit(count + 1));
    this.send(to, val);
    return val;
  }

  send(to: NodeId, val: Value): void {
    const { clientId, clientSeq, account, transaction } = val;
    const { isLeader, term } = this.history.of(to);
    if (isLeader) this.asked.push({ val, term });
    this.run.request(clientId, to, requestOf(clientId, clientSeq, account, transaction));
  }
}
