/** Short names for requests and messages. A message of an unexpected shape gets none, and is shown whole. */
import type { Message } from 'harness/author';
import { ACCOUNTS, pick, type Receipt, type Request } from './checks/interface.ts';
import { answerOf, type Input, isBalances, type Output } from './checks/support/requests.ts';

/** Any server can coordinate, so a picture tells by its messages which ones do. */
export const ROLES: Readonly<Record<string, string>> = { prepare: 'coordinator', commit: 'coordinator' };

export const NOTATION =
  '`100/2` is request 2 of client 100, `T2.1` is transaction 1 of coordinator 2, and `ann 70` is a balance. `ms` is the time between repeats.';

export function formatInput(input: Input): string {
  if (input.type === 'read') return `read(${input.accounts.join(', ')})`;
  if (input.type === 'move') return `move(shard ${input.shard} to node ${input.to}, epoch ${input.epoch})`;
  return `transfer(${input.amount} from ${input.from} to ${input.to})`;
}

export function formatOutput(output: Output): string {
  if (typeof output === 'string') return output;
  const balances = Object.entries(output).map(([account, balance]) => `${account} ${balance}`);
  return balances.join(', ');
}

/** `100/2` is the second request of client 100. */
export function formatId(request: unknown): string {
  const { clientId, clientSeq }: Partial<Receipt> = Object(request);
  return `${clientId}/${clientSeq}`;
}

export function isRequest(value: unknown): value is Request {
  const { type, accounts, clientId } = Object(value);
  const isKnown = type === 'transfer' || type === 'move' || (type === 'read' && Array.isArray(accounts));
  return isKnown && typeof clientId === 'number';
}

/** Exam questions ask for a label that is `complete`. */
export default function labelOf(message: Message, complete = false): string | undefined {
  const { type, tx, shard, epoch, request, balances, writes, receipt } = message;
  const label = (...fields: readonly unknown[]): string => `${type}(${fields.filter(Boolean).join(', ')})`;
  const answer = answerOf(message);
  if (answer !== undefined) return `reply(${formatId(answer)}: ${formatOutput(answer.output)})`;
  if (isRequest(message)) return formatInput(message).replace('(', `(${formatId(message)}: `);
  if (type === 'install' || type === 'installed') return label(`shard ${shard}`, `epoch ${epoch}`);
  if (typeof tx !== 'string' || typeof shard !== 'number') return undefined;
  if (type === 'prepare' && isRequest(request))
    return label(tx, `shard ${shard}`, complete && labelOf(request));
  if (type === 'yes' && isBalances(balances))
    return label(tx, formatOutput(balances), receipt && `receipt ${formatId(receipt)}`);
  if (type === 'commit' && isBalances(writes)) {
    const own = ACCOUNTS[shard]?.filter((name) => name in writes) ?? [];
    return label(
      tx,
      formatOutput(pick(writes, own)) || `shard ${shard}`,
      complete && `receipt ${formatId(receipt)}`,
    );
  }
  return type === 'no' || type === 'abort' ? label(tx, `shard ${shard}`) : undefined;
}
