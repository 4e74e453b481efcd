import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { gradesOf } from '../../src/course/policy/grades/grades.ts';
import { releasedScore } from '../../src/term/gradebook/grades/score.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { labGradeSection } from '../../src/term/status/personal/lab-grade-section.ts';
import { scoresPage } from '../../src/term/status/personal/scores-page.ts';
import { LABS, policies, pushes } from '../course/policy/arbitraries.ts';
import { Uploads } from '../gradebook/doubt.ts';
import { course2020, exemption, inMode, recordOf } from '../gradebook/records.ts';

afterEach(() => vi.useRealTimers());

const textOf = (course, scores) => labGradeSection(course, new Map(Object.entries(scores))).join('\n');

it('shows the grade of the gradebook under each policy, once all labs are released', () => {
  fc.assert(
    fc.property(policies, pushes, fc.subarray(LABS), ({ course }, work, exempt) => {
      const { labs, grade } = gradesOf(course, recordOf(work, { exemptions: exempt.map(exemption) }));
      const text = textOf(course, Object.fromEntries(labs.map((one) => [one.lab, releasedScore(one)])));
      expect(/## Lab grade: (.*)/.exec(text)?.[1]).toBe(grade.grade?.toFixed2());
    }),
    { seed: 1, numRuns: 100 },
  );
});

it('leaves out labs that are not released, and charges the days of pass/fail labs', () => {
  const scores = {
    lab1: { points: '100', days: 4 },
    lab3: { points: '90', days: 3 },
    lab4: { points: '80' },
  };
  expect(textOf(course2020, scores)).toBe(`
## Lab grade so far: 74.00

- Lab 3 (weight 20): 90
- Lab 4 (weight 30): 80
- Weighted mean: 84.00
- Deduction for 2 extra days: 10.00

This leaves out the points and late days of labs that are not released yet: Lab 2, Lab 5.
You need a lab grade of more than 60, and must also pass each required lab. RULES.md lists all conditions for passing the course.`);
});

it("doesn't deduct again what a lab's score has lost", () => {
  expect(textOf(inMode('lab-score'), { lab3: { points: '80', days: 7, deducted: '10' } })).toContain(
    'so far: 80.00\n\n- Lab 3 (weight 20): 80 after a deduction of 10 for extra days\n- Weighted mean: 80.00\n\n',
  );
});

it('warns of the deduction before any lab with points is released', () => {
  expect(textOf(course2020, { lab1: { points: '100', days: 5 } })).toBe('');
  expect(textOf(course2020, { lab1: { points: '100', days: 6 } })).toContain(
    'Deduction from the lab grade so far, for 1 extra day: 5.00',
  );
});

it('ignores drafts, and keeps its scores over time', () => {
  const term = new Uploads().upload('lab3', '2020-02-05T12:00', 80).at('2020-02-07T12:00');
  release(term.book(), { lab: 'lab3', by: 'ta', at: '2020-02-07T11:00:00Z', reveal: false }, { early: true });
  term.at('2020-02-26T12:00').upload('lab4', '2020-02-25T12:00', 90);
  const page = scoresPage(term.book(), term.ada());
  expect(page).toContain('## Lab grade so far: 80.00');
  term.grade(term.uploads[1], 30).decide('points', 'lab3', '5');
  expect(scoresPage(term.book(), term.ada())).toBe(page);
  expect(scoresPage(term.at('2020-06-01T12:00').book(), term.ada())).toContain(
    page.slice(page.indexOf('## Your deadlines')),
  );
});
