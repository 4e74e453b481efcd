import type { Value as Data, Env, Message } from 'harness/author';
import type { Value } from '../../bank-common/types.ts';
import { fieldsOf, isValue } from '../../bank-common/values.ts';
import type { Bank } from './support/bank.ts';

/** Lab 6's submission, as its checks use it. */
export interface Lab6 {
  readonly Replica: new (env: Env, bank: Pick<Bank, keyof Bank>, ms: number, snapshotEvery: number) => object;
}

/** The last entry of a log, which by the Log Matching property stands for the whole log. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

export type Entry = { readonly term: number; readonly command: Data };

export type AppendEntries = {
  readonly type: 'append-entries';
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
};

export type InstallSnapshot = {
  readonly type: 'install-snapshot';
  readonly term: number;
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
};

export type RaftMessage =
  | AppendEntries
  | {
      readonly type: 'request-vote';
      readonly term: number;
      readonly lastLogIndex: number;
      readonly lastLogTerm: number;
    }
  | { readonly type: 'vote'; readonly term: number; readonly voteGranted: boolean }
  | InstallSnapshot
  | {
      readonly type: 'append-reply';
      readonly term: number;
      readonly success: boolean;
      readonly matchIndex: number;
    };

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;
const isBoolean = (value: unknown): boolean => typeof value === 'boolean';
const isEntries = (value: unknown): boolean =>
  Array.isArray(value) && value.every((entry) => isCount(entry?.term));

const FIELDS = new Map(
  Object.entries({
    'request-vote': { lastLogIndex: isCount, lastLogTerm: isCount },
    vote: { voteGranted: isBoolean },
    'append-entries': {
      prevLogIndex: isCount,
      prevLogTerm: isCount,
      entries: isEntries,
      leaderCommit: isCount,
    },
    'install-snapshot': { lastIncludedIndex: isCount, lastIncludedTerm: isCount },
    'append-reply': { success: isBoolean },
  }).map(([type, tests]) => [type, Object.entries({ term: isCount, ...tests })]),
);

/** The first field that a message of the handout lacks. */
export function invalidField(message: Message): string | undefined {
  if (message.type === 'append-reply' && message.success === true && !isCount(message.matchIndex))
    return 'matchIndex';
  return FIELDS.get(message.type)?.find(([name, isValid]) => !isValid(message[name]))?.[0];
}

/** Undefined for a message that the submission has added, including a pre-vote that reuses the type of a vote. */
export function toRaftMessage(message: Message): RaftMessage | undefined {
  if (!FIELDS.has(message.type) || invalidField(message) !== undefined) return undefined;
  const isVote = message.type === 'request-vote' || message.type === 'vote';
  if (isVote && Object.keys(message).some((name) => /^(is)?pre/i.test(name) && message[name] === true))
    return undefined;
  return message as RaftMessage;
}

export function isFromLeader(message: Message): boolean {
  return message.type === 'append-entries' || message.type === 'install-snapshot';
}

const NO_OP: Value = { clientId: -1, clientSeq: 0, noop: true, account: '', transaction: { type: 'none' } };

/** A command as the bank's ledger knows it. Whatever is not a request is a no-op. */
export function toValue(command: unknown): Value {
  const value = { ...fieldsOf(command), noop: false };
  return isValue(value) ? value : NO_OP;
}

export function majorityOf(nodeCount: number): number {
  return Math.floor(nodeCount / 2) + 1;
}
