import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { resultFiles } from '../../gradebook/folders.ts';
import { oslo } from '../../gradebook/records.ts';
import { STUCK, UNWRITTEN } from '../../judging/scored-lab.ts';
import { A, adjustments, B, course, groups, NOW, ON_TIME, result, roster } from '../../remedies/cases.ts';
import { judged, THROWN } from './generated-terms.ts';
import { filtersOf, pagesOf, reportRows, rowsAfter, textOf } from './shown.ts';

beforeEach(() => void vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const STUDENT = 'students/ada.html';
const SUBMISSION = 'submissions/lab3-ada.html';
const linesOn = (html: string) => rowsAfter(html, 'Points lost and added')[0]['Points and cause'].split('\n');
const decisionsOn = (html: string) =>
  rowsAfter(html, '<table id="adjustments-table"').map((row) => row.Decision);
const BOTH_LABS = { ...result(), ...result({ lab: 'lab4', commit: B }) };

it('names a forfeited part whose basic scenario fails for the same reason as an earlier check', () => {
  const checks = [
    { points: 69 },
    { points: 20, failure: THROWN },
    { points: 4, part: 'extra', isBasic: true, failure: THROWN },
    { points: 7, part: 'extra' },
  ];
  const page = pagesOf(result(judged(checks)));
  const line = '−31 Fails “Check 1” (and 1 more check), which forfeits all of “Extra”';
  expect(linesOn(page(STUDENT))).toEqual([line]);
  expect(reportRows(page('grades/ada'))[0]).toMatchObject({ Score: '69.00', lines: line });
  expect(textOf(page(SUBMISSION))).toMatch(
    /69 of 100.*−31.*“Extra”, including 7 points of checks that passed/s,
  );
});

it('gives one line to an optional part that was not begun', () => {
  const checks = [
    { points: 86 },
    { points: 4, part: 'extra', isBasic: true, failure: UNWRITTEN },
    { points: 10, part: 'extra', failure: STUCK },
  ];
  expect(linesOn(pagesOf(result(judged(checks)))(STUDENT))).toEqual(['−14 Not begun: Extra']);
});

it('lists the added points that a full score cuts off, and the cost of late days', () => {
  const page = pagesOf({ ...result({ at: oslo('2020-02-09T12:00') }), ...adjustments('a1,points,25') });
  const steps = ['+25 by ta0: why', '−5 because a score is at most 100', '−10 for 1 extra day'];
  expect(linesOn(page(STUDENT)).slice(1)).toEqual(steps);
  expect(linesOn(page(SUBMISSION))).toEqual(['−20 in the checks', ...steps]);
});

it('shows the late days that were waived', () => {
  const page = pagesOf({
    ...result({ at: oslo('2020-02-10T12:00') }),
    ...adjustments('a1,late-registration,3'),
  });
  const days = { 'Days late': '4', Waived: '3', Free: '1', Extra: '0' };
  expect(rowsAfter(page(STUDENT), 'id="ledger"')[0]).toMatchObject(days);
  expect(rowsAfter(page(SUBMISSION), '<table id="members"')[0]).toMatchObject(days);
  expect(reportRows(page('grades/ada'))[0]).toMatchObject(days);
  expect(pagesOf(result())(STUDENT)).not.toContain('Waived');
});

it('says that a lab grade is never below 0', () => {
  const page = pagesOf({
    ...course({ slipDays: { free: 0, pointsPerExtraDay: 50, mode: 'lab-grade' } }),
    ...result({ at: oslo('2020-02-07T12:00') }),
  });
  expect(textOf(page(STUDENT))).toContain(
    '40.00, minus 50.00 for 1 late day: 0.00 (a grade is never below 0)',
  );
});

it('words a passed oral exam, and names the lab of each commit', () => {
  const row = `a1,ada,,oral-passed,${A} ${B} ${'c'.repeat(40)},fine,ta,2020-03-01`;
  const page = pagesOf({ ...BOTH_LABS, 'adjustments.csv': `id,login,lab,kind,value,reason,by,at\n${row}` });
  for (const path of [STUDENT, SUBMISSION]) {
    expect(decisionsOn(page(path))[0].split('\n')).toEqual([
      'A passed oral exam',
      'Lab 3: commit aaaaaaaaaaaa of Thu 6 February 2020 12:00',
      'Lab 4: commit bbbbbbbbbbbb of Thu 6 February 2020 12:00',
      'commit cccccccccccc, which is not a graded submission',
    ]);
  }
});

it('keeps the terms of a resit, a final absence and the target of a revocation', () => {
  const rows = [
    'a1,resit,2020-05-20T23:59 cap 70 from 2020-05-01T00:00',
    'a2,oral-absent,final',
    'a3,revoke,a2',
  ];
  expect(decisionsOn(pagesOf(adjustments(...rows))(STUDENT))).toEqual([
    'A resit\nfrom Fri 1 May 2020 00:00\nuntil Wed 20 May 2020 23:59\nfor at most 70 points',
    'An absence from the oral exam\nno further exam',
    'The revocation of an adjustment\nan absence from the oral exam (id a2)',
  ]);
});

it('words the source of a time', () => {
  const page = pagesOf(result({ grading: { timeSource: 'commit-unverified' } }));
  const [row] = rowsAfter(page(SUBMISSION), '<table id="submissions"');
  expect(row['Time source']).toBe('the commit’s own date (unverified)');
});

it('lists a student who passed the labs and failed the exam as not passed', () => {
  const page = pagesOf({
    ...course({ letters: undefined }),
    ...BOTH_LABS,
    'marks.csv': 'login,exam\nada,30',
  });
  const overview = page('index.html');
  expect(filtersOf(overview, 'students')).toMatchObject({
    'Not passed': ['Ada Alder'],
    'Lab part passed': ['Ada Alder'],
  });
  expect(filtersOf(overview, 'students').Passed).toBeUndefined();
  expect(rowsAfter(overview, '<table id="students"')[0]['Final grade']).toBe('not passed');
});

it('lists a group under the state of each member', () => {
  const page = pagesOf({
    ...roster('Ada,1,ada,,', 'Bob,2,bob,,', 'Cleo,3,cleo,,'),
    ...groups('3,north,ada', '3,north,bob', '3,north,cleo'),
    ...resultFiles({ owner: 'north', at: ON_TIME }),
    ...adjustments('a1,points,-50'),
    'exemptions.csv': 'lab,login,reason\n3,bob,ill',
  });
  expect(filtersOf(page('labs/lab3.html'), 'owners')).toMatchObject({
    Exempt: ['north'],
    Passed: ['north'],
    'Not passed': ['north'],
  });
});
