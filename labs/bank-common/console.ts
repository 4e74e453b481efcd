/** The bank's words in the console of `--cluster`. */
import {
  type ConsoleAnswer,
  type ConsoleWord,
  formatValue,
  type LabConsole,
  type Message,
  type TypedJson,
} from 'harness/author';
import { fieldsOf, toResult } from './values.ts';

/** Numbers the request that `orderOf` makes of a word's arguments. */
export function bankRequest(
  orderOf: (args: readonly string[]) => readonly [account: string, transaction: TypedJson],
): ConsoleWord['request'] {
  return (args, clientId, clientSeq) => {
    const [account, transaction] = orderOf(args);
    return { type: 'request', clientId, clientSeq, account, transaction };
  };
}

function answer(indication: Message, request: TypedJson): ConsoleAnswer | undefined {
  const { type, clientId, clientSeq, leader, result } = indication;
  if (clientId !== request.clientId || clientSeq !== request.clientSeq) return undefined;
  if (type === 'redirect') return { redirect: typeof leader === 'number' ? leader : -1 };
  return type === 'reply' ? { text: formatResult(result, request) } : undefined;
}

function formatResult(value: unknown, { account, transaction }: TypedJson): string {
  const result = toResult(value);
  if (result === undefined)
    return `the reply's result is ${formatValue(value)}; expected { ok, balance, reason }`;
  const { replicas } = fieldsOf(transaction);
  const refused = `refused (${result.reason})`;
  if (Array.isArray(replicas)) return result.ok ? `the new replicas are ${replicas.join(', ')}` : refused;
  const balance = `${account} has ${result.balance}`;
  return result.ok ? balance : `${refused}: ${balance}`;
}

export const BANK_CONSOLE: LabConsole = {
  words: {
    deposit: {
      parameters: { account: 'name', amount: 'number' },
      example: 'ann 50',
      help: 'pay into an account',
      request: bankRequest(([account = '', amount]) => [
        account,
        { type: 'deposit', amount: Number(amount) },
      ]),
    },
    withdraw: {
      parameters: { account: 'name', amount: 'number' },
      example: 'ann 10',
      help: 'take money out of it',
      request: bankRequest(([account = '', amount]) => [
        account,
        { type: 'withdrawal', amount: Number(amount) },
      ]),
    },
    transfer: {
      parameters: { account: 'name', recipient: 'name', amount: 'number' },
      example: 'ann bob 20',
      help: 'move money from ann to bob',
      request: bankRequest(([account = '', to = '', amount]) => [
        account,
        { type: 'transfer', amount: Number(amount), to },
      ]),
    },
    balance: {
      parameters: { account: 'name' },
      example: 'ann',
      help: 'ask how much an account has',
      isRead: true,
      request: bankRequest(([account = '']) => [account, { type: 'balance' }]),
    },
  },
  answer,
  indications: { reply: ['clientId', 'clientSeq', 'result'], redirect: ['clientId', 'clientSeq', 'leader'] },
};
