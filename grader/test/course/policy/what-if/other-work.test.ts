import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { gradesOf, scoreOf } from '../../../../src/course/policy/grades/grades.ts';
import { readBook } from '../../../../src/term/gradebook/facts/book/book.ts';
import { neededRows } from '../../../../src/term/gradebook/facts/book/pending.ts';
import { studentLab } from '../../../../src/term/gradebook/grades/student-lab.ts';
import { COURSE, Uploads } from '../../../gradebook/doubt.ts';
import { resultFiles, writeInto } from '../../../gradebook/folders.ts';
import { adjustment, daysAfter, oslo, recordOf } from '../../../gradebook/records.ts';
import { DownloadTerm } from '../../../platforms/download-term.ts';
import { A, B, CASES, findingsIn, LATE, ON_TIME, rows, termIn, termWith } from '../../../remedies/cases.ts';
import { runCommand } from '../../../run-command.ts';
import { LABS, points, policies, pushesOf } from '../arbitraries.ts';

beforeEach(() => vi.setSystemTime(oslo('2020-03-12T09:00')));
afterEach(() => vi.useRealTimers());

const BETTER = ['worse-late-version'];
const OFF_THE_GRADE = { slipDays: { free: 5, pointsPerExtraDay: 5, mode: 'lab-grade' } };

/** Ada's points in lab 3 by day of February. The deadline is on the 6th. */
const uploads = (byDay: Record<number, number>, settings = {}) =>
  Object.entries(byDay).reduce(
    (term, [day, points]) => term.upload('lab3', `2020-02-${day.padStart(2, '0')}T10:00`, points),
    new Uploads(settings),
  );
const own = (term) => studentLab(term.book(), 'ada', 'lab3').assessment;
const state = (term) => [scoreOf(own(term)).toNumber(), term.held('lab3')];
const labGrade = (term) => term.ada().grades.grade.grade.toNumber();
const commitOf = (term, points) => own(term).submissions.find((one) => one.points === points).first.commit;
async function run(term, words: string, name = 'ada') {
  const args = `${words} --student ${name} --lab 3 --reason r --by ta`.split(' ');
  const outcome = await runCommand(term.folder, ...args, '--private', term.folder);
  expect(outcome.exitCode, outcome.stderr).toBe(0);
  return outcome.stdout + outcome.stderr;
}
const choose = (term, points, name = 'ada') =>
  run(term, `enter choice --commit ${commitOf(term, points)}`, name);
function withResit(term: Uploads) {
  term.at('2020-03-01T09:00').decide('resit', 'lab3', '2020-03-10T23:59 cap 70');
  return term.upload('lab3', '2020-03-05T10:00', 100).at('2020-03-12T09:00');
}

describe('a late version', () => {
  it('is compared with the last one of each late day', async () => {
    const term = uploads({ 7: 100, 20: 100 }, OFF_THE_GRADE);
    expect([labGrade(term), term.held('lab3')]).toEqual([5, BETTER]);
    await choose(term, 100);
    expect([labGrade(term), term.held('lab3')]).toEqual([50, []]);
  });

  it.each(['last', 'best'])(
    'comes up if it spends free days that a later lab lacks, where the %s counts',
    (counts) => {
      const term = uploads({ 5: 70, 6: 60, 7: 80, 8: 81 }, { counts }).upload(
        'lab4',
        '2020-02-22T10:00',
        100,
      );
      expect([...state(term), term.held('lab4')]).toEqual([81, ['worse-late-version'], ['undecided-days']]);
    },
  );

  it('is not compared with an outdated result', () => {
    const earlier = { at: ON_TIME, points: 10, more: { safetyLimit: true } };
    const folder = termWith(resultFiles(earlier, { commit: B, at: LATE, points: 80 }));
    expect(findingsIn(folder)).toMatchObject([{ kind: 'other-conditions', isBlocking: true }]);
  });
});

it.each([
  ['', 'bdf'],
  [`3,ada,${B},r`, 'bcdef'],
])('with the choice "%s", the rows %s are needed, graded or not', (choice, needed) => {
  const pushes = [...'abcdef'].map(
    (id, i) => `3,ada,r,${id.repeat(40)},2020-02-0${6 + (i >> 1)}T1${i}:00:00Z,push,${i},${id}`,
  );
  const folder = termWith({
    'submissions.csv': rows(...pushes)['submissions.csv'].replace('sequence', 'sequence,codeHash'),
    'choices.csv': `lab,owner,commit,reason\n${choice}\n`,
    ...resultFiles({ commit: B, at: ON_TIME }),
  });
  const book = readBook(folder, termIn(folder).book.course, { withChoices: false });
  expect(neededRows(book).map(({ commit }) => commit[0])).toEqual([...needed]);
});

describe.each([
  ['choice', (term) => choose(term, 30)],
  ['confirmation', (term) => run(term, 'confirm')],
])('a %s', (_, keep) => {
  it.each([
    ['other points', (term) => term.grade(term.uploads[0], 48)],
    ['other work', (term) => term.upload('lab3', '2020-02-07T10:00', 40)],
    ['other terms', (term) => term.decide('late-registration', 'lab3', '1')],
  ])('does not cover %s', async (_, change) => {
    const term = uploads({ 6: 45, 8: 30 });
    await keep(term);
    expect(state(term)).toEqual([30, []]);
    change(term);
    expect(state(term)).toEqual([30, BETTER]);
    await keep(term);
    expect(state(term)).toEqual([30, []]);
  });
});

describe('a choice', () => {
  it('does not hide later work, graded or not', async () => {
    const term = uploads({ 6: 45, 7: 30 });
    await choose(term, 45);
    expect(state(term)).toEqual([45, []]);
    expect(state(term.upload('lab3', '2020-02-08T10:00'))).toEqual([45, ['punctual-not-graded']]);
    expect(state(term.grade(term.uploads[2], 100))).toEqual([45, BETTER]);
  });

  it('between partners does not hide their work in an extension', async () => {
    const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\nlab3,south,cy\n').at('2020-02-07T09:00');
    await term.collect({ 'alderada_11_1_a.ts': '45', 'birchbo_22_2_a.ts': '24' });
    await choose(term, 45, 'north');
    await run(term, 'enter extension --until 2020-02-12T23:59', 'north');
    await term
      .at('2020-02-15T09:00')
      .collect(
        { 'alderada_11_3_a.ts': '100', 'birchbo_22_4_a.ts': '100' },
        'login,submittedAt\nada,2020-02-11 10:00\nbo,2020-02-11 10:05\n',
      );
    expect(state(term)).toEqual([45, BETTER]);
  });

  it('counts against a resit that it saw', async () => {
    const term = uploads({ 6: 30 });
    await choose(term, 30);
    expect(state(withResit(term))).toEqual([70, []]);
    expect(findingsIn(term.folder)[0].text).toContain('enter the choice again');
    await choose(term, 30);
    expect(state(term)).toEqual([30, []]);
  });
});

describe('a resit', () => {
  it('does not hide a better punctual version', () => {
    expect(state(withResit(uploads({ 6: 95, 7: 20 })))).toEqual([70, BETTER]);
  });

  it('does not hide the days of a worse late version', async () => {
    const term = withResit(uploads({ 6: 45, 14: 20 }, OFF_THE_GRADE));
    expect([labGrade(term), term.held('lab3')]).toEqual([20, BETTER]);
    await choose(term, 100);
    expect([labGrade(term), term.held('lab3')]).toEqual([35, []]);
  });

  it.each([
    ['-20', 50, []],
    ['+5', 70, ['ignored-points']],
  ])('treats %s as the safety limit does', async (points, score, held) => {
    const term = withResit(uploads({ 6: 30 }));
    const output = await run(term, `adjust --points=${points}`);
    expect([...state(term), output.includes('capped at 70')]).toEqual([score, held, held.length > 0]);
  });

  it.each([
    [{ grading: 'pass-fail', weight: undefined }, 65],
    [{}, 67.5],
  ])('costs no more with more points: %j', (lab3, grade) => {
    for (const points of [70, 100]) {
      const labs = [{ ...COURSE.labs[0], ...lab3 }, COURSE.labs[1]];
      const term = uploads({ 6: 30, 11: points }, { labs, ...OFF_THE_GRADE });
      term.at('2020-02-07T09:00').decide('resit', 'lab3', '2020-02-14T23:59 cap 70');
      term.upload('lab4', '2020-02-24T10:00', 65).at('2020-03-12T09:00');
      expect([labGrade(term), ...state(term)]).toEqual([grade, 70, []]);
    }
  });
});

it.each([
  ['points', '41', {}],
  [
    'lift-limit',
    '',
    { limit: { points: 49, check: 'wrong', text: 'stuck' }, pointsBeforeLimit: 90, passAbove: 49 },
  ],
])('work that passes through %s gets the longer search', (kind, value, more) => {
  const term = uploads({ 6: undefined });
  const grading = { timeSource: 'staff', searchFactor: 1 } as const;
  writeInto(term.folder, resultFiles({ ...term.uploads[0], points: 49, files: 'f', more, grading }));
  expect(state(term)).toEqual([49, []]);
  term.decide(kind, 'lab3', value);
  expect(state(term)).toEqual([90, ['not-searched']]);
});

it.each([
  ['worse-late-version', 3, B],
  ['punctual-not-graded', 3, B],
  ['outdated-choice', 3, B],
  ['unequal-points', 3, B],
  ['late-failure', 3, `${B.slice(0, 12)} ${A.slice(0, 12)}`],
  ['costly-favor', 4, `lab3 2020-02-13T23:59 ${A}`],
])('a stored confirmation of %s settles its case', (kind, lab, subject) => {
  const isHeld = (key: string) =>
    findingsIn(
      termWith({
        ...CASES[kind],
        'confirmations.csv': `lab,login,anomaly,reason,by,at\n${lab},ada,${key},r,ta,${LATE}\n`,
      }),
    ).some(({ isBlocking }) => isBlocking);
  expect([isHeld(`${kind} ${subject}`), isHeld(`${kind} other`)]).toEqual([false, true]);
});

it.each([
  ['vanished-score', 'Lower it to 0'],
  ['group-changed', 'Accept no points for now'],
  ['unsafe-pass', 'Keep the grade'],
])('the button that confirms %s says "%s"', (kind, label) => {
  expect(findingsIn(termWith(CASES[kind]), kind)[0].remedies).toContainEqual({ type: 'confirm', label });
});

it('more points for a submission never lower a grade, except to pass a lab', () => {
  const labs = fc.tuple(
    ...LABS.map(() =>
      fc.array(fc.record({ hours: fc.integer({ min: -30, max: 150 }), points }), {
        minLength: 1,
        maxLength: 3,
      }),
    ),
  );
  const resit = fc.record({
    start: fc.nat(3),
    cap: fc.constantFrom(50, 70, 100),
    added: fc.constantFrom(0, -20, 5),
  });
  fc.assert(
    fc.property(
      policies,
      labs,
      fc.constantFrom(...LABS),
      resit,
      ({ course }, drawn, lab, { start, cap, added }) => {
        const value = `${daysAfter(lab, 8).slice(0, 16)} cap ${cap}`;
        const adjustments = [
          adjustment('resit', { id: 'a1', lab, value, at: daysAfter(lab, start) }),
          adjustment('points', { id: 'a2', lab, value: `${added}` }),
        ];
        const work = pushesOf(drawn);
        const gradeWith = (pushes) =>
          gradesOf(course, recordOf({ ...work, [lab]: pushes }, { adjustments })).grade;
        const before = gradeWith(work[lab]);
        const index = LABS.indexOf(lab);
        for (const raised of work[lab]) {
          const now = gradeWith(
            work[lab].map((one) =>
              one === raised ? { ...one, points: Math.min(100, one.points + 25) } : one,
            ),
          );
          // The students' rules say that the best submission can spend days that a later lab then lacks.
          if (course.counts === 'best' && now.labs[index].ledger.days !== before.labs[index].ledger.days)
            continue;
          const changed = now.labs.find(({ passed }, i) => passed !== before.labs[i].passed);
          expect(changed ? changed.passed : !before.grade?.exceeds(now.grade)).toBe(true);
        }
      },
    ),
    { numRuns: Number(process.env.TERM_COUNT ?? 300), seed: Number(process.env.TERM_SEED ?? 9) },
  );
});
