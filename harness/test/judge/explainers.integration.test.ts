import { expect, it } from 'vitest';
import { judgeTexts } from './judge-texts.ts';

const NODE = 'export class Subject { onStart() {} }';

const checks = (declarations: string): string =>
  `import { expect, labTest, scenariosOf, simulate } from 'harness/author';
  function start(step) {
    simulate({ nodes: 1, node: (student) => new student.Subject(), explainers: [{ step }] }).start();
  }
  const blames = () => ({ rule: 'silent', requirement: '1.1', text: 'said nothing', handlers: [] });
  ${declarations}`;

it('leaves explainers out of a run that passes, and asks them when a run fails', async () => {
  const { verdicts, outcome } = await judgeTexts(
    NODE,
    checks(`labTest('passes', () => start(() => { throw new Error('asked'); }));
      labTest('fails', () => { start(blames); expect(1, 'the number').toBe(2); });`),
  );
  expect(verdicts).toEqual({ passes: 'pass', fails: 'fail' });
  expect(outcome('fails')?.failure?.run?.firstViolation?.rule).toBe('silent');
});

it("keeps explainers in a student's scenario that requires their rule", async () => {
  const { verdicts } = await judgeTexts(
    NODE,
    checks(`scenariosOf('part')('strict', () => start(blames), { requires: ['1.1'] });`),
    { job: { ids: ['test-strict'] } },
  );
  expect(verdicts).toEqual({ 'test-strict': 'fail' });
});
