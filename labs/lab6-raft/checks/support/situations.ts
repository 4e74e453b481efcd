import type { NodeId, ObservedStep, Situation } from 'harness/author';
import { bankSituations } from '../../../bank-common/situations.ts';
import { type Position, type RaftMessage, toRaftMessage } from '../interface.ts';
import type { History } from '../rules/history.ts';
import { isAhead, positionsIn, START } from './entries.ts';

type Test = Situation['isReachedBy'];

/** A follower has replaced entries. `from` and `to` are the ends of its log. */
interface Cut {
  readonly from: Position;
  readonly to: Position;
  /** Its term stayed the same, so only the log had to be stored. */
  readonly knewTerm: boolean;
}

/** What the random runs must reach. The audit counts how often they do. `history` ends before the step. */
export function situationsOf(history: History): readonly Situation[] {
  const onMessage =
    (test: (message: RaftMessage, node: NodeId, from: NodeId) => boolean): Test =>
    ({ node, event }) => {
      const message = event.type === 'deliver' ? toRaftMessage(event.message) : undefined;
      return event.type === 'deliver' && message !== undefined && test(message, node, event.from);
    };
  const secondCandidate = (hasCrashed: boolean): Test =>
    onMessage(({ type, term }, node, from) => {
      const { votes, crashCount } = history.of(node);
      const vote = type === 'request-vote' && term >= history.of(node).term ? votes.get(term) : undefined;
      return vote !== undefined && vote.candidate !== from && vote.crashCount < crashCount === hasCrashed;
    });
  const onCut = (test: (cut: Cut) => boolean): Test => {
    const logs = new Logs(history);
    return (step) => {
      const cut = logs.add(step);
      return cut !== undefined && test(cut);
    };
  };
  const all: readonly (readonly [string, string, Test])[] = [
    ['6.3', 'a second candidate asks a voter', secondCandidate(false)],
    [
      '6.4',
      'a vote arrives twice',
      onMessage(
        ({ type, term }, node, from) =>
          type === 'vote' && history.inTerm(term).voters.get(node)?.has(from) === true,
      ),
    ],
    [
      '6.8',
      'a confirmation of an earlier term reaches a leader',
      onMessage(
        (message, node) =>
          message.type === 'append-reply' &&
          message.success &&
          history.of(node).isLeader &&
          message.term < history.of(node).term,
      ),
    ],
    [
      '6.7',
      'a request of an earlier term arrives, and its sender leads again',
      onMessage(({ type, term }, node, from) => {
        const sender = history.of(from);
        return (
          type === 'append-entries' &&
          sender.isLeader &&
          term < sender.term &&
          history.of(node).term === sender.term
        );
      }),
    ],
    [
      '6.24',
      'a node votes in a term that it had entered before',
      ({ node, effects }) =>
        effects.some(
          (one) =>
            one.type === 'send' &&
            one.message.voteGranted === true &&
            one.message.term === history.of(node).term &&
            !history.of(node).votes.has(history.of(node).term),
        ),
    ],
    ['6.13', 'a log is cut, and gets shorter', onCut(({ from, to }) => to.index < from.index)],
    [
      '6.13',
      'a log is cut, and only its entries change',
      onCut(({ from, to, knewTerm }) => knewTerm && to.index === from.index),
    ],
    ['6.20', 'a log is cut, and its last term falls', onCut(({ from, to }) => to.term < from.term)],
    [
      '6.13',
      'entries arrive after later ones',
      onMessage(
        (message, node) =>
          message.type === 'append-entries' &&
          message.entries.length > 0 &&
          message.prevLogIndex + message.entries.length <
            (history.inTerm(message.term).confirmed.get(node) ?? 0),
      ),
    ],
    [
      '6.16',
      'an entry of an earlier term is on a majority, and not committed',
      ({ node }) => {
        const { isLeader, term } = history.of(node);
        return isLeader && history.replicated(term, history.majority) > history.committed.index;
      },
    ],
    [
      '6.19',
      'a candidate has a longer log that is less up-to-date',
      onMessage((message, node) => {
        const { stored } = history.of(node);
        return (
          message.type === 'request-vote' &&
          message.lastLogIndex > stored.index &&
          message.lastLogTerm < stored.term
        );
      }),
    ],
    [
      '6.25',
      'a node crashes in a handler that stores',
      ({ effects, done }) => done < effects.length && effects.some(({ type }) => type === 'put'),
    ],
    ['6.26', 'a second candidate asks a voter after its crash', secondCandidate(true)],
    ['6.27', 'a node gets entries where its log was cut, and crashes', crashAfterRefill(history)],
    [
      '6.34',
      'a snapshot arrives after later entries',
      onMessage(
        (message, node) =>
          message.type === 'install-snapshot' &&
          isAhead(history.of(node).stored, positionsIn(message)[0] ?? START),
      ),
    ],
  ];
  return [
    ...all.map(([requirement, title, isReachedBy]) => ({ requirement, title, isReachedBy })),
    ...bankSituations({ repeat: '6.28', older: '6.29', read: '6.30' }),
  ];
}

function crashAfterRefill(history: History): Test {
  const logs = new Logs(history);
  const cuts = new Map<NodeId, Cut>();
  return (step) => {
    const cut = logs.add(step) ?? cuts.get(step.node);
    if (cut === undefined) return false;
    cuts.set(step.node, cut);
    const { index } = logs.endOf(step.node);
    return step.event.type === 'crash' && index > cut.to.index && index <= cut.from.index;
  };
}

/** The end of each log, as far as its node has sent or confirmed it. */
class Logs {
  private readonly ends = new Map<NodeId, Position>();

  constructor(private readonly history: History) {}

  endOf(node: NodeId): Position {
    return this.ends.get(node) ?? START;
  }

  add({ node, effects, done }: ObservedStep): Cut | undefined {
    const { entries } = this.history;
    const { isLeader, term } = this.history.of(node);
    if (isLeader) this.ends.set(node, this.history.inTerm(term).end);
    const from = this.endOf(node);
    for (const effect of effects.slice(0, done)) {
      const reply = effect.type === 'send' ? toRaftMessage(effect.message) : undefined;
      if (reply?.type !== 'append-reply' || !reply.success) continue;
      const to = entries.at(this.history.inTerm(reply.term).end, reply.matchIndex);
      if (to === undefined || entries.contains(from, to)) continue;
      this.ends.set(node, to);
      if (!entries.contains(to, from)) return { from, to, knewTerm: term === reply.term };
    }
    return undefined;
  }
}
