/** Requests in a few characters. Sentences, labels and logs all use these words. */
import { formatValue } from 'harness/author';
import type { Value } from './types.ts';
import { isValue } from './values.ts';

/** A value in a sentence: `a + 5 (100/2)`, or `a no-op`. */
export function formatRequest(val: unknown): string {
  if (!isValue(val)) return formatValue(val);
  return val.noop ? 'a no-op' : formatEntry(val);
}

/** A value in a picture. */
export function formatEntry(val: unknown): string {
  if (!isValue(val)) return formatValue(val);
  return val.noop ? 'no-op' : `${formatOrder(val)} (${formatRequestId(val.clientId, val.clientSeq)})`;
}

export const NOTATION = '`a + 5 (100/2)` is a deposit of 5 to account a, and request 2 of client 100.';

/** `100/2` is request 2 of client 100. */
export function formatRequestId(clientId: unknown, clientSeq: unknown): string {
  return `${formatValue(clientId)}/${formatValue(clientSeq)}`;
}

/** The fields of the transaction may hold anything. */
export function formatOrder({ account, transaction }: Pick<Value, 'account' | 'transaction'>): string {
  switch (transaction.type) {
    case 'deposit':
      return `${account} + ${formatField(transaction.amount)}`;
    case 'withdrawal':
      return `${account} − ${formatField(transaction.amount)}`;
    case 'transfer':
      return `${account} → ${formatField(transaction.to)} ${formatField(transaction.amount)}`;
    case 'balance':
      return `balance of ${account}`;
    case 'reconfigure':
      return `replicas ${formatField(transaction.replicas)}`;
    default:
      return `${account} ${formatField(transaction.type)}`;
  }
}

function formatField(field: unknown): string {
  if (Array.isArray(field)) return field.map(formatField).join(' ') || '(none)';
  return typeof field === 'object' ? formatValue(field) : String(field);
}
