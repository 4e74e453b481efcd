import { expect, it } from 'vitest';
import {
  withCoursePassages,
  withoutCoursePassages,
  withPassages,
} from '../../src/authoring/handout/course-passages.ts';
import { withPublicPoints } from '../../src/authoring/learn/contents.ts';
import { nextLab } from '../../src/cli/student/start.ts';
import { formatScore } from '../../src/feedback/terminal/score-text.ts';
import { readPages } from '../documentation/pages.ts';
import { COURSE_TALK } from './course-talk.ts';

it('keeps marked passages only for a course', () => {
  const page = 'A<!--course--> b<!--/course-->.\n\n<!--course-->\n## C\n\nD\n<!--/course-->\n\nE\n';
  expect(withCoursePassages(page)).toBe('A b.\n\n## C\n\nD\n\nE\n');
  expect(withoutCoursePassages(page)).toBe('A.\n\nE\n');
});

it.each(readPages('docs/for-students', 'labs', 'grader/handout/learner-readme.md'))(
  '$path marks all that needs a course',
  ({ text }) => {
    expect(withoutCoursePassages(withPassages(text, 'terminal')).match(COURSE_TALK)).toBeNull();
  },
);

it('gives all points to the public checks, and keeps a bonus apart', () => {
  const expected = [{ points: 50 }, { points: 25 }, { points: 25, hidden: true }, { points: 5, bonus: true }];
  const lab = withPublicPoints({ expected, hiddenPoints: 25 } as never);
  expect([lab.expected.map(({ points }) => points), lab.hiddenPoints]).toEqual([[67, 33, 0, 5], 0]);
});

it('names no pass mark without a course', () => {
  const score = {
    points: 64,
    of: 100,
    outlook: 'failed',
    hiddenNotRun: 0,
    passAbove: 99,
    passAt: 100,
    checks: [],
  } as const;
  expect(formatScore({ ...score, isSelfStudy: true })).toBe('64 of 100 points.');
  expect(formatScore(score)).toContain('You need at least 100');
});

it.each([
  ['the first lab at the start', [0, 0, 0, 0], [], 1],
  ['the lab that she last worked on', [5, 0, 9, 0], [], 3],
  ['the next open lab after a finished one', [0, 9, 5, 0], [2, 3], 4],
  ['a skipped lab after the last one', [5, 0, 0, 9], [1, 4], 2],
  ['nothing when all are done', [1, 2, 3, 4], [1, 2, 3, 4], undefined],
])('suggests %s', (_, times, done: number[], next) => {
  const standings = times.map((workedAt, i) => ({ lab: i + 1, workedAt, isDone: done.includes(i + 1) }));
  expect(nextLab(standings as never)).toBe(next);
});
