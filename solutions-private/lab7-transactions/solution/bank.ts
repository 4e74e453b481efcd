/** The accounts, their shards, and what a request does to them. This file is given: don't change it. */
import type { NodeId } from 'harness/student';

export type Shard = number;
export type Balances = { readonly [account: string]: number };

export type Transfer = {
  readonly type: 'transfer';
  readonly from: string;
  readonly to: string;
  readonly amount: number;
};
export type Read = { readonly type: 'read'; readonly accounts: readonly string[] };
export type Operation = Transfer | Read;

/** A transfer is refused if the money isn't there. A read returns the balances of its accounts. */
export type Result = 'ok' | 'refused' | Balances;

export const SHARDS: readonly Shard[] = [0, 1, 2];
/** The accounts of each shard. */
export const ACCOUNTS: readonly (readonly string[])[] = [
  ['ann', 'amy'],
  ['bob', 'ben'],
  ['cat', 'cid'],
];
export const FIRST_BALANCE = 100;

export function shardOf(account: string): Shard {
  return ACCOUNTS.findIndex((accounts) => accounts.includes(account));
}

/** The server that owns a shard until it moves. Servers count from 0. */
export function firstOwner(shard: Shard, nodes: readonly NodeId[]): NodeId {
  return shard % nodes.length;
}

export function firstBalances(shard: Shard): Record<string, number> {
  return Object.fromEntries((ACCOUNTS[shard] ?? []).map((account) => [account, FIRST_BALANCE]));
}

/** The accounts of an operation: all of them, or those in one shard. */
export function accountsOf(operation: Operation, shard?: Shard): string[] {
  const all = operation.type === 'read' ? operation.accounts : [operation.from, operation.to];
  return all.filter((account) => shard === undefined || shardOf(account) === shard);
}

/** The shards of an operation, ascending and each once. */
export function shardsOf(operation: Operation): Shard[] {
  return SHARDS.filter((shard) => accountsOf(operation, shard).length > 0);
}

/** The balances of these accounts. Throws if one is missing. */
export function pick(balances: Balances, accounts: readonly string[]): Balances {
  return Object.fromEntries(accounts.map((account) => [account, balanceOf(balances, account)]));
}

/** Computes the result of an operation, and the new balances of the accounts that it changes. */
export function execute(operation: Operation, balances: Balances): { result: Result; writes: Balances } {
  if (operation.type === 'read') return { result: pick(balances, operation.accounts), writes: {} };
  const { from, to, amount } = operation;
  const writes = { [from]: balanceOf(balances, from) - amount, [to]: balanceOf(balances, to) + amount };
  const isCovered = balanceOf(balances, from) >= amount;
  return isCovered && from !== to ? { result: 'ok', writes } : { result: 'refused', writes: {} };
}

function balanceOf(balances: Balances, account: string): number {
  const balance = balances[account];
  if (balance === undefined) throw new Error(`the balances ${JSON.stringify(balances)} lack ${account}`);
  return balance;
}
