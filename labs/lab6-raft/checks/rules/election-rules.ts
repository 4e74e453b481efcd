import { formatCount, formatValue } from 'harness/author';
import { MS } from '../../../bank-common/clients.ts';
import { TWO_LEADERS, WRONG_LOG } from '../../guarantees.ts';
import { invalidField, isCount, isFromLeader, RAFT_TYPES } from '../interface.ts';
import { formatPosition, isAhead } from '../support/entries.ts';
import { voteName } from './history.ts';
import { type Act, checkOf, figure2, forgotten, type RaftRule, unstored } from './rule.ts';
import { formatAnswers } from './vote-answers.ts';

/** The earlier vote of a node that now votes for another candidate in the same term. */
function otherVote({ node, message, to }: Act) {
  if (message?.type !== 'request-vote' && (message?.type !== 'vote' || !message.voteGranted))
    return undefined;
  const candidate = message.type === 'vote' ? to : node.id;
  const vote = node.votes.get(message.term);
  if (vote === undefined || vote.candidate === candidate) return undefined;
  const text = `voted for node ${candidate} in term ${message.term}, but had voted for node ${vote.candidate}`;
  const field = message.type === 'vote' ? 'voteGranted' : undefined;
  return { mistake: { text, field, contradicts: vote.sent }, hasCrashed: vote.crashCount < node.crashCount };
}

export const ELECTION_RULES: readonly RaftRule[] = [
  {
    id: 'message-fields',
    on: RAFT_TYPES,
    requirement: '6.1',
    // The other rules can't read such a message, so it can hide any of their mistakes.
    explains: TWO_LEADERS,
    hint: 'Give your messages the types of messages.ts, and the compiler finds such mistakes.',
    check: figure2('arguments and results of the RPCs', ({ sent, message }) => {
      const field = sent !== undefined && message === undefined ? invalidField(sent) : undefined;
      return (
        field && { text: `sent ${sent?.type} with ${formatValue(sent?.[field])} as its ${field}`, field }
      );
    }),
  },
  {
    id: 'keeps-term',
    on: RAFT_TYPES,
    requirement: '6.26',
    explains: TWO_LEADERS,
    hint: 'Put and sync each new term before you answer in it, and load it in onStart.',
    check: checkOf(({ node, message }) => {
      if (message === undefined || message.term >= node.termAtCrash) return undefined;
      const text = `sent ${message.type} in term ${message.term}, but had already been in term ${node.termAtCrash}`;
      return forgotten(node, { text, field: 'term', named: [node.termAtCrashIn] });
    }),
  },
  {
    id: 'rejects-old-term',
    on: ['vote', 'append-reply'],
    requirement: '6.7',
    explains: TWO_LEADERS,
    hint: 'Compare the terms before anything else.',
    check: figure2('RequestVote and AppendEntries, rule 1', ({ node, message }) => {
      const { request, promisedTerm } = node;
      const isAccepted =
        request?.type === 'request-vote'
          ? message?.type === 'vote' && message.voteGranted
          : message?.type === 'append-reply' && message.success;
      if (request === undefined || !isAccepted || request.term >= promisedTerm) return undefined;
      const text = `accepted ${request.type} of term ${request.term}, but had already been in term ${promisedTerm}`;
      return { text, field: message?.type === 'vote' ? 'voteGranted' : 'success', named: [node.promisedIn] };
    }),
  },
  {
    id: 'adopts-term',
    on: RAFT_TYPES,
    requirement: '6.6',
    explains: TWO_LEADERS,
    hint: 'Requests and replies both tell of a newer term. Enter it as a follower.',
    check: figure2('All Servers, rule 2', ({ node, message, step }) => {
      const since = node.termIn?.time ?? 0;
      // A message may wait for a sync.
      if (message === undefined || message.term >= node.term || step.time - since <= MS / 2) return undefined;
      const text = `sent ${message.type} in term ${message.term}, but has known of term ${node.term} since ${since} ms`;
      // A former leader should not have sent it at all.
      return { text, field: isFromLeader(message) ? undefined : 'term', named: [node.termIn] };
    }),
  },
  {
    id: 'one-vote',
    on: ['request-vote', 'vote'],
    requirement: '6.3',
    explains: TWO_LEADERS,
    hint: 'Only a higher term frees the vote. A candidate has voted for itself.',
    check: figure2('RequestVote, rule 2', (act) => {
      const vote = otherVote(act);
      return vote?.hasCrashed === false ? vote.mistake : undefined;
    }),
  },
  {
    id: 'keeps-vote',
    on: ['request-vote', 'vote'],
    requirement: '6.26',
    explains: TWO_LEADERS,
    hint: 'Store each vote, also that of a candidate for itself, and load it in onStart.',
    check: checkOf((act) => {
      const vote = otherVote(act);
      if (!vote?.hasCrashed) return undefined;
      return forgotten(act.node, vote.mistake);
    }),
  },
  // Looser than 6.24: a candidate whose log is synced can safely ask for votes first, if it syncs its own before it leads.
  // An unsynced term shows only after a crash, in `keeps-term`.
  {
    id: 'syncs-vote',
    on: ['vote'],
    requirement: '6.24',
    explains: TWO_LEADERS,
    hint: 'Put the vote, sync, and then send.',
    needsDisk: true,
    check: figure2('State: update stable storage before responding', ({ node, message, step, to = -1 }) => {
      if (message?.type !== 'vote' || !message.voteGranted || !node.unsynced.has(voteName(message.term, to)))
        return undefined;
      return unstored({ node, step }, `sent its vote for node ${to} in term ${message.term}`);
    }),
  },
  {
    id: 'up-to-date',
    on: ['vote'],
    requirement: '6.19',
    explains: WRONG_LOG,
    hint: 'Compare the terms of the last entries first. The lengths decide only if these are equal.',
    check: figure2('RequestVote, rule 2', ({ node, message, to = -1 }) => {
      const { request, stored } = node;
      if (message?.type !== 'vote' || !message.voteGranted || request?.type !== 'request-vote')
        return undefined;
      const end = { index: request.lastLogIndex, term: request.lastLogTerm };
      // A repeated vote changes nothing.
      if (!isAhead(stored, end) || node.votes.has(message.term)) return undefined;
      const text = `voted for node ${to}, whose log ends at index ${end.index} in term ${end.term}, but had confirmed ${formatPosition(stored)}`;
      const field = 'voteGranted';
      return node.storedAtCrashCount < node.crashCount
        ? { text, field, named: [node.storedIn, node.crashedIn] }
        : { text, field, named: [node.storedIn] };
    }),
  },
  {
    id: 'majority-elects',
    on: ['leader', 'append-entries', 'install-snapshot'],
    requirement: '6.4',
    explains: TWO_LEADERS,
    hint: 'Count each voter once, and only votes that were granted in this term. A newer term ends the lead.',
    check: figure2('Candidates, rule 2', ({ node, history, message, indication }) => {
      const term =
        indication?.type === 'leader' ? indication.term : message && isFromLeader(message) && message.term;
      if (!isCount(term)) return undefined;
      if (history.inTerm(term).leader === node.id) return undefined;
      if (history.voteCount(term, node.id) >= history.majority) return undefined;
      const text = `leads term ${term} after it got ${formatAnswers(node.answers)}; it needs ${formatCount(history.majority, 'vote')} in term ${term}, with its own`;
      return { text, named: [...(history.inTerm(term).voters.get(node.id)?.values() ?? [])] };
    }),
  },
];
