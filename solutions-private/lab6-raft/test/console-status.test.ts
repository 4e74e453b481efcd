import { expect, it } from 'vitest';
import cluster from '../../../labs/lab6-raft/cluster.ts';

const emit = (indication) => ({ type: 'emit', indication });
const WINS = emit({ type: 'leader', term: 1 });
const REDIRECTS = emit({ type: 'redirect', clientId: 1, clientSeq: 1, leader: -1 });
const HEARTBEAT = {
  type: 'send',
  to: 1,
  message: { type: 'append-entries', term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 },
};

it.each([
  ['has won', [WINS], 0],
  ['redirects clients in the term that it won', [WINS, HEARTBEAT, REDIRECTS], undefined],
  ['redirected clients before it won', [REDIRECTS, WINS], 0],
  ['goes on with its heartbeats after a redirect', [WINS, REDIRECTS, HEARTBEAT], 0],
])('says whether a node leads that %s', (_, effects, leader) => {
  const { observe, leaderOf } = cluster.console({ nodes: [0, 1, 2] });
  for (const [time, effect] of effects.entries())
    observe({ node: 0, time, event: { type: 'timer', name: 'tick' }, effects: [effect], done: 1 });
  expect(leaderOf(0)).toBe(leader);
});

it('shows two leaders while the old one has not heard of the new term', () => {
  const { observe, leaderOf } = cluster.console({ nodes: [0, 1, 2] });
  for (const node of [0, 1]) {
    const effects = [emit({ type: 'leader', term: node + 1 })];
    observe({ node, time: node, event: { type: 'timer', name: 'tick' }, effects, done: 1 });
  }
  expect([leaderOf(0), leaderOf(1)]).toEqual([0, 1]);
});
