import '../term-model/mocks.ts';
import { expect, it } from 'vitest';
import { editions } from '../term-model/editions.ts';
import { readPages } from './pages.ts';
import { SampleTerm } from './sample-term.ts';
import { blocksIn, followPage } from './shown-output.ts';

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

it('running-a-term.md leads from the roster to final grades', async () => {
  const term = new SampleTerm();
  function submit() {
    term.handOut('lab1', 'lab2');
    term.push('01-28 15:00', 'lab1', { ada: 60, bob: 100, eve: 80 });
    term.on('01-29 09:00');
  }
  function repair() {
    term.push('01-30 15:00', 'lab1', { ada: 100 });
    term.on('02-03 09:00');
  }
  async function finish() {
    term.handOut('lab3', 'lab4', 'lab5');
    term.push('02-04 15:00', 'lab2', { ada: 100, bob: 100, eve: 80 });
    for (const lab of ['lab3', 'lab4', 'lab5']) term.push('02-25 15:00', lab, { north: 100, south: 80 });
    await term.deadline('04-29 09:00');
    const rows = ['north/ada', 'north/bob', 'south/eve'].map(
      (one) => `lab5/${one},passed,Good,Tove,2027-04-29 09:00`,
    );
    term.office.write('../outcomes.csv', ['packet,outcome,reason,by,at', ...rows]);
    await term.type('npm run oral -- import ../outcomes.csv');
  }
  const reader = term.reader(['deadline', submit], ['deadline', repair], ['deadline', finish]);
  await followPage('docs/for-teachers/running-a-term.md', reader);
});

it('common-tasks.md shows what each decision does', async () => {
  const term = new SampleTerm();
  term.handOut('lab1', 'lab2', 'lab3', 'lab4');
  term.push('01-25 15:00', 'lab1', { ada: 100, bob: 100, eve: 80 });
  async function request() {
    term.push('02-04 15:00', 'lab2', { ada: 100, bob: 100, eve: 80 });
    editions.checks.lab3++;
    term.push('02-25 15:00', 'lab3', { north: 100, south: 100 });
    await term.deadline('03-08 09:00');
    term.requestRegrade('lab2', 'eve');
  }
  async function fixCheck() {
    await term.deadline('03-09 09:00');
    editions.checks.lab3++;
  }
  const reader = term.reader(
    ['deadline', request],
    ['deadline', fixCheck],
    ['kim', () => term.enroll('kim')],
  );
  await followPage('docs/for-teachers/common-tasks.md', reader);
  await term.type('npm run report');
  expect(term.office.table('report/csv/grades.csv').map(({ login }) => login)).toEqual(['ada', 'eve', 'kim']);
});

it('deadline.md counts slip days as the tool does', async () => {
  const term = new SampleTerm();
  term.handOut('lab1', 'lab2', 'lab3', 'lab4', 'lab5');
  term.push('01-28 15:00', 'lab1', { bob: 100 });
  term.push('01-30 15:00', 'lab1', { ada: 100 });
  term.push('02-04 15:00', 'lab2', { ada: 100, bob: 100 });
  term.push('03-01 10:00', 'lab3', { north: 100 });
  await term.deadline('03-03 09:00');
  await followPage(
    'docs/for-teachers/deadline.md',
    term.reader(['resit', () => term.deadline('05-10 09:00')]),
  );
  expect(term.office.table('report/csv/grades.csv').map(({ extraDays }) => extraDays)).toEqual([
    '1',
    '0',
    '0',
  ]);
});

it('cron.md shows a real mail', async () => {
  const term = new SampleTerm();
  term.handOut('lab1', 'lab2');
  term.push('01-28 15:00', 'lab1', { ada: 60, bob: 100, eve: 80 });
  term.push('02-04 15:00', 'lab2', { ada: 100, bob: 100, eve: 80 });
  term.on('02-08 06:00');
  const { errors } = await term.office.run('deadline', '--org', 'course', '--yes');
  const [{ text }] = readPages('docs/for-teachers/cron.md');
  expect(errors).toBe(
    blocksIn(text)
      .find(({ language }) => language === 'text')
      .code.trim(),
  );
});

it('platforms.md leads from a download to the files for Canvas and Moodle', async () => {
  const term = new SampleTerm();
  const download = (time: string, eve: number) => () => {
    term.on(time);
    term.download('lab1', { exampleada_LATE_501_1_: 100, examplebob_502_2_: 100, exampleeve_503_3_: eve });
  };
  term.office.write('../export.csv', [
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (71)',
    '    Points Possible,,,,,100',
    ...['Ada', 'Bob', 'Eve'].map((name, index) => `"Example, ${name}",${501 + index},${1001 + index},,A,`),
  ]);
  await followPage(
    'docs/for-teachers/platforms.md',
    term.reader(['--from', download('01-29 09:00', 20)], ['--from', download('02-03 09:00', 80)]),
  );
});

it('private-folder.md has valid samples', async () => {
  const term = new SampleTerm();
  term.on('03-03 09:00');
  term.office.write('by-mail/eve/README.md', 'Sent by mail');
  await followPage('docs/for-teachers/private-folder.md', term.reader());
  expect(term.office.table('report/csv/grades.csv').map(({ exam }) => exam)).toEqual([
    '75.00',
    '68.00',
    'absent',
  ]);
});

it('needs-attention.md shows a real case', async () => {
  const term = new SampleTerm();
  term.handOut('lab1', 'lab2');
  term.push('01-28 15:00', 'lab1', { ada: 100, bob: 100, eve: 80 });
  term.push('01-29 15:00', 'lab1', { ada: 20 });
  term.on('02-03 09:00');
  await followPage('docs/for-teachers/needs-attention.md', term.reader());
});
