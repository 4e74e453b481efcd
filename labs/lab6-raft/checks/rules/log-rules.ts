import { formatRequest } from '../../../bank-common/format-order.ts';
import { isSameValue } from '../../../bank-common/values.ts';
import { PROGRESS, WRONG_LOG } from '../../guarantees.ts';
import type { Position } from '../interface.ts';
import { toValue } from '../interface.ts';
import { formatPosition, isAhead, keyOf, positionsIn } from '../support/entries.ts';
import { type Act, checkOf, type Details, figure2, forgotten, type RaftRule, unstored } from './rule.ts';

/** How a node shows that it lacks an entry that it has confirmed. */
function lostEntry({ node, history, message }: Act): Details | undefined {
  const { request, stored } = node;
  if (message?.type === 'request-vote') {
    const end = { index: message.lastLogIndex, term: message.lastLogTerm };
    if (!isAhead(stored, end) || !history.entries.contains(stored, end) || message.term < node.term)
      return undefined;
    const text = `asked for votes with a log that ends at index ${end.index}, but had confirmed ${formatPosition(stored)}`;
    return { text, field: 'lastLogIndex', named: [node.storedIn] };
  }
  if (message?.type !== 'append-reply' || message.success || request?.type !== 'append-entries')
    return undefined;
  const previous = { index: request.prevLogIndex, term: request.prevLogTerm };
  // A node may reject what begins before its last applied entry, and a no-op needs no indication.
  const mayBeApplied =
    previous.index <= node.covered ||
    (previous.index <= history.committed.index && history.entries.get(previous)?.val.noop);
  const isKept = !mayBeApplied && history.entries.contains(stored, previous);
  if (request.term !== message.term || !isKept) return undefined;
  const text = `rejected entries after ${formatPosition(previous)}, but had confirmed that entry`;
  return { text, field: 'success', named: [node.storedIn] };
}

/** The field of an AppendEntries that has the term of one of its positions. */
function fieldAt(offset: number): string {
  return offset === 0 ? 'prevLogTerm' : 'entries';
}

export const LOG_RULES: readonly RaftRule[] = [
  {
    id: 'log-matching',
    on: ['append-entries'],
    requirement: '6.11',
    explains: WRONG_LOG,
    hint: 'An entry keeps its term and index forever. prevLogIndex and prevLogTerm describe the entry just before the first one that is sent.',
    check: figure2('AppendEntries, arguments', ({ node, history, message }) => {
      if (message?.type !== 'append-entries') return undefined;
      const positions = positionsIn(message);
      for (let offset = 0; offset < positions.length; offset++) {
        const position = positions[offset] as Position;
        const known = history.entries.get(position);
        if (known === undefined && position.term < message.term && !history.mayHave(node, position))
          return {
            text: `sent entries with ${formatPosition(position)}, which no leader has made`,
            field: fieldAt(offset),
          };
        if (known === undefined || offset === 0) continue;
        const previous = positions[offset - 1] as Position;
        if (known.previous.term !== previous.term)
          return {
            text: `sent ${formatPosition(position)} after an entry of term ${previous.term}, but it follows one of term ${known.previous.term}`,
            field: fieldAt(offset - 1),
            contradicts: known.sent,
          };
        const val = toValue(message.entries[offset - 1]?.command);
        if (!isSameValue(known.val, val))
          return {
            text: `sent ${formatRequest(val)} as ${formatPosition(position)}, which is ${formatRequest(known.val)}`,
            field: 'entries',
            contradicts: known.sent,
          };
      }
      return undefined;
    }),
  },
  {
    id: 'consistency-check',
    on: ['append-reply'],
    requirement: '6.12',
    explains: WRONG_LOG,
    hint: 'Check prevLogIndex and prevLogTerm, also in a heartbeat. Confirm only up to the last entry of the message: later ones may be from another leader.',
    check: figure2('AppendEntries, rule 2', ({ node, history, message }) => {
      // Applied entries match every leader's, so a follower may confirm them whatever it was sent.
      if (message?.type !== 'append-reply' || !message.success || message.matchIndex <= node.covered)
        return undefined;
      const { end, confirmed } = history.inTerm(message.term);
      const text = `confirmed the leader's log up to index ${message.matchIndex}`;
      const asked = node.request?.term ?? message.term;
      if (message.matchIndex > end.index && asked !== message.term)
        return {
          text: `answered a request of term ${asked} with success, but in a reply of term ${message.term}`,
          field: 'term',
          quotes: null,
        };
      if (message.matchIndex > end.index)
        return { text: `${text}, but the leader has only shown it up to ${end.index}`, field: 'matchIndex' };
      let position: Position | undefined = history.entries.at(end, message.matchIndex);
      while (position !== undefined && position.index > (confirmed.get(node.id) ?? 0)) {
        if (!history.mayHave(node, position)) {
          const { request } = node;
          const isBeyond =
            request?.type === 'append-entries' &&
            message.matchIndex > request.prevLogIndex + request.entries.length;
          return {
            text: `${text}, but never received ${formatPosition(position)}`,
            field: isBeyond ? 'matchIndex' : 'success',
          };
        }
        position = history.entries.get(position)?.previous;
      }
      return undefined;
    }),
  },
  {
    id: 'syncs-entries',
    on: ['append-reply'],
    requirement: '6.25',
    explains: WRONG_LOG,
    hint: 'Append the entries to the log, put them, sync, and then send.',
    needsDisk: true,
    check: figure2('State: update stable storage before responding', ({ node, history, message, step }) => {
      if (message?.type !== 'append-reply' || !message.success) return undefined;
      const position = history.entries.at(history.inTerm(message.term).end, message.matchIndex);
      return position && node.unsynced.has(keyOf(position))
        ? unstored({ node, step }, `confirmed ${formatPosition(position)}`)
        : undefined;
    }),
  },
  {
    id: 'keeps-entries',
    on: ['request-vote', 'append-reply'],
    requirement: '6.13',
    explains: WRONG_LOG,
    hint: 'Delete entries only from one that has another term than the leader’s. A late or repeated message must not shorten the log.',
    check: checkOf((act) => {
      const lost = act.node.storedAtCrashCount === act.node.crashCount ? lostEntry(act) : undefined;
      // It may still have the entry, and only compare or report it wrongly.
      return lost && { ...lost, quotes: null };
    }),
  },
  {
    id: 'keeps-log',
    on: ['request-vote', 'append-reply'],
    requirement: '6.27',
    explains: WRONG_LOG,
    hint: 'Store each change of the log, also on the leader, and load it in onStart.',
    check: checkOf((act) => {
      const lost = act.node.storedAtCrashCount < act.node.crashCount ? lostEntry(act) : undefined;
      return lost && forgotten(act.node, lost);
    }),
  },
  {
    id: 'last-entry',
    on: ['request-vote'],
    requirement: '6.20',
    explains: [...WRONG_LOG, PROGRESS.id],
    hint: 'lastLogTerm is the term of the last entry, not the current term.',
    check: figure2('RequestVote, arguments', ({ node, history, message }) => {
      if (message?.type !== 'request-vote') return undefined;
      const end = { index: message.lastLogIndex, term: message.lastLogTerm };
      const isPossible =
        end.index === 0
          ? end.term === 0
          : end.term > 0 && end.term < message.term && history.mayHave(node, end);
      if (isPossible) return undefined;
      const text = `asked for votes with ${formatPosition(end)} as its last one, which it doesn't have`;
      const isTermWrong = end.term >= message.term || end.index === node.stored.index;
      return { text, field: isTermWrong ? 'lastLogTerm' : 'lastLogIndex' };
    }),
  },
];
