/** What the checks of a replicated bank expect, whatever protocol replicates it. */
import {
  type CalmEnding,
  type Claim,
  type Clients,
  type ClientsOptions,
  expectLinearizable,
  type Guarantee,
  type Holds,
  type Model,
  type NodeId,
  type Scenario,
} from 'harness/author';
import { type Balances, bankFormat, type Order } from './bank-model.ts';
import { MS, serve } from './clients.ts';
import { LINEARIZABILITY, PROGRESS } from './guarantees.ts';
import type { Ledger } from './ledger.ts';
import { balance } from './transactions.ts';
import type { Result } from './types.ts';

export interface BankRun {
  readonly run: Scenario;
  readonly outcomes: Ledger;
  readonly model: Model<Order, Result, Balances>;
  /** The default time limits for progress and for all answers of a group of clients, and how often they are checked, in ms. */
  readonly limits: { readonly progress: number; readonly clients: number; readonly every?: number };
  /** What a failure counts as, if not as the guarantee itself. */
  claimOf?(guarantee: Guarantee): Claim;
}

/** Fails the check, with the history, if no order of all operations so far explains all answers. */
export function expectOneBank(bank: BankRun, guarantee: Guarantee = LINEARIZABILITY): void {
  expectLinearizable(bank.claimOf?.(guarantee) ?? guarantee, bank.model, bank.outcomes.history, bankFormat);
}

export function expectProgress(
  bank: BankRun,
  title: string,
  holds: Holds,
  within: number = bank.limits.progress,
): void {
  const deadline = bank.run.time + within;
  const holdsSafely = (): true | string => {
    const verdict = holds();
    // A missing answer must not hide a wrong one.
    if (verdict !== true && bank.run.time >= deadline) expectOneBank(bank);
    return verdict;
  };
  const progress = { ...PROGRESS, title };
  bank.run.expectEventually(bank.claimOf?.(progress) ?? progress, holdsSafely, { ...bank.limits, within });
}

/** Without new requests, the waiting clients get their answers, and the replicas reach the goals. */
export function expectCalmBank(bank: BankRun, ending: CalmEnding): void {
  const progress = {
    ...PROGRESS,
    title: 'When faults and new requests have stopped, no client or replica is stuck',
  };
  bank.run.expectCalm(bank.claimOf?.(progress) ?? progress, {
    every: MS / 2,
    onStuck: () => expectOneBank(bank),
    ...ending,
  });
}

/** All clients get their answers within this time. */
export function expectServed(
  bank: BankRun,
  when: string,
  clients: Clients<Order, Result>,
  within: number = bank.limits.clients,
): void {
  expectProgress(bank, `${when}, every client gets its answers`, () => clients.finished, within);
}

/** New clients read all balances, and get answers that agree with all earlier ones. */
export function expectReads(
  bank: BankRun,
  when: string,
  within: number = bank.limits.clients,
  guarantee: Guarantee = LINEARIZABILITY,
  readers: Partial<ClientsOptions<Order, Result>> = { firstId: 900 },
): void {
  const reads = ['a', 'b', 'c'].map((account) => [{ account, transaction: balance }]);
  expectServed(bank, when, serve(bank.run, reads, readers), within);
  expectOneBank(bank, guarantee);
}

/** All nodes crash, and all but `down` restart. */
export function restartAll({ run }: BankRun, ...down: readonly (NodeId | undefined)[]): void {
  for (const id of run.ids) run.crash(id);
  run.start(...run.ids.filter((id) => !down.includes(id)));
}
