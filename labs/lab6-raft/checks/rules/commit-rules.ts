import { formatRequest } from '../../../bank-common/format-order.ts';
import { unreadableResult } from '../../../bank-common/reply-form.ts';
import { isSameValue } from '../../../bank-common/values.ts';
import { PROGRESS, WRONG_LOG } from '../../guarantees.ts';
import { isCount, toValue } from '../interface.ts';
import { formatPosition, START } from '../support/entries.ts';
import { commandName } from './history.ts';
import { type Act, checkOf, figure2, handlerOf, type RaftRule, unstored } from './rule.ts';

function appliedIndex({ indication }: Act): number | undefined {
  return indication?.type === 'apply' && isCount(indication.index) ? indication.index : undefined;
}

/** An index that a leader applies or announces although it is not committed. A single node needs no messages. */
function earlyCommit(
  act: Act,
): { readonly index: number; readonly term: number; readonly isOnMajority: boolean } | undefined {
  const { node, history, message } = act;
  const index =
    message?.type === 'append-entries' ? message.leaderCommit : node.isLeader ? appliedIndex(act) : 0;
  if (index === undefined || index <= history.committed.index || history.majority === 1) return undefined;
  const term = message?.term ?? node.term;
  return { index, term, isOnMajority: index <= history.replicated(term, history.majority) };
}

/** The field that shows how far the node has committed. */
function commitField({ message }: Act): string {
  return message ? 'leaderCommit' : 'index';
}

export const COMMIT_RULES: readonly RaftRule[] = [
  {
    id: 'commits-on-majority',
    on: ['append-entries', 'apply'],
    requirement: '6.15',
    explains: WRONG_LOG,
    hint: 'matchIndex starts at 0 in each term. Only a successful reply of this term raises it, to the index in that reply.',
    check: figure2('Leaders, rule 4', (act) => {
      const early = earlyCommit(act);
      if (early === undefined || early.isOnMajority) return undefined;
      const text = `committed entry ${early.index}, which no majority has confirmed in term ${early.term}`;
      return { text, field: commitField(act) };
    }),
  },
  {
    id: 'commits-own-term',
    on: ['append-entries', 'apply'],
    requirement: '6.16',
    explains: WRONG_LOG,
    hint: 'Count replicas only for an entry of the current term. Earlier entries are committed with it.',
    check: figure2('Leaders, rule 4; see Figure 8', (act) => {
      const early = earlyCommit(act);
      if (!early?.isOnMajority) return undefined;
      const position = act.history.entries.at(act.history.inTerm(early.term).end, early.index);
      if (position === undefined) return undefined;
      const text = `committed ${formatPosition(position)} by counting replicas, but leads term ${early.term}`;
      return { text, field: commitField(act) };
    }),
  },
  // Looser than 6.25: a leader can safely send entries before it has synced them, if it doesn't count its own copy yet.
  {
    id: 'leader-syncs',
    on: ['apply'],
    requirement: '6.25',
    explains: WRONG_LOG,
    hint: 'The leader counts toward a majority only with entries that it has synced.',
    needsDisk: true,
    check: figure2('State: the log is persistent', (act) => {
      const index = appliedIndex(act);
      if (index === undefined || !act.node.unsynced.has(commandName(toValue(act.indication?.command))))
        return undefined;
      const position = act.history.countedCopy(act.node, index);
      return position && unstored(act, `counted its own copy of ${formatPosition(position)}`);
    }),
  },
  {
    id: 'applies-in-order',
    on: ['apply', 'restore'],
    requirement: '6.18',
    explains: WRONG_LOG,
    hint: 'Apply the entry after lastApplied, until lastApplied reaches commitIndex. Neither ever decreases.',
    check: figure2('All Servers, rule 1', (act) => {
      const { node, history, indication, step } = act;
      if (indication?.type === 'restore' && Number(indication.index) < node.applied)
        return {
          text: `went back from entry ${node.applied} to a snapshot up to ${indication.index}`,
          quotes: '6.34',
          named: [node.appliedIn],
        };
      const index = appliedIndex(act);
      if (index === undefined || index === node.applied + 1) return undefined;
      // No-ops need no indication, and an entry may hold a batch of requests.
      const isNoOp = (at: number): boolean =>
        history.entries.get(history.entries.at(history.committed, at) ?? START)?.val.noop !== false;
      const isBatch = step.effects.some(
        (one) =>
          one.type === 'emit' &&
          one.indication.index === index &&
          !isSameValue(toValue(one.indication.command), toValue(indication?.command)),
      );
      const isAllowed =
        index > node.applied
          ? isNoOp(node.applied + 1) && isNoOp(index - 1)
          : index === node.applied && isBatch;
      if (isAllowed) return undefined;
      const text = `applied entry ${index}, but the next one was ${node.applied + 1}`;
      return { text, field: 'index', named: [node.appliedIn] };
    }),
  },
  {
    id: 'applies-committed',
    on: ['apply'],
    requirement: '6.17',
    explains: WRONG_LOG,
    hint: 'A follower commits up to leaderCommit, but not beyond the last entry that this message has confirmed.',
    check: figure2('AppendEntries, rule 5', (act) => {
      const { node, history, indication, step } = act;
      const index = appliedIndex(act);
      if (index === undefined || node.isLeader || index === node.applied || history.majority === 1)
        return undefined;
      const end = history.committed;
      const val = toValue(indication?.command);
      if (index > end.index) {
        const text = `applied ${formatRequest(val)} in entry ${index}, which is not committed`;
        // At a restart, no `leaderCommit` has arrived that it could have misread.
        return { text, quotes: step.event.type === 'start' ? '6.27' : undefined };
      }
      const known = history.entries.get(history.entries.at(end, index) ?? START);
      if (known === undefined || known.val.noop || isSameValue(known.val, val)) return undefined;
      const text = `applied ${formatRequest(val)} in entry ${index}, but the committed one is ${formatRequest(known.val)}`;
      return { text, field: 'command', quotes: '6.18' };
    }),
  },
  {
    id: 'redirects-elsewhere',
    on: ['redirect'],
    requirement: '6.10',
    explains: [],
    hint: 'A leader that steps down knows no leader until it hears from one.',
    check: (step, { node, indication, effect }) =>
      indication?.leader === node.id && !node.isLeader
        ? {
            text: 'doesn’t lead, but redirected a client to itself',
            handlers: [handlerOf(step)],
            effect,
            field: 'leader',
            named: [node.termIn],
          }
        : undefined,
  },
  {
    id: 'replies-after-applying',
    on: ['reply'],
    requirement: '6.9',
    explains: WRONG_LOG,
    hint: 'Answer when the client’s own command is applied. Another leader may have put a different one at its index.',
    check: figure2('Leaders, rule 2', ({ history, indication, step }) => {
      if (indication?.type !== 'reply') return undefined;
      const name = commandName({
        clientId: Number(indication.clientId),
        clientSeq: Number(indication.clientSeq),
      });
      // With a read index, a `balance` needs no entry and no session. Linearizability judges its answer.
      if (history.appliedCommands.has(name) || !history.writes.has(name)) return undefined;
      const isAppliedNow = step.effects.some(
        (one) => one.type === 'emit' && commandName(toValue(one.indication.command)) === name,
      );
      return isAppliedNow ? undefined : `answered request ${name}, which no node has applied`;
    }),
  },
  {
    id: 'reply-form',
    on: ['reply'],
    requirement: '6.9',
    explains: [PROGRESS.id],
    hint: 'A reply has the result that the bank returned.',
    check: checkOf(({ indication }) => indication && unreadableResult(indication)),
  },
];
