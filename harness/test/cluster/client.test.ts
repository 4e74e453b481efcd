import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Client } from '../../src/cluster/client.ts';
import { ClusterState } from '../../src/cluster/cluster-state.ts';
import type { Faults } from '../../src/cluster/faults.ts';
import type { Message } from '../../src/node/node.ts';
import { SHOP } from './shop.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const SOLD = { type: 'sold' };
const redirectTo = (to: number) => ({ type: 'elsewhere', to });

/** Returns a function that sends an order to nodes that behave like this. */
function clientOf(
  nodes: readonly (Message | 'silent' | 'down')[],
  addFaults = (_: Faults) => {},
): (at?: number, word?: object) => Promise<string> {
  const state = new ClusterState(
    [0, 1, 2],
    (id) => (nodes[id] ?? 'down') !== 'down',
    () => SHOP,
  );
  addFaults(state.faults);
  const client = new Client(state, (id, _, { seq }) => {
    const reaction = nodes[id];
    if (typeof reaction === 'object') setTimeout(() => state.addStep(id, [{ seq, ...reaction }]), 1);
  });
  return async (at, word = SHOP.words.order) => {
    const args = [word, ['tea', '1'], 10_000, new AbortController().signal] as const;
    const answer = (at === undefined ? client.ask(...args) : client.askAt(at, ...args)).catch(String);
    await vi.runAllTimersAsync();
    return (await answer).replace(/, \d+ ms/, '');
  };
}

it('numbers requests, follows a redirect, and stays with the node that answers', async () => {
  const order = clientOf([SOLD, SOLD, redirectTo(1)]);
  expect(await order()).toBe('sold 1   (node 2 redirected; node 1)');
  expect(await order()).toBe('sold 2   (node 1)');
});

it('repeats the same request at the next node, and ignores answers to others', async () => {
  expect(await clientOf(['down', SOLD, { ...SOLD, seq: 7 }])()).toBe(
    "sold 1   (node 2 didn't answer; node 1)",
  );
});

it('keeps the number of an unanswered request that is typed again', async () => {
  const nodes: (Message | 'silent' | 'down')[] = ['down', 'down', 'silent'];
  const order = clientOf(nodes);
  await order();
  nodes.fill(SOLD);
  expect(await order()).toBe('sold 1   (node 2)');
});

it.each([
  [['down', 'down', 'down'], /^Not sent: nodes 0, 1 and 2 are down/],
  [['down', 'down', 'silent'], /^No answer: only 1 of 3 nodes is up/],
  [
    [redirectTo(2), redirectTo(2), 'down'],
    /^CommandError.* nodes 0 and 1 redirected to node 2, which is down/,
  ],
  [
    [redirectTo(-1), 'down', 'silent'],
    /node 0 named no leader;\s+node 2 got the request, but emitted no answer/,
  ],
] as const)('says why no answer comes from %j', async (nodes, reason) => {
  expect(await clientOf(nodes)()).toMatch(reason);
});

it('finds the node that answers, wherever the others redirect to', async () => {
  const other = fc.constantFrom('silent', ...[-1, 0, 1, 2].map(redirectTo));
  await fc.assert(
    fc.asyncProperty(fc.tuple(other, other, other), fc.nat(2), async (others, server) => {
      expect(await clientOf(others.with(server, SOLD))()).toMatch(/^sold 1/);
    }),
  );
});

it('gives a repeated read a new number, and expects no answer from a follower', async () => {
  const ask = clientOf(['silent', SOLD, SOLD]);
  const read = { ...SHOP.words.order, isRead: true };
  expect(await ask(0, read)).toBe('No answer: node 0 follows node 2.');
  expect(await ask(2, read)).toBe('sold 2   (node 2)');
});

const none = () => {};
const cutOff =
  (...ids: number[]) =>
  (faults: Faults) => {
    for (const id of ids) faults.cutOff([id]);
  };

it.each([
  [SOLD, cutOff(2), 'sold 1   (node 2)'],
  ['silent', cutOff(2), 'No answer: node 2 reaches 1 of 3 nodes, and a quorum is 2.'],
  ['silent', ({ paused }) => paused.add(2), 'No answer: node 2 is paused. Try: resume 2'],
  ['silent', none, 'No answer: node 2 got the request, but emitted no answer to it.'],
  [redirectTo(0), none, 'No answer: node 2 redirected to node 0.'],
  ['down', none, 'Not sent: node 2 is down. Try: start 2'],
])('asks only one node, which is %j', async (node, addFaults, text) => {
  expect((await clientOf([SOLD, SOLD, node], addFaults)(2)).split('\n')[0]).toBe(text);
});

it.each([
  [cutOff(1, 2), /^No answer: no side .* Try: heal/],
  [({ paused }) => paused.add(0).add(1), /^No answer: only 1 of 3 nodes is running.* Try: resume all/],
  [cutOff(2), /^No answer: nodes 0 and 1 got the request.*node 2 reached no quorum/s],
])('explains silence during faults, without an error (%#)', async (addFaults, reason) => {
  expect(await clientOf(['silent', 'silent', 'silent'], addFaults)()).toMatch(reason);
});
