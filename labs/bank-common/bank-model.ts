import { type HistoryFormat, IMPOSSIBLE, type Model } from 'harness/author';
import { formatOrder } from './format-order.ts';
import type { Result, Transaction } from './types.ts';

export type Order = { readonly account: string; readonly transaction: Transaction };

/** Balances by account. */
export type Balances = ReadonlyMap<string, number>;

/** The result of a transaction, and the new balances of the accounts that it changes. */
export interface Applied {
  readonly result: Result;
  readonly changes: readonly (readonly [account: string, balance: number])[];
}

/** The bank of the handout. */
export function execute(balances: Balances, account: string, transaction: Transaction): Applied {
  const balance = balances.get(account) ?? 0;
  const refuse = (reason: string) => ({ result: { balance, reason, ok: false }, changes: [] });
  const accept = (after: number, ...others: Applied['changes']) => ({
    result: { reason: '', ok: true, balance: after },
    changes: [[account, after] as const, ...others],
  });
  if (transaction.type === 'balance') return { ...accept(balance), changes: [] };
  if (!('amount' in transaction)) return refuse('amount');
  const { amount } = transaction;
  if (!Number.isSafeInteger(amount) || amount < 1) return refuse('amount');
  if (transaction.type === 'deposit') return accept(balance + amount);
  if (balance < amount) return refuse('overdraft');
  if (transaction.type !== 'transfer') return accept(balance - amount);
  const { to } = transaction;
  return to === account ? accept(balance) : accept(balance - amount, [to, amount + (balances.get(to) ?? 0)]);
}

/** The bank as its clients see it. */
export const replicatedBank: Model<Order, Result, Balances> = {
  init: new Map(),
  step(balances, { account, transaction }, output) {
    const { result, changes } = execute(balances, account, transaction);
    if (output !== undefined && !isSameResult(result, output)) return IMPOSSIBLE;
    return changes.length === 0 ? balances : new Map([...balances, ...changes]);
  },
  observes: ({ transaction }, output) => transaction.type === 'balance' || output?.ok === false,
  key: (balances) =>
    [...balances]
      .filter(([, balance]) => balance !== 0)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .join(';'),
};

/** Clients that never retry leave many operations open. Searching each account on its own keeps that fast. */
export const bankByAccount: Model<Order, Result, Balances> = {
  ...replicatedBank,
  partition: ({ account, transaction }) => (transaction.type === 'transfer' ? undefined : account),
};

export const bankFormat: HistoryFormat<Order, Result, Balances> = {
  operation: (order, result) =>
    `${formatOrder(order)}${result === undefined ? ', unanswered' : `, answer ${formatResult(result)}`}`,
  state(balances, order) {
    if (balances.size === 0) return 'all accounts are empty';
    const accounts = order ? accountsOf(order) : [...balances.keys()];
    return accounts.map((account) => `account ${account} has ${balances.get(account) ?? 0}`).join(' and ');
  },
};

function accountsOf({ account, transaction }: Order): readonly string[] {
  return transaction.type === 'transfer' ? [account, transaction.to] : [account];
}

/** `12`, or `refused (overdraft), balance 3`. */
export function formatResult(result: Result): string {
  const { ok, balance, reason } = result;
  return ok ? String(balance) : `refused (${reason}), balance ${balance}`;
}

/** The details of a refusal are left to the checks of `Bank`: a wrong one moves no money. */
export function isSameResult(a: Result, b: Result): boolean {
  return a.ok === b.ok && (!a.ok || a.balance === b.balance);
}
