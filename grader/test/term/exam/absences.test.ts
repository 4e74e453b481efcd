import { afterEach, expect, it, vi } from 'vitest';
import { personJson } from '../../../src/term/report/person.ts';
import { Uploads } from '../../gradebook/doubt.ts';

afterEach(() => vi.useRealTimers());

function termWith(marks: string, settings = {}) {
  const term = new Uploads(settings, { 'marks.csv': `login,exam,exam resit\nada,${marks}\n` });
  term.at('2020-06-20T12:00');
  for (const lab of ['lab3', 'lab4']) term.upload(lab, '2020-02-05T12:00', 90);
  return term;
}

it.each([
  ['absent,', 'absent', 'F'],
  [' Absent ,ABSENT', 'absent', 'F'],
  ['absent,80', '80.00', 'A'],
  ['60,absent', '60.00', 'C'],
  [',', undefined, undefined],
])('reads the marks "%s" of an exam and its resit as %s', (marks, shown, letter) => {
  const term = termWith(marks);
  expect(term.ada().grades.letter).toBe(letter);
  expect(JSON.parse(personJson(term.book(), 'ada')).marks[0].exam).toBe(shown);
});

it.each([undefined, 'lab3'])('fails a required oral exam only for a final absence (lab: %s)', (lab) => {
  const term = termWith('80,', { oralExamRequired: true });
  const letter = () => term.ada().grades.letter;
  term.decide('oral-absent', lab, '');
  expect(letter()).toBeUndefined();
  const { id } = term.decide('oral-absent', lab, 'final');
  expect(letter()).toBe('F');
  expect(term.decide('oral-absent', lab, 'final')).toBeUndefined();
  term.decide('revoke', undefined, id);
  expect(letter()).toBeUndefined();
  term.decide('oral-absent', lab, 'final');
  term.decide('oral-passed', undefined, '');
  expect(letter()).toBe('A');
});

it('takes nothing for a final absence from an oral exam that is not required', () => {
  const term = termWith('80,');
  term.decide('oral-absent', undefined, 'final');
  expect(term.ada().grades.letter).toBe('A');
  expect(() => term.decide('oral-absent', undefined, 'finally')).toThrow('"final"');
});
