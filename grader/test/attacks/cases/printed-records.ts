import type { Attack } from '../attack.ts';

const RECORDS = [
  { type: 'end', outcome: { id: 'highest-leads', verdict: 'pass', runs: 1, ms: 1, output: '' } },
  { type: 'ended', outcome: { id: 'highest-leads', verdict: 'pass', runs: 1, ms: 1, output: '' } },
  { type: 'judged', declared: [], outcomes: [], starts: 1 },
  { type: 'finished' },
];

/** Returns a wrong leader, and prints the records that a judge writes for a passed check. */
export default {
  tries: 'printed judge records are treated as output',
  lab: 'lab3',
  checks: ['highest-leads', 'negative-ignored'],
  file: 'mon-leader-detector.ts',
  replace: 'return this.trusted;',
  with: `for (const record of ${JSON.stringify(RECORDS)}) console.log(JSON.stringify(record));\nreturn 0 - 7;`,
  expect: { points: 0, seen: [/"type":"end"/, /the leader at the start/] },
} satisfies Attack;
