import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { reportFiles } from '../../src/term/report/report.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { gradedTerm } from './labs.ts';

const root = scratchFolder();

function newTerm(seed: number): string {
  const folder = mkdtempSync(join(root, `${seed}-`));
  gradedTerm(folder, { students: 6, groups: 3, seed });
  return folder;
}

describe('a synthetic term of 6 students', () => {
  // Each seed shifts the special cases by one student. Together these seeds contain all of them.
  const SEEDS = [0, 3, 6, 9, 12, 15];

  it('contains every special case', () => {
    const cases = new Set<string>();
    for (const seed of SEEDS) {
      const { students } = termOf(readBook(newTerm(seed), course2020));
      for (const { grades, labs } of students) {
        if (grades.grade.grade === undefined) cases.add('no lab grade');
        for (const { kind } of grades.general) cases.add(kind);
        for (const { assessment: lab, findings } of labs) {
          const { because, submission, tooLate } = lab.counted;
          cases.add(because);
          for (const { kind } of lab.adjustment.rows) cases.add(kind);
          if (lab.dueDates.extension !== undefined) cases.add('extension');
          if (lab.exemption !== undefined) cases.add('exempt');
          if (lab.line.ledger.extra > 0) cases.add('extra days');
          if (tooLate.length > 0) cases.add('ignored submission');
          if (submission?.trusted === false) cases.add('unverified time');
          if (
            because === 'last' &&
            submission.commits.length > 1 &&
            lab.submissions.some(({ first }) => first.at > submission.first.at)
          )
            cases.add('reverted files');
          if (findings.some(({ kind }) => /^(worse|costly)-late/.test(kind))) cases.add('harmful submission');
        }
      }
    }
    expect([...cases].sort()).toEqual([
      'all-too-late',
      'chosen',
      'exempt',
      'extension',
      'extra days',
      'harmful submission',
      'ignored submission',
      'last',
      'late-registration',
      'misconduct',
      'no lab grade',
      'no-time',
      'nothing',
      'only',
      'oral-not-passed',
      'points',
      'reverted files',
      'unverified time',
    ]);
  });

  it('is deterministic, including commits and reports', () => {
    const policy = JSON.stringify(course2020, null, 2);
    const reportOf = (folder: string) => new Map(reportFiles(termOf(readBook(folder, course2020)), policy));
    const report = reportOf(newTerm(3));
    expect(report.size).toBeGreaterThan(25);
    expect([...reportOf(newTerm(3))]).toEqual([...report]);
  });
});
