import { expect, it } from 'vitest';
import { termLab } from '../../demo-term/samples.ts';
import { createTerm } from '../../demo-term/term.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { batch } from '../../src/term/grading/batch.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('a synthetic term graded in the jail has official results and can be released', {
  tags: ['jail'],
}, async () => {
  const folder = scratchFolder();
  const lab1 = termLab(readLab(1));
  const correct = lab1.samples.filter(({ kind }) => kind === 'good').slice(0, 2);
  const samples = [...correct, ...lab1.samples.filter(({ kind }) => kind === 'skeleton')];
  const size = { students: 3, groups: 1, seed: 5 };
  createTerm(folder, course2020, [{ ...lab1, samples }], size);
  await batch(course2020, { private: folder, sandbox: 'bubblewrap', pseudonyms: false });
  const { students } = termOf(readBook(folder, course2020));
  const official = { grading: { sandbox: 'bubblewrap' }, result: { points: 100 } };
  expect(students.map(({ labs: [lab] }) => lab)).toMatchObject([
    // Suspected misconduct.
    { graded: undefined, blockers: [{ kind: 'misconduct' }] },
    { graded: official, blockers: [], assessment: { daysLate: 1 } },
    // Starter code first, then a correct solution within an extension.
    { graded: official, blockers: [], assessment: { daysLate: 0 } },
  ]);
  const points = students.flatMap(({ labs: [lab] }) => lab?.work?.graded.map(({ result }) => result.points));
  expect(new Set(points)).toEqual(new Set([0, 100]));

  const [suspected = '', late = '', onTime = ''] = students.map(({ student }) => student.login);
  const row = { lab: 'lab1', by: 'ta', at: '2020-05-01T10:00:00Z', reveal: false };
  const { release: released } = release(readBook(folder, course2020), row);
  expect(released.held).toEqual([suspected]);
  expect(released.scores).toEqual({
    [late]: { points: '100', days: 1, verdict: 'passed' },
    [onTime]: { points: '100', verdict: 'passed' },
  });
});
