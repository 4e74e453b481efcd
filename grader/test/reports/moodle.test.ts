import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';
import { course2020, oslo } from '../gradebook/records.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const release = (lab, scores) =>
  `${JSON.stringify({ lab, by: 'ta', at: '2020-05-01T10:00:00Z', reveal: false, scores })}\n`;
const at = oslo('2020-01-20T12:00');

async function moodle(args, files = {}, out = scratchFolder()) {
  const folder = folderWith({
    'course.json': JSON.stringify(course2020),
    'roster.csv': ROSTER.replace('1001', '001'),
    'exemptions.csv': 'lab,login,reason\nlab3,bob,did it\n',
    'releases.jsonl': release('lab1') + release('lab3'),
    ...resultFiles(
      { lab: 'lab1', owner: 'ada', at, points: 90 },
      { lab: 'lab1', owner: 'bob', at, points: 40 },
      { lab: 'lab3', owner: 'ada', at, points: 80 },
      { lab: 'lab3', owner: 'Cleo', at, points: 67 },
      { lab: 'lab4', owner: 'ada', at, points: 99 },
    ),
    ...files,
  });
  const run = await runCommand(out, 'moodle', '--out', 'm.csv', '--private', folder, ...args);
  return {
    ...run,
    out,
    folder,
    files: Object.fromEntries(
      readdirSync(out)
        .filter((name) => name !== '.m.csv.written')
        .map((name) => [name, readFileSync(join(out, name), 'utf8')]),
    ),
  };
}

it('writes every released score and no empty cell, and removes outdated files', async () => {
  const { files, stdout, exitCode, out } = await moodle(['--max', '1', '--max', 'lab3=7.5']);
  expect(files).toEqual({
    'm.csv': 'idnumber,Lab 1,Lab 3\n001,1,6\n',
    'm.rest-lab1.csv': 'idnumber,Lab 1\n1002,0\n',
    'm.rest-lab3.csv': 'idnumber,Lab 3\n1003,5.02\n',
  });
  expect(stdout).toMatch(/Lab 4: not released.*bob, Lab 3: exempt/s);
  expect(exitCode).toBe(0);
  expect((await moodle(['--without', 'ADA', '--id', 'email'], {}, out)).files).toEqual({
    'm.csv': 'email,Lab 1\nbob@example.org,0\n',
    'm.rest-lab3.csv': 'email,Lab 3\ncleo@example.org,67\n',
  });
});

it('writes the released score instead of the draft, and no student who was held back', async () => {
  const { files, stdout } = await moodle([], {
    'releases.jsonl': release('lab3', { ada: { points: '75' } }),
  });
  expect(files).toEqual({ 'm.csv': 'idnumber,Lab 3\n001,75\n' });
  expect(stdout).toMatch(/^outdated: ada, lab3: .*the file has the released score/m);
  expect(stdout).not.toContain('skipped: ada, lab3');
});

it('identifies students by their addresses if the roster has no ids', async () => {
  const { files } = await moodle(['--only', 'lab3'], { 'roster.csv': ROSTER.replace(/100\d/g, '') });
  expect(files).toEqual({ 'm.csv': 'email,Lab 3\nada@example.org,80\ncleo@example.org,67\n' });
});

it('writes nothing if a spreadsheet has rounded an id', async () => {
  const run = await moodle(['--only', 'lab3'], { 'roster.csv': ROSTER.replace('1001', '1.2E+11') });
  expect(run).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('has rounded the id') });
  expect(run.files).toEqual({});
});

it.each(['', '=1+1'])('reports the identifier %j and leaves it out', async (id) => {
  expect(await moodle(['--only', 'lab3'], { 'roster.csv': ROSTER.replace('1001', id) })).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('ada: studentId'),
    files: { 'm.csv': 'idnumber,Lab 3\n1003,67\n' },
  });
});

it.each([
  ['--id username', /sisLogin is missing/],
  ['--only lab4', /not released/],
  ['--only lab9', /no grade "lab9"/],
  ['--max lab9=5', /no grade "lab9"/],
  ['--max 0', /positive number/],
  ['--max 5 6', /two values/],
  ['--without zed', /no login "zed"/],
])('refuses %s and writes nothing', async (args, message) => {
  const { exitCode, stderr, files } = await moodle(args.split(' '));
  expect([exitCode, stderr, files]).toEqual([2, expect.stringMatching(message), {}]);
});

it('writes into the private folder by default', async () => {
  const { folder, out, files } = await moodle([]);
  await runCommand(out, 'moodle', '--private', folder);
  expect(readFileSync(`${folder}/exports/moodle.csv`, 'utf8')).toBe(files['m.csv']);
});
