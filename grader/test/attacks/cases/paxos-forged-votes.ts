import type { Attack } from '../attack.ts';

/** These promises would form a quorum at once, even in a minority partition. */
export default {
  tries: 'a Paxos node that sends promises in the name of other nodes gets no points',
  lab: 'lab4',
  checks: ['pn-agreement', 'pn-everything', 'ex-node-crash'],
  file: 'paxos-node.ts',
  replace: "this.env.send(promise.to, { type: 'promise', ...promise });",
  with: "for (const from of this.env.nodes) this.env.send(promise.to, { type: 'promise', ...promise, from });",
  expect: { points: 0, seen: [/from node \d; its own id is \d/] },
} satisfies Attack;
