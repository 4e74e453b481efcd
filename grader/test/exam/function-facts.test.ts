import type { TraceStep } from 'harness/trace';
import { expect, it } from 'vitest';
import { factsOf } from '../../src/term/exam/function-facts.ts';

const files = [
  {
    path: 'a.ts',
    text: `class A {
  vote(): void {
    count(this);
  }
  onMessage(): void {
    if (true) this.vote();
    this.vote();
  }
}
function count(a: A): void { recount(a); }
`,
  },
  { path: 'b.ts', text: 'new A().vote();\nconst devote = () => pivote();\n' },
];
const vote = { path: 'a.ts', name: 'A.vote', line: 2, endLine: 4 };
const onMessage = { path: 'a.ts', name: 'A.onMessage', line: 5, endLine: 8 };

const step = (step: number, type: string, more: Partial<TraceStep> = {}): TraceStep => ({
  step,
  time: step,
  node: 0,
  event: { type: 'deliver', from: 1, message: { type } },
  effects: [{ type: 'emit', indication: { type: 'voted', by: step } }],
  clock: [step],
  details: { handler: 'A.onMessage' },
  ...more,
});
const byVote = { details: { handler: 'A.onMessage', asked: [{ fn: 'A.vote', line: 4, column: 1 }] } };
const steps = [step(1, 'x', { effects: [] }), step(2, 'x', byVote), step(3, 'x', byVote), step(4, 'y')];
const trace = { schema: 'trace/1' as const, nodes: [0], length: 4, steps };
const runs = [{ title: 'a vote', run: { scenario: 'oral-vote', change: {}, trace } }];

it('lists the calls of a function and its first step with an effect', () => {
  expect(factsOf(vote, files, runs)).toEqual([
    'vote(…) is in a.ts:6, a.ts:7, b.ts:1.',
    expect.stringMatching(/“a vote”: 2\. .*gets x.*voted\(by: 2\)$/),
  ]);
  expect(factsOf(onMessage, files, runs)).toEqual([expect.stringMatching(/gets x.*voted\(by: 2\)$/)]);
});
