import { Chalk } from 'chalk';
import { describe, expect, it } from 'vitest';
import { describeLab } from '../../../src/cli/student/describe.ts';
import { exitCode } from '../../../src/cli/student/lab.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { readCourse } from '../../../src/course/policy/course.ts';
import { resultOf } from '../../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../../gradebook/records.ts';

const lab = readLab(3);
const paper = { width: 100, colour: new Chalk({ level: 0 }) };

describe('the description of a lab', () => {
  it('lists its parts, points, deadline and commands', () => {
    const text = describeLab(lab, course2020, paper);
    expect(text).toMatch(/^Lab 3: /);
    for (const { title } of lab.manifest.parts) expect(text).toContain(title);
    expect(text).toMatch(/\d+ points/);
    expect(text).toContain('2020-02-20 23:59');
    expect(text).toContain('npm run lab3 -- --check');
  });

  it('has no deadline if the course has no year', () => {
    const { year: _, ...undated } = JSON.parse(POLICY_2020);
    const course = readCourse(JSON.stringify(undated), 'course.json');
    expect(describeLab(lab, course, paper)).not.toMatch(/deadline|late|closed/i);
  });

  it('shows students the points of hidden checks', () => {
    const text = describeLab({ ...lab, staff: false, hiddenPoints: 30 }, course2020, paper);
    expect(text).toMatch(/Hidden checks.* 30 points/);
  });
});

describe('the exit code of a check', () => {
  const publicResult = (points: number) =>
    resultOf({ points, more: { scope: 'public', of: 70, hiddenNotRun: 30, outlook: 'certain' } });

  it('is 0 if all public checks passed', () => {
    expect(exitCode(publicResult(70))).toBe(0);
  });

  it('is 1 if a public check failed, even if passing is certain', () => {
    expect(exitCode(publicResult(69))).toBe(1);
  });
});
