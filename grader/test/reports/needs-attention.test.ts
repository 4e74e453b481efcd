import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { listFindings } from '../../src/term/gradebook/cases/list.ts';
import { labsOf, termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';
import { course2020, oslo, POLICY_2020 } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';

const at = oslo('2020-01-20T12:00');
const pair = { left: 'north', right: 'Cleo (aaaaaaa)', similarity: 0.9, overlap: 9 };
const FILES = {
  'course.json': POLICY_2020,
  'roster.csv': ROSTER,
  'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,north,bob\n',
  'adjustments.csv': 'id,login,lab,kind,value,reason,by,at\n1,Cleo,,misconduct,,r,ta,2020-05-01\n',
  'regrade-requests.json': JSON.stringify([
    { lab: 'lab3', owner: 'north', issue: 1, url: 'u', by: 'bob', at, check: 'x', reason: 'why' },
  ]),
  'similarity/lab3/report.json': JSON.stringify({
    schema: 'similarity/1',
    threshold: 0.5,
    pairs: [pair, pair],
  }),
  ...resultFiles({ lab: 'lab3', owner: 'north', at }),
};

async function report(files) {
  const folder = folderWith({ ...FILES, ...files });
  const { stdout } = await runCommand(folder, 'report', '--private', folder);
  const [, list] = stdout.split('— Needs attention\n');
  return {
    lines: list
      .split('\n\n')[0]
      .split('\n')
      .filter((line) => !line.startsWith(' ')),
    read: (name) => readFileSync(join(folder, 'report', name), 'utf8'),
  };
}

it('lists a finding once for all labs and members, the most urgent first', () => {
  const { students } = termOf(readBook(folderWith(FILES), course2020));
  const findings = listFindings(labsOf(students, ['lab1', 'lab3']));
  expect(findings.map(({ key, isBlocking, labs, owners }) => [key, isBlocking, labs, owners])).toEqual([
    ['regrade-request u', false, ['lab3'], ['north']],
    ['misconduct 1', true, ['lab1', 'lab3'], ['Cleo']],
    ['similar-code Cleo north', false, ['lab3'], ['Cleo', 'north']],
  ]);
});

it('shows the same list in the terminal and on the pages', async () => {
  const { lines, read } = await report({
    'extensions.csv': 'lab,login,until,reason\n3,bob,2021-02-25T23:59,ill\n',
    ...resultFiles(
      { lab: 'lab1', owner: 'ada', at, points: 90 },
      { lab: 'lab1', owner: 'ada', commit: 'b'.repeat(40), at: oslo('2020-02-10T12:00'), points: 70 },
      { lab: 'lab1', owner: 'bob', commit: 'c'.repeat(40), at, more: { flags: ['a note'] } },
    ),
  });
  const printed = lines.map((line) => /^(.*?)(?:, lab\d)+: (.*)$/.exec(line).slice(1));
  const shown = [
    ...read('index.html').matchAll(/<li><span class="who">(.*?)<\/span><span>(.*?)<\/span>/g),
  ].map((cells) => cells.slice(1).map((html) => html.replace(/<small.*|<.*?>| · .*/g, '')));
  const [request, ...others] = printed;
  expect(others.map(([, text]) => text.slice(0, 15))).toEqual([
    'the late versio',
    'extensions.csv,',
    'open misconduct',
    '90% of the code',
  ]);
  // The pages start most texts with a capital, and write a request as a sentence with a link.
  const lowercase = (rows) => rows.map((row) => row.join(': ').toLowerCase());
  expect(lowercase(shown.slice(1))).toEqual(lowercase(others));
  expect([request, shown[0]]).toEqual(Array(2).fill(['north', expect.stringMatching(/regrade.*x.*why/)]));
  expect(read('submissions/lab1-bob.html')).toContain('a note');
  expect(read('report.json') + read('csv/labs.csv')).not.toContain('90% of the code');
});

it('shortens the list in the terminal, but leaves out nothing that can mean a wrong grade', async () => {
  const unofficial = Array.from({ length: 12 }, (_, index) => `reason ${index}`);
  const { lines } = await report(
    resultFiles(
      { lab: 'lab1', owner: 'ada', at, points: 90 },
      {
        lab: 'lab1',
        owner: 'ada',
        commit: 'b'.repeat(40),
        at: oslo('2020-02-10T12:00'),
        points: 70,
        more: { unofficial },
      },
    ),
  );
  expect(lines.filter((line) => line.includes('unofficial'))).toHaveLength(11);
  expect(lines.at(-1)).toBe('… and 3 more in the report');
  expect(lines.join()).toContain('the late version');
});

it('links a submission of an earlier year to its comparison, and lets staff dismiss the pair', async () => {
  const pairs = [{ ...pair, right: '2019/x', page: 'pair-001.html' }];
  const folder = folderWith({
    ...FILES,
    'similarity/lab3/report.json': JSON.stringify({ schema: 'similarity/1', threshold: 0.5, pairs }),
  });
  const run = (...args) => runCommand(folder, ...args, '--private', folder);
  expect((await run('report')).stdout).toContain('90% of the code');
  expect(readFileSync(join(folder, 'report/index.html'), 'utf8')).toContain('pair-001.html">2019/x<');
  await run(...'similarity --lab 3 --dismiss north,2019/x --reason same --by ta'.split(' '));
  expect((await run('report')).stdout).not.toContain('90% of the code');
});
