/** The bank: a deterministic state machine. The same transactions in the same order lead to the same balances. */
import type { Result, Transaction } from './messages.ts';

export class Bank {
  readonly accounts = new Map<string, number>();

  execute(account: string, transaction: Transaction): Result {
    const balance = this.balanceOf(account);
    if (!('amount' in transaction)) return { ok: true, balance, reason: '' };
    const amount = transaction.amount;
    if (!Number.isSafeInteger(amount) || amount <= 0) return { ok: false, balance, reason: 'amount' };
    if (transaction.type === 'deposit') {
      this.accounts.set(account, balance + amount);
    } else {
      if (amount > balance) return { ok: false, balance, reason: 'overdraft' };
      this.accounts.set(account, balance - amount);
      if (transaction.type === 'transfer') {
        this.accounts.set(transaction.to, this.balanceOf(transaction.to) + amount);
      }
    }
    return { ok: true, balance: this.balanceOf(account), reason: '' };
  }

  balanceOf(account: string): number {
    return this.accounts.get(account) ?? 0;
  }
}
