import '../term-model/mocks.ts';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startCanvas } from '../platforms/canvas/term.ts';
import { editions } from '../term-model/editions.ts';
import { codeOf } from '../term-model/laws/downloads.ts';
import { readPages } from './pages.ts';
import { SampleTerm } from './sample-term.ts';
import { followPage } from './shown-output.ts';

it('README.md shows a real screen of deadline', async () => {
  const term = new SampleTerm({ north: ['ada', 'bob'], south: ['eve', 'kim'], west: ['lee', 'max'] });
  const points = { ada: 100, bob: 80, eve: 100, kim: 80, lee: 100, max: 100 };
  term.handOut('lab1', 'lab2', 'lab3', 'lab4');
  term.push('01-28 15:00', 'lab1', points);
  term.push('02-04 15:00', 'lab2', points);
  await term.deadline('02-10 09:00');
  term.push('02-25 15:00', 'lab3', { north: 100, south: 80, west: 60 });
  term.on('03-03 09:00');
  await followPage('README.md', term.reader());
});

it('github.md shows the early news and a regrade request', async () => {
  const term = new SampleTerm();
  term.handOut('lab1', 'lab2');
  term.push('01-28 15:00', 'lab1', { ada: 60, bob: 100, eve: 80 });
  term.on('01-29 09:00');
  async function request() {
    term.push('01-30 15:00', 'lab1', { ada: 100 });
    await term.deadline('02-03 09:00');
    term.requestRegrade('lab1', 'eve');
  }
  const reader = term.reader(['deadline', () => {}], ['deadline', request]);
  await followPage('docs/for-teachers/github.md', reader, (heading) => heading !== 'Hand out a lab');
});

it('dates.md shows sections, a mixed group and extensions', async () => {
  const term = new SampleTerm();
  const page = 'docs/for-teachers/dates.md';
  const [, deadline] = /^"deadline": (.*)$/m.exec(readPages(page)[0].text);
  const course = JSON.parse(editions.course);
  course.labs.find(({ id }) => id === 'lab3').deadline = JSON.parse(deadline);
  editions.course = JSON.stringify(course);
  await followPage(page, term.reader());
});

it('common-tasks.md shows what each decision does', async () => {
  const term = new SampleTerm();
  term.handOut('lab1', 'lab2', 'lab3', 'lab4');
  term.push('01-28 15:00', 'lab1', { bob: 100, eve: 80 });
  term.push('01-30 15:00', 'lab1', { ada: 100 });
  term.push('02-04 15:00', 'lab2', { bob: 100 });
  term.push('02-08 15:00', 'lab2', { ada: 100 });
  term.push('02-25 15:00', 'lab3', { north: 100, south: 100 });
  await term.deadline('03-08 09:00');
  term.office.write('by-mail/eve/README.md', 'Sent by mail');
  async function fixCheck() {
    await term.deadline('05-10 10:00');
    editions.checks.lab3++;
  }
  const reader = term.reader(
    ['resit', () => term.deadline('05-10 09:00')],
    ['deadline', fixCheck],
    ['kim', () => term.enroll('kim')],
  );
  await followPage(
    'docs/for-teachers/common-tasks.md',
    reader,
    (heading) => heading !== 'Looking at the code',
  );
  await term.type('npm run report');
  const grades = term.office.table('report/csv/grades.csv');
  expect(grades.map(({ login, exam, extraDays }) => [login, exam, extraDays])).toEqual([
    ['ada', '75.00', '1'],
    ['eve', 'absent', '0'],
    ['kim', '', '0'],
  ]);
});

it('canvas.md sets up a term with one command', async () => {
  const [term, canvas] = [new SampleTerm(), await startCanvas()];
  for (const file of ['roster.csv', 'groups.csv']) rmSync(join(term.office.folder, file));
  const lab = canvas.assign({ id: '71', name: 'Lab 1' });
  for (const [index, name] of ['Ada', 'Bob', 'Eve'].entries()) {
    const code = codeOf({ lab: 'lab1', code: 1, revision: index + 1 });
    canvas.submit(lab, canvas.enroll({ name }), term.world.now, code);
  }
  term.on('02-03 09:00');
  const run = (command) => term.type(command.replace(/https:\S+/, canvas.address));
  await followPage(
    'docs/for-teachers/canvas.md',
    { ...term.reader(), run },
    (heading) => heading === 'Set it up',
  );
});

it('canvas.md and moodle.md lead from a download to the files for the gradebook', async () => {
  const term = new SampleTerm();
  term.on('02-03 09:00');
  term.download('lab1', { exampleada_LATE_501_1_: 100, examplebob_502_2_: 100, exampleeve_503_3_: 80 });
  term.office.write('../export.csv', [
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (71)',
    '    Points Possible,,,,,100',
    ...['Ada', 'Bob', 'Eve'].map((name, index) => `"Example, ${name}",${501 + index},${1001 + index},,A,`),
  ]);
  await followPage('docs/for-teachers/canvas.md', term.reader(), (heading) => heading !== 'Set it up');
  await followPage('docs/for-teachers/moodle.md', term.reader());
});

it('private-folder.md shows how to check the tables', async () => {
  await followPage('docs/for-teachers/private-folder.md', new SampleTerm().reader());
});
