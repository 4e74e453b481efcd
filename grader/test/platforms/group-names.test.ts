import { afterEach, expect, it, vi } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { writeInto } from '../gradebook/folders.ts';
import { DownloadTerm, worksheet } from './download-term.ts';

afterEach(() => vi.useRealTimers());

const participants = (pair, single) => `\uFEFF"First name","Last name","Email address",Groups
Ada,Alder,ada@example.org,"${pair}"
Bo,Birch,bo@example.org,"${pair}"
Cy,Cedar,cy@example.org,"${single}"
`;
const termWith = (pair, single = '', files = {}) =>
  new DownloadTerm('\n', { 'roster.csv': participants(pair, single), ...files });
const ofLab = (all) => all.filter(({ lab }) => lab === 'lab3');
const owners = (term) => ofLab(term.book().work).map(({ owner }) => owner);
const ALONE = ['ada@example.org', 'bo@example.org', 'cy@example.org'];

it.each([
  ['Q&A', 'Qamp;A'],
  ['Lag_2: Søt', 'Lag 2 Søt'],
  ['一组', '一组'],
])("finds the participants' group %s in Moodle's folder %s", async (title, folder) => {
  const files = {
    [`${folder}_1_assignsubmission_file/a.ts`]: '80',
    '二组_2_assignsubmission_file/a.ts': '70',
  };
  const term = termWith(title, '二组');
  await term.collect(files);
  expect(ofLab(term.book().work).map(({ pushes }) => pushes.length)).toEqual([1, 1]);
  await term.collect(
    files,
    worksheet([7, 'Ada Alder', title], [8, 'Bo Birch', title], [9, 'Cy Cedar', '二组']),
  );
  expect(term.outcome()).toEqual([80, 80, 70]);
});

it('prefers groups.csv, and leaves out students who left', () => {
  const groups = 'lab,group,login\nlab3,x,bo@example.org\nlab3,x,cy@example.org\n';
  expect(owners(termWith('Team A', '', { 'groups.csv': groups }))).toEqual([ALONE[0], 'x']);
  expect(
    ofLab(termWith('Team A', 'B', { 'left.csv': 'login\nbo@example.org\ncy@example.org\n' }).book().groups),
  ).toEqual([{ lab: 'lab3', owner: 'team-a', members: [ALONE[0]] }]);
});

it.each([
  ['Team A, Monday', '', /row 2: .*several groups/],
  ['C++', 'C#', /row 2: .*too much like "C#"/],
])('does not guess the groups %j and %j', (pair, single, note) => {
  const term = termWith(pair, single);
  expect(owners(term)).toEqual(ALONE);
  expect(term.book().ignored().join()).toMatch(note);
});

it('keeps a lab that was collected without groups', async () => {
  const term = termWith('');
  await term.collect({ 'alderada_11_90_a.ts': '80' });
  writeInto(term.folder, { 'roster.csv': participants('Team A', '') });
  expect(owners(term)).toEqual(ALONE);
});

it.each(['group-1', 'pair'])(
  "tells a number in Canvas's name for %s from one in a file's name",
  async (group) => {
    const term = new DownloadTerm(`lab3,${group},ada\nlab3,${group},bo\n`);
    await term.collect({
      'group_1_11_22_a.ts': '80',
      'group_1_11_23_4_b.ts': '',
      'cedarcy_33_24_a.ts': '70',
      'cedarcy_33_11_5_b.ts': '',
    });
    expect(term.outcome()).toEqual([80, 80, 70]);
    expect(
      Object.keys(term.files('uploads'))
        .map((path) => path.split('/').at(-1))
        .sort(),
    ).toEqual(['4_b.ts', '5_b.ts', 'a.ts', 'a.ts']);
  },
);

it('holds back a student whom a new list of participants moves away from an earlier upload', async () => {
  const term = termWith('A', 'B');
  await term.collect({ 'A_1_assignsubmission_file/a.ts': '40', 'B_2_assignsubmission_file/a.ts': '90' });
  writeInto(term.folder, {
    'roster.csv': participants('A', 'B').replace('bo@example.org,"A"', 'bo@example.org,"B"'),
  });
  const moved = termOf(term.book()).students.map(({ labs }) =>
    labs.some(({ blockers }) => blockers.some(({ kind }) => kind === 'group-changed')),
  );
  expect(moved).toEqual([false, true, false]);
});
