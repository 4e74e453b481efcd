/** A check that has failed with a stall cuts its later waits short. */
import { expect, it } from 'vitest';
import { judgeTexts } from '../judge/judge-texts.ts';

const submission = `
import { Node } from 'harness/student';

export class Subject extends Node {
  ticks = 0;
  override onStart() {
    this.env.setTimer('tick', 1);
  }
  override onTimer() {
    this.ticks++;
    this.env.setTimer('tick', 1);
  }
  override onMessage() {}
}
`;

const checks = `
  import { fc, labTest, property, ruleMonitor, simulate } from 'harness/author';
  const AGREEMENT = { id: 'agreement', title: 'Agreement', kind: 'safety' };
  const RISKY = { id: 'risky', requirement: '1.1', explains: ['agreement'], hint: '', check: () => ({ text: 'wrong', handlers: [] }) };
  const isLate = (run) => run.read(0, 'ticks') > 2000;
  function waiting({ goal = () => 'never', isHarmed = () => false, rules = [], maxSteps, waitsInFull }) {
    let first;
    return property([fc.uuid()], (_, value) => {
      first ??= value;
      const run = simulate({ maxSteps, waitsInFull, node: (student, env) => new student.Subject(env), monitors: [ruleMonitor({}, () => {}, rules)] });
      run.start();
      run.expectAlways(AGREEMENT, () => true);
      run.expectEventually('Progress', () => {
        run.expectNow(AGREEMENT, () => value === first || !isHarmed(run) || 'two values');
        return goal(run);
      }, { within: 3000 });
    }, { runs: 5 });
  }
  labTest('stuck', waiting({}));
  labTest('out-of-steps', waiting({ maxSteps: 2500 }));
  labTest('slow', waiting({ goal: (run) => isLate(run) || 'not yet' }));
  labTest('at-the-deadline', waiting({ isHarmed: (run) => run.time >= 3000 }));
  labTest('after-a-dangerous-step', waiting({ isHarmed: isLate, rules: [RISKY] }));
  labTest('in-full', waiting({ isHarmed: isLate, waitsInFull: true }));
  labTest('after-progress', waiting({ isHarmed: isLate, goal: (run) => 'only ' + (run.read(0, 'ticks') >> 7) }));
`;

const judged = await judgeTexts(submission, checks, { job: { skipsExplaining: true } });

it.each(['stuck', 'out-of-steps'])('makes all runs, but waits out only the first: %s', (id) => {
  expect(judged.outcome(id)).toMatchObject({ verdict: 'fail', runs: 5 });
  expect(judged.outcome(id)?.failure?.run?.steps).toBeGreaterThan(2500);
  expect(judged.outcome(id)?.steps).toBeLessThan(5000);
});

it('passes slow code', () => {
  expect(judged.outcome('slow')?.verdict).toBe('pass');
});

it.each(['at-the-deadline', 'after-a-dangerous-step', 'after-progress', 'in-full'])(
  'finds late harm: %s',
  (id) => {
    expect(judged.outcome(id)?.failure?.guarantee?.id).toBe('agreement');
  },
);
