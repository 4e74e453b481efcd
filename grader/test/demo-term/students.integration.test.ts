import { expect, it } from 'vitest';
import { examinedStudent } from '../../demo-term/exam.ts';
import { planTerm } from '../../demo-term/plan.ts';
import { createTerm } from '../../demo-term/term.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { gradedTerm } from './labs.ts';

const studentsOf = (count: number) =>
  planTerm(course2020, [], { students: count, groups: 1, seed: 0 }).students;

it.each([2, 60, 400])('a class of %i has ordinary names and logins', (count) => {
  for (const { name, login } of studentsOf(count)) {
    expect(name).toMatch(/^\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}+$/u);
    expect(login).toMatch(/^[a-z]+-[a-z]+$/);
  }
});

it('logins differ even if names repeat', () => {
  expect(new Set(studentsOf(1000).map(({ login }) => login)).size).toBe(1000);
});

it('the demo examines the student with the most points, and none in a term without results', () => {
  const folder = scratchFolder();
  const size = { students: 4, groups: 2, seed: 5 };
  const examined = () => examinedStudent(termOf(readBook(folder, course2020)));
  createTerm(folder, course2020, [], size);
  expect(examined()).toBeUndefined();
  // With this seed, the first group submits starter code for Lab 3, and nothing for Lab 5.
  gradedTerm(folder, size);
  expect(examined()?.login).toBe('dag-eide');
});
