import { expect, it } from 'vitest';
import { judgeTexts } from './judge-texts.ts';

const SUBJECT = `import { Node } from 'harness/student';
export class Subject extends Node {
  count = 0;
  onStart() { this.env.send(0, { type: 'ping' }); }
  onMessage() { this.count++; }
}`;
const CHECKS = `import { labTest, simulate } from 'harness/author';
labTest('pings', () => {
  const run = simulate({ nodes: 1, node: (student, env) => new student.Subject(env) });
  run.start();
  run.runFor(100);
});`;
const replays = { pings: [{ values: [], lost: [], stopAtViolation: false }] };

it('traces a run that passes, with the states of its nodes', async () => {
  const { outcome } = await judgeTexts(SUBJECT, CHECKS, { job: { replays, tracesReplays: true } });
  expect(outcome('pings')).toMatchObject({
    verdict: 'pass',
    trace: { steps: [{ event: { type: 'start' } }, { details: { state: { count: expect.anything() } } }] },
  });
});
