import { expect, it } from 'vitest';
import { runCommand } from '../run-command.ts';
import { Uploads } from './doubt.ts';

const finalGrade = { labs: 40, project: 10, exam: { share: 50, outOf: 200 } };
const termWith = (column: string, cell: string) =>
  new Uploads({ finalGrade }, { 'marks.csv': `login,project,exam,${column}\nada,70,55,"${cell}"\n` });
const notesFor = (column: string, cell: string) => termWith(column, cell).book().ignored();

it('reports an ignored column in the terminal', async () => {
  const { folder } = termWith('Exam (resit)', '80');
  const { stdout, exitCode } = await runCommand(folder, 'report', '--private', folder);
  expect(stdout).toMatch(/marks\.csv: column "Exam \(resit\)" is ignored.* named "exam resit"\./);
  expect(exitCode).toBe(0);
});

it.each([
  ['resit exam', '"exam resit"'],
  ['Project 2', '"project resit"'],
  ['resit', '"project resit" or "exam resit"'],
  ['', '"project resit" or "exam resit"'],
])('advises the name that counts for the column "%s"', (column, names) => {
  expect(notesFor(column, '80')).toEqual([expect.stringContaining(`named ${names}.`)]);
});

it.each(['0', '180', '80,5', '80 %', '160/200', '80 points', 'B', 'passed'])(
  'takes %s for a mark',
  (cell) => {
    expect(notesFor('retake', cell)).toEqual([expect.stringContaining('"retake" is ignored')]);
  },
);

it.each([
  ['Exam_Resit', '180'],
  ['resit', '-'],
  ['name', 'Ada Alder'],
  ['section', 'A'],
  ['ID number', '1'],
  ['exam date', '2020-05-20'],
])('says nothing about the column "%s" with %s', (column, cell) => {
  expect(notesFor(column, cell)).toEqual([]);
});

it.each([
  ['Exam (resit)', 150, true],
  ['retake', 150, true],
  ['kont', 55, true],
  ['total', 150, false],
])('with a mark in the column "%s" and %d in the exam, withholds the letter: %s', (column, exam, isOpen) => {
  const term = new Uploads(
    { finalGrade },
    { 'marks.csv': `login,project,exam,${column}\nada,70,${exam},80\n` },
  );
  term.upload('lab3', '2020-02-06T12:00', 80).upload('lab4', '2020-02-20T12:00', 80);
  expect(term.ada().grades.letter).toBe(isOpen ? undefined : 'C');
  expect(term.held('lab3')).toEqual(isOpen ? ['unread-file'] : []);
});
