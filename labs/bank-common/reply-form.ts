import { formatValue, type Message, type Mistake } from 'harness/author';
import { formatRequestId } from './format-order.ts';
import { toResult } from './values.ts';

/** A client ignores a reply whose result has the wrong shape, and waits on. */
export function unreadableResult({ clientId, clientSeq, result }: Message): Mistake | undefined {
  if (result === undefined || result === null || toResult(result) !== undefined) return undefined;
  return {
    text: `answered request ${formatRequestId(clientId, clientSeq)} with the result ${formatValue(result)}; expected { ok, balance, reason }`,
    handlers: [],
    field: 'result',
  };
}
