import type { Clients } from 'harness/author';
import type { Order } from './bank-model.ts';
import { MS, serve } from './clients.ts';
import { type BankRun, expectOneBank, expectServed } from './expectations.ts';
import type { Result, Transaction } from './types.ts';

/** The clients of a student's own test. */
export class OwnClients {
  private readonly clients: Clients<Order, Result>[] = [];

  constructor(private readonly bank: BankRun) {}

  readonly start = (
    account: string,
    ...transactions: readonly Transaction[]
  ): { results(): readonly Result[] } => {
    const orders = transactions.map((transaction) => ({ account, transaction }));
    const client = serve(this.bank.run, [orders], { firstId: 100 + this.clients.length, retryAfter: MS });
    this.clients.push(client);
    return { results: () => client.history.flatMap(({ output }) => output ?? []) };
  };

  expectServed(): void {
    for (const client of this.clients) expectServed(this.bank, 'In the end', client, 200 * MS);
    expectOneBank(this.bank);
  }
}
