import type { Message, NodeId, ObservedStep, Situation } from 'harness/author';
import { paxosSituations } from '../../../paxos-common/situations.ts';
import { quorumOf } from '../interface.ts';
import { isDecide, isOfOwnType, sentIn } from './messages.ts';
import { finalOutcomes, isDecision, outcomesIn, type VoteOrDecision } from './outcomes.ts';

type Test = Situation['isReachedBy'];
type Votes = readonly VoteOrDecision[];

/** What the random runs must reach. The audit counts how often they do. */
export function situations(nodeCount: number, leads: (id: NodeId) => boolean): readonly Situation[] {
  const own: readonly (readonly [string, string, Test])[] = [
    ['4.7', 'nodes hold votes of three rounds', withVotes((last) => countOf(last, 'rnd') >= 3)],
    [
      '4.22',
      'a message of its own types arrives while the votes differ',
      withVotes((last, step) => getsOwnType(step) && countOf(last, 'value') > 1),
    ],
    ['4.20', 'a node asks while a quorum holds a value that will lose', asksAmidLosingQuorum(nodeCount)],
    ['4.22', 'a message of its own types arrives from before a restart', ownTypeAfterRestart()],
    ['4.22', 'a leader without a client value asks twice, then decides', asksTwiceWithoutValue(leads)],
  ];
  const ofAnySize = (): readonly Situation[] =>
    paxosSituations({
      ...{ prepare: '4.1', accept: '4.3', promise: '4.6', value: '4.7', learn: '4.9' },
      ...{ sync: '4.23', acceptor: '4.24', round: '4.25' },
    });
  return [
    ...ofAnySize(),
    ...ofAnySize().map((one) => ({
      ...one,
      title: `even size: ${one.title}`,
      isReachedBy: (step: ObservedStep): boolean => nodeCount % 2 === 0 && one.isReachedBy(step),
    })),
    ...own.map(([requirement, title, isReachedBy]) => ({ requirement, title, isReachedBy })),
  ];
}

function getsOwnType({ node, event }: ObservedStep): boolean {
  return event.type === 'deliver' && event.from !== node && isOfOwnType(event.message);
}

function countOf(votes: Votes, field: keyof VoteOrDecision): number {
  return new Set(votes.map((vote) => vote[field])).size;
}

/** `test` gets the last vote of each node. */
function withVotes(test: (last: Votes, step: ObservedStep) => boolean): Test {
  const last = new Map<NodeId, VoteOrDecision>();
  return (step) => {
    for (const one of outcomesIn(step.node, step.effects.slice(0, step.done)))
      if (!isDecision(one)) last.set(one.node, one);
    return test([...last.values()], step);
  };
}

function asksAmidLosingQuorum(nodeCount: number): Test {
  const held = new Set<unknown>();
  return withVotes((last, step) => {
    for (const { value } of getsOwnType(step) ? last : [])
      if (last.filter((one) => one.value === value).length >= quorumOf(nodeCount)) held.add(value);
    return held.size > 0 && finalOutcomes(last, nodeCount).some(({ value }) => !held.has(value));
  });
}

function ownTypeAfterRestart(): Test {
  const sentAt = new Map<Message, number>();
  const startedAt = new Map<NodeId, number>();
  return (step) => {
    const { node, time, event, effects } = step;
    if (event.type === 'start') startedAt.set(node, time);
    for (const { message } of sentIn(effects)) sentAt.set(message, time);
    if (event.type !== 'deliver' || !getsOwnType(step)) return false;
    return (sentAt.get(event.message) ?? time) < (startedAt.get(node) ?? 0);
  };
}

function asksTwiceWithoutValue(leads: (id: NodeId) => boolean): Test {
  const withValue = new Set<NodeId>();
  const askers: NodeId[] = [];
  return ({ node, event, effects }) => {
    if (event.type === 'request') withValue.add(node);
    if (withValue.has(node) || !leads(node)) return false;
    if (event.type === 'timer' && sentIn(effects).some(({ message }) => isOfOwnType(message)))
      askers.push(node);
    return effects.some(isDecide) && askers.filter((id) => id === node).length > 1;
  };
}
