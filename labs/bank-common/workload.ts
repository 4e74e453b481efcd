/** What clients ask in the reigns of a replicated bank. */
import type { Dice, NodeId, ReignDice } from 'harness/author';
import type { Ledger } from './ledger.ts';
import { balance, deposit, overdraft, withdrawal } from './transactions.ts';
import { request, type Transaction, type Value } from './types.ts';

export interface WorkloadFields {
  /** How many requests the leader gets, after those of the burst. */
  readonly requests: number;
  /** So many requests reach the limits of batches, caches and tables. They come from one client, or from as many. */
  readonly burst: number;
  readonly hasOneClient: boolean;
  /** Afterwards, each node that believes that it leads gets a read, and an old request. */
  readonly reads: boolean;
  readonly repeats: boolean;
}

export const LAST_WORKLOAD: WorkloadFields = {
  requests: 1,
  burst: 0,
  hasOneClient: false,
  reads: true,
  repeats: false,
};

/** In which runs one of the first two reigns has a burst. */
export type Bursts = 'never' | 'half' | 'always';

export function burstIndex(dice: ReignDice): number {
  return dice.style('burst', 1, 0, 0, 0);
}

/** Without sessions, clients neither read nor repeat a request. */
export function drawWorkload(
  dice: ReignDice,
  hasSessions: boolean,
  bursts: Bursts,
): Omit<WorkloadFields, 'requests'> {
  const isLong = bursts === 'half' ? dice.style('long', false, true) : bursts === 'always';
  const hasBurst = isLong && dice.index === burstIndex(dice);
  return {
    burst: hasBurst ? dice.size() : 0,
    hasOneClient: dice.style('clients', false, true),
    reads: hasSessions && dice.chance(dice.style('reads', 0.3, 0.9, 0.9)),
    repeats: hasSessions && dice.chance(isLong ? 0.8 : dice.style('repeats', 0.2, 0.7)),
  };
}

const FIRST_CLIENT = 300;
/** So many clients of a burst ask at once. */
const GROUP = 10;

/** The clients of a run. They don't wait for an answer that doesn't come, and retry only when a reign says so. */
export class Workload {
  private readonly asked: Value[] = [];
  private clientCount = 0;
  /** A run has one burst, because it takes many steps. */
  private hasServedBurst = false;

  /** Unless `changes`, all requests are overdrafts. */
  constructor(
    private readonly ledger: Ledger,
    private readonly send: (to: NodeId, val: Value) => void,
    private readonly changes: boolean,
  ) {}

  /** `wait` runs the nodes, at least until nothing is on its way. */
  serve(
    reign: Omit<WorkloadFields, 'reads'>,
    leader: NodeId,
    dice: Dice,
    wait: (isAnswered: () => boolean) => void,
  ): void {
    // Once a request stays unanswered, send the rest without waiting for answers.
    let isServing = true;
    const ask = (values: readonly Value[]): void => {
      const isAnswered = (): boolean => values.every((val) => this.ledger.answerTo(val) !== undefined);
      for (const val of values) this.send(leader, val);
      wait(isServing ? isAnswered : () => true);
      isServing = isAnswered();
    };
    // With an account for each request, the search for a linearization stays fast, and the state grows.
    const next = (): Value => this.next(reign, `a${this.asked.length}`, deposit(1));
    const burst = this.hasServedBurst ? 0 : reign.burst;
    this.hasServedBurst ||= burst > 0;
    for (let left = burst; left > 0; ) {
      const values = Array.from({ length: reign.hasOneClient ? 1 : Math.min(GROUP, left) }, next);
      ask(values);
      left -= values.length;
    }
    const write = (): Value => {
      const amount = this.asked.length + 1;
      return this.next(
        reign,
        'abc'.charAt(amount % 3),
        dice.chance(0.15) ? withdrawal(amount) : deposit(amount),
      );
    };
    // A new leader that hasn't heard of a request may give it a second place in the log.
    const last = this.asked.at(-1);
    const isRetry = reign.repeats && reign.requests > 0 && last !== undefined && !this.ledger.answerTo(last);
    if (isRetry) ask([last]);
    const newCount = reign.requests - Number(isRetry);
    if (newCount > 1 && dice.chance(0.5)) ask(Array.from({ length: newCount }, write));
    else for (let count = 0; count < newCount; count++) ask([write()]);
  }

  probe(reign: WorkloadFields, believers: readonly NodeId[], dice: Dice, wait: () => void): void {
    const [first] = this.asked;
    if (first === undefined || !this.changes) return;
    const askAll = (requestOf: () => Value): void => {
      for (const id of believers) this.send(id, requestOf());
      wait();
    };
    const old = dice.pick(first, this.asked.at(-1) ?? first, dice.pick(...this.asked));
    if (reign.repeats) askAll(() => old);
    // A table of limited size forgets the oldest answer first.
    const oldest = this.hasServedBurst && this.asked.find((val) => this.ledger.answerTo(val) !== undefined);
    if (reign.repeats && oldest && oldest !== old) askAll(() => oldest);
    if (!reign.reads) return;
    const latest = this.asked.findLast((val) => this.ledger.answerTo(val) !== undefined) ?? old;
    const { account } = reign.repeats ? dice.pick(latest, old) : latest;
    // A read that starts in the ms of an answer may still come before it.
    wait();
    // A refusal is a read too.
    const read = dice.chance(0.2) ? withdrawal(1) : balance;
    askAll(() => request(this.newClient(), 1, account, read));
  }

  /** A client asks again only if it has got its answer. */
  private next(
    { hasOneClient }: Pick<WorkloadFields, 'hasOneClient'>,
    account: string,
    wanted: Transaction,
  ): Value {
    const last = this.asked.at(-1);
    const transaction = this.changes ? wanted : overdraft;
    const val =
      hasOneClient && last !== undefined && this.ledger.answerTo(last) !== undefined
        ? request(last.clientId, last.clientSeq + 1, account, transaction)
        : request(this.newClient(), 1, account, transaction);
    this.asked.push(val);
    return val;
  }

  private newClient(): number {
    return FIRST_CLIENT + this.clientCount++;
  }
}
