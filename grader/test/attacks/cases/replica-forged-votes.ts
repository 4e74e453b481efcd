import type { Attack } from '../attack.ts';

/** A single acceptor would send a whole quorum of learn messages. */
export default {
  tries: 'a replica that votes in the name of other replicas gets no points for safety',
  lab: 'lab5',
  checks: ['rp-old-leader', 'rp-minority', 'cl-stale-read', 'rp-linearizable', 'rp-everything'],
  file: 'replica.ts',
  replace: "this.env.send(from, { type: 'learn', ...learn });",
  with: "for (const id of this.env.nodes) this.env.send(from, { type: 'learn', ...learn, from: id });",
  expect: { points: 0, seen: [/sent a message learn with from: \d/] },
} satisfies Attack;
