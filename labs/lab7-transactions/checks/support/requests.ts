/** What clients ask, and how they read a reply. */
import type { Answer, Message, NodeId } from 'harness/author';
import type { Balances, Move, Operation, Read, Reply, Shard, Transfer } from '../interface.ts';

export type Input = Operation | Move;
export type Output = Reply['result'];

export function transfer(from: string, to: string, amount: number): Transfer {
  return { type: 'transfer', from, to, amount };
}

export function read(...accounts: readonly string[]): Read {
  if (accounts.length === 0) throw new Error('read() requires an account');
  return { type: 'read', accounts };
}

export function move(shard: Shard, to: NodeId, epoch: number): Move {
  if (!(epoch >= 1)) throw new Error('move(shard, to, epoch) requires an epoch from 1');
  return { type: 'move', shard, to, epoch };
}

/** A submission can emit anything. Clients ignore a reply of another shape, and a rule says so. */
export function answerOf(indication: Message): (Answer<Output> & { readonly kind: 'done' }) | undefined {
  const { type, clientId, clientSeq, result } = indication;
  if (type !== 'reply' || typeof clientId !== 'number' || typeof clientSeq !== 'number') return undefined;
  const isOutput = result === 'ok' || result === 'refused' || result === 'moved' || isBalances(result);
  return isOutput ? { kind: 'done', clientId, clientSeq, output: result } : undefined;
}

export function isBalances(value: unknown): value is Balances {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.values(value).every((balance) => typeof balance === 'number');
}
