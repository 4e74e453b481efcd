/** The clients of the bank, in the simulator and in a cluster. */
import type {
  Answer,
  Clients,
  ClientsOptions,
  JsonValue,
  LoadDefinition,
  Message,
  NodeId,
  Scenario,
} from 'harness/author';
import type { Order } from './bank-model.ts';
import { formatEntry } from './format-order.ts';
import type { Result, Transaction } from './types.ts';
import { fieldsOf, toResult } from './values.ts';

/** The `ms` of all replicas, and the `delta` of their failure detectors, in virtual ms. */
export const MS = 100;

export function requestOf(
  clientId: number,
  clientSeq: number,
  account: string,
  transaction: Transaction,
): Message {
  return { type: 'request', clientId, clientSeq, account, transaction };
}

/** Starts clients. Each sends its requests one after the other. */
export function serve(
  run: Scenario,
  operations: readonly (readonly Order[])[],
  options: Partial<ClientsOptions<Order, Result>> = {},
): Clients<Order, Result> {
  return run.clients<Order, Result>({
    operations,
    request: ({ account, transaction }, clientId, clientSeq) =>
      requestOf(clientId, clientSeq, account, transaction),
    format: ({ account, transaction }, clientId, clientSeq) =>
      formatEntry({ clientId, clientSeq, noop: false, account, transaction }),
    answer: answerOf,
    retryAfter: 3 * MS,
    ...options,
  });
}

function answerOf({ type, clientId, clientSeq, leader, result }: Message): Answer<Result> | undefined {
  if (typeof clientId !== 'number' || typeof clientSeq !== 'number') return undefined;
  if (type === 'redirect') {
    return { clientId, clientSeq, kind: 'elsewhere', node: typeof leader === 'number' ? leader : -1 };
  }
  const output = toResult(result);
  return type === 'reply' && output !== undefined ? { clientId, clientSeq, kind: 'done', output } : undefined;
}

/** The client that an indication answers. */
export function clientOf(indication: JsonValue): NodeId | undefined {
  const { type, clientId } = fieldsOf(indication);
  return (type === 'reply' || type === 'redirect') && typeof clientId === 'number' ? clientId : undefined;
}

/** The clients of `--cluster --load`. Each deposits to its own account. */
export const LOAD: Omit<LoadDefinition<unknown>, 'node'> = {
  request: (clientId, clientSeq) => ({
    type: 'request',
    clientId,
    clientSeq,
    account: `account-${clientId}`,
    transaction: { type: 'deposit', amount: 1 },
  }),
  answered: ({ type, clientId, clientSeq }) =>
    type === 'reply' ? { client: Number(clientId), number: Number(clientSeq) } : undefined,
  leader: ({ type, leader }) => (type === 'redirect' ? Number(leader) : undefined),
};
