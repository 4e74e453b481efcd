import { hardenClass } from 'harness/author';
import { execute } from '../../../bank-common/bank-model.ts';
import type { Result, Transaction } from '../../../bank-common/types.ts';

type Balances = readonly (readonly [string, number])[];

/** The state machine that each replica gets. */
export class Bank {
  private accounts = new Map<string, number>();

  execute(account: string, transaction: Transaction): Result {
    const { result, changes } = execute(this.accounts, account, transaction);
    for (const [name, balance] of changes) this.accounts.set(name, balance);
    return result;
  }

  balances(): Balances {
    return [...this.accounts];
  }

  restore(balances: Balances): void {
    this.accounts = new Map(balances);
  }
}
hardenClass(Bank);
