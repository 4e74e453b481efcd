/** What staff type is used, or named. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseArrival } from '../../src/files/times.ts';
import { adjust } from '../../src/term/gradebook/decisions/adjust.ts';
import { ACTIONS } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { upgradeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { addLines } from '../../src/term/grading/submissions-file.ts';
import {
  A,
  B,
  CASES,
  findingsIn,
  groups,
  NOW,
  ON_TIME,
  offersOf,
  result,
  roster,
  rows,
  termIn,
  termWith,
  VERY_LATE,
} from '../remedies/cases.ts';
import { bookOf, errorsOf } from './folders.ts';

const CLASS = roster('Ada Alder,0071,ada,ada@example.org,', 'Bob Birch,0072,bob,,');
const AUTHOR = { by: 'ta', at: NOW };
const warningsIn = (book) =>
  book
    .warnings()
    .map(({ text }) => text)
    .join('\n');
const take = (folder, step) =>
  ACTIONS[step.type].apply(
    termIn(folder).book,
    { ...step, values: { reason: 'why', ...step.values } },
    AUTHOR,
  );
const mailed = (owner: string, lab = 3) => rows(`${lab},${owner},copy,,2020-02-06 12:00,staff,1`);
const tables = (heading: string, name: string) => ({
  ...CLASS,
  'groups.csv': `lab,group,${heading}\n4,north,${name}`,
  'extensions.csv': `lab,${heading},until,reason\n3,${name},2020-02-09 12:00,ill`,
  'exemptions.csv': `lab,${heading},reason\n4,${name},ill`,
  'marks.csv': `${heading},project,exam\n${name},70,80`,
  'adjustments.csv': `id,${heading},lab,kind,value,reason,by,at\na1,${name},3,points,2,why,ta,2020-03-01`,
  'choices.csv': `lab,${heading},commit,reason\n3,${name},${A},why`,
  'repositories.csv': `lab,${heading},repository\n3,${name},other`,
  'submissions.csv': `lab,${heading},repository,commit,submittedAt,timeSource,sequence\n3,${name},clone,${A},2020-02-06 12:00,staff,1`,
  ...result({ owner: name }),
});

it.each([
  ['login', '0071'],
  ['Student ID', '71'],
  ['ID number', '71.0'],
  ['studentId', 'ada'],
  ['login', 'ada@example.org'],
  ['E-mail', 'ada@example.org'],
])('reads the heading %s with %s like a login', (heading, name) => {
  const read = (files) => {
    const { book } = termIn(termWith(files));
    return [
      book.recordOf('ada'),
      book.groups,
      book.assigned,
      book.rowsOf('lab3', 'ada'),
      book.warnings(),
      book.ignored(),
    ];
  };
  expect(read(tables(heading, name))).toEqual(read(tables('login', 'ada')));
});

it('lets commands change and purge tables with ids and local times', () => {
  const folder = termWith(tables('studentId', '71'));
  const { course, rowsOf } = termIn(folder).book;
  take(folder, {
    type: 'extension',
    lab: 'lab3',
    name: 'bob',
    values: { until: '2020-02-10 12:00', reason: 'ill' },
  });
  take(folder, { type: 'extension', lab: 'lab3', name: 'ada', values: { remove: 'yes' } });
  adjust(folder, course, [
    { login: 'bob', lab: 'lab3', kind: 'points', value: '1', reason: 'why', ...AUTHOR },
  ]);
  addLines(folder, [{ ...rowsOf('lab3', 'ada')[0], commit: B }]);
  const { book } = termIn(folder);
  expect([...book.extensions, ...book.adjustments].map(({ login }) => login)).toEqual(['bob', 'ada', 'bob']);
  expect(book.rowsOf('lab3', 'ada').map(({ submittedAt }) => submittedAt)).toEqual([ON_TIME, ON_TIME]);
  expect(planPurge(folder, '2020-02-08', course).rewritten.get('submissions.csv').rows).toBe(2);
});

it('refuses a name that fits two students, except in a table of logins', () => {
  const errors = (heading, name) =>
    errorsOf({
      ...roster('A,7,ada,,', 'B,08,7,,', 'C,008,cyd,,'),
      'exemptions.csv': `lab,${heading},reason\n3,${name},ill`,
    });
  expect(errors('studentId', '7')).toContain('is a login, and also fits the student id of ada');
  expect(errors('login', '8')).toContain('of 7 and cyd; write the login');
  expect(errors('login', '7') + errors('login', '008')).toBe('');
  const mixed = termWith({ ...CLASS, 'exemptions.csv': 'lab,login,studentId,reason\n3,ada,72,ill' });
  expect(findingsIn(mixed, 'possible-rename')).toMatchObject([{ owners: ['ada', 'bob'], isBlocking: true }]);
});

it('reads a local time as the instant that it was, or offers that instant', () => {
  const timeZone = 'Europe/Oslo';
  fc.assert(
    fc.property(
      fc.constantFrom('2020-03-29', '2020-10-25'),
      fc.integer({ min: -120, max: 240 }),
      (day, minutes) => {
        const at = Date.parse(day) + minutes * 60_000;
        const { value, problem } = parseArrival(new Date(at).toLocaleString('sv', { timeZone }), timeZone);
        expect((value ? [value] : problem.split('write ')[1].split(' or ')).map(Date.parse)).toContain(at);
      },
    ),
    { seed: 1, numRuns: 40 },
  );
  expect(parseArrival('2020-03-29 02:30', timeZone).problem).toContain('does not exist');
  expect(parseArrival('2020-03-29', timeZone).value).toBe('2020-03-28T23:00:00Z');
  expect(errorsOf({ ...CLASS, ...rows('3,ada,copy,,2020-02-06,staff,1') })).toContain('has no time of day');
});

it.each([1, 3])('names a misspelt owner in lab %i, but no leaver or collected row', (lab) => {
  const warnings = (files) => warningsIn(bookOf({ ...CLASS, 'left.csv': 'studentId\n72', ...files }));
  expect(warnings(mailed('Ada Alder', lab))).toContain('submissions.csv, row 2 is not used: "Ada Alder"');
  expect(warnings(rows(`${lab},dad,by-mail/ada.bundle,${A},${ON_TIME},push,1`))).toContain('is not used');
  for (const files of [
    mailed('bob', lab),
    mailed('72', lab),
    rows(`${lab},gone,repositories/lab${lab}/gone.git,${A},${ON_TIME},push,1`),
  ])
    expect(warnings(files)).toBe('');
});

it('notes a misspelt leaver', () => {
  expect(bookOf({ ...CLASS, 'left.csv': 'login\nbobb\nmax\n27' }).ignored()).toEqual([
    expect.stringContaining('write bob'),
    expect.stringContaining('"27" is no known login or student id'),
  ]);
});

it('keeps only failing grades open for an unused row', () => {
  const folder = termWith({
    ...CLASS,
    ...mailed('dad'),
    ...result({ points: 10 }),
    ...result({ owner: 'bob', commit: B, points: 100 }),
  });
  expect(findingsIn(folder, 'unused-row')).toMatchObject([{ owners: ['ada'], category: 'failure' }]);
  take(folder, offersOf(findingsIn(folder, 'unused-row')[0]).at(-1));
  expect(findingsIn(folder, 'unused-row')).toEqual([]);
});

it('asks about ids that an earlier version ignored, and keeps its grades', () => {
  const release = { lab: 'lab3', by: 'ta', at: NOW, reveal: false, scores: { ada: {}, bob: {} } };
  const stored = {
    ...CLASS,
    'releases.jsonl': `${JSON.stringify(release)}\n`,
    'exemptions.csv': 'lab,login,reason\n4,ada,ill',
  };
  const folder = termWith({
    ...stored,
    ...mailed('0071'),
    ...result({ owner: '0071' }),
    'left.csv': 'login\n0072',
  });
  const grades = (one) => termIn(one).students.map((entry) => entry.grades);
  for (const open of [() => {}, upgradeFolder]) {
    open(folder);
    expect(grades(folder)).toEqual(grades(termWith(stored)));
    expect(warningsIn(termIn(folder).book)).toMatch(/id of ada.*\n.*id of bob/);
  }
});

it.each(['none', 'TBD', 'No group yet', 't.b.a.'])('refuses a group called %s', (name) => {
  expect(errorsOf({ ...CLASS, ...groups(`3,${name},ada`, `3,${name},bob`) })).toContain(
    'seems to mean no group, but its members would share one score in lab3: ada, bob',
  );
});

it("refuses such a group in Moodle's list of participants", () => {
  const text = 'First name,Last name,Email address,Groups\nAda,Alder,ada@example.org,None';
  expect(errorsOf({ 'roster.csv': text })).toContain('"none" seems to mean no group');
});

it('accepts such a group only in the labs that are released to it', () => {
  const release = { lab: 'lab3', by: 'ta', at: '2020-03-01T10:00:00Z', reveal: false, scores: { ada: {} } };
  const term = { ...CLASS, 'releases.jsonl': JSON.stringify(release) };
  expect(errorsOf({ ...term, ...groups('3,none,ada') })).toBe('');
  expect(errorsOf({ ...term, ...groups('3,none,bob') })).toContain('one score in lab3');
  expect(errorsOf({ ...term, ...groups('3,none,ada', '4,none,ada') })).toContain('one score in lab4:');
});

it("matches Canvas's translated export by name", () => {
  const text = 'seksjoner,canvas_user_id,login_id,navn,group_name\nA,5,u5,"Alder, Ada",north';
  expect(bookOf({ ...CLASS, 'groups.csv': text }).groups[0].members).toEqual(['ada']);
});

it.each([
  ['submission', 'north'],
  ['extension', 'south'],
])('names the late days after a split, and ends them with the offered %s', (type, groupOfBob) => {
  const folder = termWith({
    ...CASES['group-changed'],
    ...CLASS,
    ...groups('3,south,ada', `3,${groupOfBob},bob`),
    ...rows(`3,north,copy,${A},${ON_TIME},push,1`),
    ...result({ owner: 'south', at: VERY_LATE }),
  });
  const [finding] = findingsIn(folder, 'group-changed');
  expect(finding.text).toMatch(/a score of \d+ and 6 late days/);
  take(
    folder,
    offersOf(finding).find((one) => one.type === type),
  );
  expect(findingsIn(folder, 'group-changed')).toEqual([]);
  expect(termIn(folder).students[0].labs[0].assessment.daysLate).toBe(0);
});

it('purges the grade report from the printable packets of other labs', () => {
  const packet = { 'oral/lab4/north/ada.html': 'Lab 3: 80', 'oral/lab4/north/ada.json': '{}' };
  const folder = termWith({ ...tables('login', 'ada'), ...packet });
  const { paths } = planPurge(folder, '2020-02-08', termIn(folder).book.course);
  expect(paths.filter((path) => path.startsWith('oral'))).toEqual([expect.stringMatching(/ada\.html$/)]);
});
