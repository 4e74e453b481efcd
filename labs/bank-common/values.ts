import type { Result, Transaction, Value } from './types.ts';

type Fields = { readonly [field: string]: unknown };

/** Whether something from a submission has the form of a value. */
export function isValue(value: unknown): value is Value {
  if (typeof value !== 'object' || value === null) return false;
  const { clientId, clientSeq, noop, account, transaction } = value as Fields;
  return (
    typeof clientId === 'number' &&
    typeof clientSeq === 'number' &&
    typeof noop === 'boolean' &&
    typeof account === 'string' &&
    typeof transaction === 'object' &&
    transaction !== null
  );
}

/** Compares the fields of `Value`. A submission may add others. */
export function isSameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isValue(a) || !isValue(b)) return false;
  if (a.noop && b.noop) return true;
  return (
    a.clientId === b.clientId &&
    a.clientSeq === b.clientSeq &&
    a.noop === b.noop &&
    a.account === b.account &&
    isSameTransaction(a.transaction, b.transaction)
  );
}

function isSameTransaction(a: Transaction, b: Transaction): boolean {
  const one: Fields = a;
  const other: Fields = b;
  return (
    one.type === other.type &&
    Object.is(one.amount, other.amount) &&
    one.to === other.to &&
    (one.replicas === other.replicas || String(one.replicas) === String(other.replicas))
  );
}

/** The result in an indication, if it has the form of one. */
export function toResult(value: unknown): Result | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const { ok, balance, reason } = value as Fields;
  if (typeof ok !== 'boolean' || typeof balance !== 'number' || typeof reason !== 'string') return undefined;
  return { ok, balance, reason };
}

export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' ? { ...value } : {};
}
