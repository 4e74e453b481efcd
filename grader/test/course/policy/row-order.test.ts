import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { gradesOf, scoreOf } from '../../../src/course/policy/grades/grades.ts';
import { platformValue } from '../../../src/platforms/feedback/platform-value.ts';
import { importMarks } from '../../../src/term/exam/marking.ts';
import { attemptsIn } from '../../../src/term/gradebook/facts/tables/attempts.ts';
import { Uploads } from '../../gradebook/doubt.ts';
import { adjustment, oslo, recordOf } from '../../gradebook/records.ts';
import { LABS, policies, pushes } from './arbitraries.ts';

beforeEach(() => vi.setSystemTime(oslo('2020-03-10T12:00')));
afterEach(() => vi.useRealTimers());

it('gives the same grades for each order of the adjustments', () => {
  const row = fc.record({
    what: fc.constantFrom(
      ...['oral-passed', 'oral-not-passed', 'approved', 'not-approved'].map((kind) => [kind, '']),
      ...['40', '90'].map((score) => ['carried-over', score]),
      ...['2020-05-01T23:59 cap 70', '2020-03-25T23:59'].map((value) => ['resit', value]),
    ),
    lab: fc.constantFrom(...LABS.slice(2, 4)),
    at: fc.constantFrom('2020-03-01', '2020-03-01T10:00:00Z', '2020-03-01T10:30', '2020-03-02T09:00:00Z'),
  });
  const orders = fc
    .array(row, { minLength: 2, maxLength: 8 })
    .map((rows) =>
      rows.map(({ what: [kind, value], ...more }, i) => adjustment(kind, { id: `a${i}`, value, ...more })),
    )
    .chain((rows) => fc.tuple(fc.constant(rows), fc.shuffledSubarray(rows, { minLength: rows.length })));
  fc.assert(
    fc.property(policies, pushes, orders, ({ course }, work, both) => {
      const [one, other] = both.map((adjustments) => {
        const { labs, labPartPassed, letter } = gradesOf(course, recordOf(work, { adjustments }));
        const lines = labs.map((lab) => [scoreOf(lab)?.toFixed2(), lab.passed, lab.approval?.state]);
        return { lines, labPartPassed, letter };
      });
      expect(other).toEqual(one);
    }),
    { numRuns: 150, seed: 3 },
  );
});

const passedLabs = (settings = {}) =>
  new Uploads(settings).upload('lab3', '2020-02-06T12:00', 100).upload('lab4', '2020-02-06T12:00', 100);
/** The term with these rows, and with the same rows reversed. */
const inBothOrders = (rows, settings = {}) =>
  [rows, rows.toReversed()].map((lines) =>
    passedLabs(settings).write(
      'adjustments.csv',
      `id,login,lab,kind,value,reason,by,at\n${lines.join('\n')}\n`,
    ),
  );
const state = (term) => [term.ada().grades.labPartPassed, term.held('lab3')];
const OPEN = [undefined, ['double-decision']];

it.each([
  [
    'the later of two oral exams on one day stands',
    [
      'a2,ada,,oral-not-passed,,r,tove,2020-03-01T09:00:00Z',
      'a1,ada,,oral-passed,,r,omar,2020-03-01T13:00:00Z',
    ],
    [true, []],
  ],
  [
    'oral exams that cannot be ordered are open',
    ['a1,ada,,oral-passed,,r,tove,2020-03-01', 'a2,ada,,oral-not-passed,,r,omar,2020-03-01'],
    OPEN,
  ],
  [
    'oral exams from two copies of the folder are open',
    [
      'a1-n1-0123abcd,ada,,oral-passed,,r,tove,2020-03-01T09:00:00Z',
      'a1-n1-4567abcd,ada,,oral-not-passed,,r,omar,2020-03-01T13:00:00Z',
    ],
    OPEN,
  ],
  [
    'carried-over scores that cannot be ordered are open',
    ['a1,ada,lab3,carried-over,20,r,tove,2020-03-01', 'a2,ada,lab3,carried-over,90,r,omar,2020-03-01'],
    // Both also hide her 100 points.
    [undefined, ['double-decision', 'cost-of-staff']],
  ],
  [
    'an imported pass follows a failure of an earlier day',
    [
      'a7-n1-0123abcd,ada,lab3,oral-not-passed,,r,tove,2020-03-01T09:00:00Z',
      'oral1-0123456789ab,ada,lab3,oral-passed,,r,omar,2020-03-05',
    ],
    [true, []],
  ],
  [
    'imported points add to those of a command',
    [
      'a7-n1-0123abcd,ada,lab3,points,-5,r,tove,2020-03-01T09:00:00Z',
      'oral1-0123456789ab,ada,lab3,points,-5,r,omar,2020-03-05',
    ],
    [true, []],
  ],
  [
    'a pass that is imported after a failure of the same day is open',
    [
      'a7-n1-0123abcd,ada,lab3,oral-not-passed,,r,tove,2020-03-01T09:00:00Z',
      'oral1-0123456789ab,ada,lab3,oral-passed,,r,tove,2020-03-01',
    ],
    OPEN,
  ],
  [
    'a pass follows the imported failure that its author knew',
    [
      'oral1-0123456789ab,ada,lab3,oral-not-passed,,r,tove,2020-03-01',
      'a7-n2-0123abcd,ada,lab3,oral-passed,,r,omar,2020-03-01T09:00:00Z',
    ],
    [true, []],
  ],
  [
    'a date is a day in the time zone of the course',
    ['a1,ada,,oral-not-passed,,r,ta,2020-03-01T23:30:00Z', 'a2,ada,,oral-passed,,r,ta,2020-03-02'],
    [true, []],
  ],
  [
    'a revocation can come before its target',
    ['a1,ada,lab3,points,-90,r,tove,2020-03-01', 'a2,ada,,revoke,a1,r,tove,2020-03-01'],
    [true, []],
  ],
])('in each order of rows, %s', (_, rows, expected) => {
  expect(inBothOrders(rows).map(state)).toEqual([expected, expected]);
});

it('leaves a lab open if two assistants each recorded the same attempt', () => {
  const rows = ['0123abcd', '4567abcd'].map(
    (tag) => `a1-n1-${tag},ada,lab3,not-approved,,r,${tag},2020-03-01`,
  );
  expect(inBothOrders(rows, { approval: { attempts: 2 } }).map(state)).toEqual([OPEN, OPEN]);
});

it('holds no one back for either order of two extensions', () => {
  const rows = ['08', '10'].map((day) => `3,ada,2020-02-${day}T23:59,ill`);
  const held = [rows, rows.toReversed()].map((lines) =>
    new Uploads()
      .upload('lab3', '2020-02-11T12:00', 100)
      .write('extensions.csv', `lab,login,until,reason\n${lines.join('\n')}\n`)
      .held('lab3'),
  );
  expect(held).toEqual([[], []]);
});

it('imports a marking sheet once after its date was moved back', () => {
  const term = passedLabs();
  const imported = (at) => {
    term.write('marking.csv', `packet,outcome,reason,by,at\nlab3/ada/ada,passed,r,ta,${at}\n`);
    return importMarks(term.folder, term.course, join(term.folder, 'marking.csv'), at).rows.length;
  };
  expect(['2020-03-05', '2020-03-01', '2020-03-01'].map(imported)).toEqual([1, 1, 0]);
});

it('rejects revocations in a circle', () => {
  const [term] = inBothOrders(['a1,ada,,revoke,a2,r,ta,2020-03-01', 'a2,ada,,revoke,a1,r,ta,2020-03-01']);
  expect(() => term.book()).toThrow('leads back to this row');
});

it('keeps a comment with its exam', () => {
  const terms = inBothOrders(['a1,ada,,oral-passed,,r,ta,2020-03-01', 'a2,ada,,comment,,Good,ta,2020-03-01']);
  expect(terms.map((term) => attemptsIn(term.book().adjustments)[0].comment)).toEqual(['Good', 'Good']);
});

it('orders releases with the same number and time alike in each file', () => {
  const lines = ['tove', 'omar'].map((by) =>
    JSON.stringify({ lab: 'lab3', by, at: '2020-03-01T10:00:00Z', reveal: false, sequence: 1 }),
  );
  const [one, other] = [lines, lines.toReversed()].map(
    (order) => passedLabs().write('releases.jsonl', order.join('\n')).book().releases,
  );
  expect(other).toEqual(one);
});

it.each([
  ['oral-absent', 'none', 'the lab part is not final (needs the oral exam)'],
  ['oral-not-passed', 'none', 'the lab part is not passed'],
  ['oral-passed', 'score', ''],
])('exports a passing lab grade only with a passed lab part: %s', (kind, expected, text) => {
  const [term] = inBothOrders([`a1,ada,,${kind},,r,ta,2020-03-01`], { oralExamRequired: true });
  const release = (lab) => JSON.stringify({ lab, by: 'ta', at: '2020-03-02T10:00:00Z', reveal: false });
  term.write('releases.jsonl', ['lab3', 'lab4'].map(release).join('\n'));
  const skipped = [];
  expect(platformValue(term.course, term.ada(), undefined, skipped).kind).toBe(expected);
  expect(skipped.join()).toContain(text);
});
