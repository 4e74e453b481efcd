import type { Message } from 'harness/author';
import { formatEntry, formatRequestId } from '../bank-common/format-order.ts';
import { toResult } from '../bank-common/values.ts';
import { type RaftMessage, toRaftMessage, toValue } from './checks/interface.ts';

export { NOTATION } from '../bank-common/format-order.ts';

/** Rows have little room. */
const NAMES = {
  'request-vote': 'request-vote',
  vote: 'vote',
  'append-entries': 'append',
  'append-reply': 'reply',
  'install-snapshot': 'snapshot',
};

/** Labels of messages, requests and indications in diagrams. A question about a run needs the details. */
export default function labelOf(message: Message, isDetailed = false): string | undefined {
  const known = toRaftMessage(message);
  if (known !== undefined) {
    const fields = [`term ${known.term}`, contentOf(known, isDetailed)].filter((text) => text !== '');
    return `${NAMES[known.type]}(${fields.join(', ')})`;
  }
  const result = toResult(message.result);
  switch (message.type) {
    case 'leader':
      return `leads term ${message.term}`;
    case 'request':
      return formatEntry(toValue(message));
    case 'apply':
      return `apply(entry ${message.index}, ${formatEntry(toValue(message.command))})`;
    case 'restore':
      return `restore up to entry ${message.index}`;
    case 'reply':
      return (
        result &&
        `reply to ${formatRequestId(message.clientId, message.clientSeq)}: ${result.ok ? result.balance : result.reason}`
      );
    case 'redirect':
      return `redirect ${formatRequestId(message.clientId, message.clientSeq)} to ${message.leader}`;
    default:
      return undefined;
  }
}

function contentOf(message: RaftMessage, isDetailed: boolean): string {
  switch (message.type) {
    case 'request-vote':
      if (message.lastLogIndex === 0) return isDetailed ? 'empty log' : '';
      return `last ${message.lastLogIndex} of term ${message.lastLogTerm}`;
    case 'vote':
      return message.voteGranted ? 'granted' : 'refused';
    case 'append-entries': {
      const { prevLogIndex, entries, leaderCommit } = message;
      const terms = entries.map(({ term }, i) => `${prevLogIndex + 1 + i} t${term}`).join(', ');
      if (isDetailed)
        return `[${terms}] after ${prevLogIndex} t${message.prevLogTerm}, commit ${leaderCommit}`;
      const several = `entries ${prevLogIndex + 1}–${prevLogIndex + entries.length}`;
      return `${[`none after ${prevLogIndex}`, `entry ${prevLogIndex + 1}`][entries.length] ?? several}, commit ${leaderCommit}`;
    }
    case 'install-snapshot':
      return `up to entry ${message.lastIncludedIndex}${isDetailed ? ` t${message.lastIncludedTerm}` : ''}`;
    case 'append-reply':
      return message.success ? `match ${message.matchIndex}` : 'rejected';
  }
}
