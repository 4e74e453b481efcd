import { parse } from 'csv-parse/sync';
import { describe, expect, it, vi } from 'vitest';
import { importCommand } from '../../src/cli/staff/term/oral.ts';
import { feedbackPages } from '../../src/platforms/github/feedback-pages.ts';
import { groupFailures } from '../../src/term/grade-report/failures.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { decide } from '../../src/term/gradebook/decisions/decide.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { personJson } from '../../src/term/report/person.ts';
import { reportFiles } from '../../src/term/report/report.ts';
import { serveReport } from '../../src/term/report/serve.ts';
import { confirm } from '../gradebook/confirm.ts';
import { folderWith, ROSTER, resultFiles, resultOf, writeInto } from '../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../gradebook/records.ts';

const course = { ...course2020, safetyLimit: true };
const SIGNED = { lab: 'lab3', by: 'ta', at: '2020-05-01T10:00:00Z' };
const WHY = 'nodes 0 and 2 decided <b>different</b> values';
const [passed, wrong] = resultOf({ points: 91 }).checks;
const unsafe = (id, hidden, seed = 3, guarantee = 'agreement') => ({
  ...wrong,
  id,
  hidden,
  failure: {
    ...wrong.failure,
    seed,
    counterexample: [`run of ${id}`],
    guarantee: { id: guarantee, kind: 'safety', text: WHY },
  },
});
const unlimited = (...checks) => ({
  at: '2020-02-19T10:00:00Z',
  points: 91,
  more: { safetyLimit: true, pointsBeforeLimit: 91, checks: [passed, ...checks] },
});
function limited(...checks) {
  const given = unlimited(unsafe('open', false), ...checks);
  return { ...given, points: 60, more: { ...given.more, limit: { points: 60, check: 'open', text: WHY } } };
}
const LATER = { commit: 'b'.repeat(40), at: '2020-02-20T10:00:00Z' };

const termWith = (given) =>
  folderWith({ 'roster.csv': ROSTER, 'course.json': JSON.stringify(course), ...resultFiles(given) });
const read = (folder, rules = {}) => termOf(readBook(folder, { ...course, ...rules }));
const labIn = (folder, rules) => read(folder, rules).students[0].labs[2];
const give = (folder, kind, value = '', reason = 'Our mistake') =>
  decide(folder, course, { ...SIGNED, name: 'ada', kind, value, reason });
const filesOf = (folder) => new Map(reportFiles(read(folder), POLICY_2020));

describe('a limited score', () => {
  it.each([
    ['points', '5', '60', 1, '96'],
    ['points', '-10', '50', 0, '81'],
    ['misconduct', '70', '60', 1, '70'],
  ])('with %s %s is %s until the limit is lifted', (kind, value, points, warnings, lifted) => {
    const folder = termWith(limited());
    give(folder, kind, value);
    expect(labIn(folder).score.current).toEqual({ points, limitedTo: 60, verdict: 'too-few-points' });
    expect(labIn(folder).findings.filter(({ kind }) => kind === 'ignored-points')).toHaveLength(warnings);
    const [lift] = give(folder, 'lift-limit').rows;
    expect(labIn(folder)).toMatchObject({
      score: { current: { points: lifted } },
      findings: [],
      assessment: { passed: true },
    });
    give(folder, 'revoke', lift.id);
    expect(labIn(folder).assessment.passed).toBe(false);
  });

  it('warns of oral points that have no effect', () => {
    const folder = termWith(limited());
    writeInto(folder, { 'sheet.csv': 'packet,outcome,points,reason,by\nlab3/ada/ada,passed,1,good,ta\n' });
    const log = vi.fn();
    vi.stubGlobal('console', { log });
    importCommand(read(folder).book, `${folder}/sheet.csv`, SIGNED.at);
    vi.unstubAllGlobals();
    expect(log).toHaveBeenCalledWith(expect.stringContaining('lift-limit'));
    expect(log.mock.calls.filter(([line]) => line.startsWith('Recorded as oral'))).toHaveLength(2);
    expect(labIn(folder).assessment.passed).toBe(false);
  });

  it('is explained in each output, and so is a lift', () => {
    const folder = termWith(limited());
    const outputs = () => {
      release(read(folder).book, { ...SIGNED, reveal: false });
      const files = filesOf(folder);
      const feedback = feedbackPages(read(folder), ['lab1', 'lab3'], 'ada', '');
      const pages = [
        files.get('students/ada.html'),
        files.get('submissions/lab3-ada.html'),
        feedback.get('lab3.md'),
        feedback.get('scores.md'),
      ];
      expect(pages.join().replace(/```text\n.*?\n```/gs, '')).not.toContain(' <b>different');
      return [
        ...pages,
        files.get('ledgers/ada.txt'),
        parse(files.get('csv/labs.csv'), { columns: true, bom: true })[2].limit,
      ];
    };
    for (const text of outputs())
      expect(text.match(/91 points, limited to 60.*?nodes 0 and 2.*?(check |#)open/g)).toHaveLength(1);
    give(folder, 'lift-limit');
    for (const text of outputs()) {
      expect(text).toContain('lifted');
      expect(text).not.toContain('until this is fixed');
    }
  });

  it.each([
    [limited(), { safetyLimit: undefined }, 1],
    [limited(), { passAbove: 70 }, 1],
    [limited(), { passAbove: undefined, passAt: 61 }, 0],
    [{ ...unlimited(), more: { safetyLimit: false } }, {}, 1],
    [{ ...unlimited(), more: {} }, { passAbove: 50 }, 0],
  ])('is held back only if it depends on a rule that changed (%#)', (given, rules, count) => {
    const { blockers, score } = labIn(termWith(given), rules);
    expect(blockers).toHaveLength(count);
    expect(score.current.points).toBe(String(given.points));
  });

  it.each([
    [{ passAbove: 50 }, '50'],
    [{ passAbove: undefined, passAt: 60 }, '59'],
    [{ labs: course.labs.map((lab) => (lab.id === 'lab3' ? { ...lab, passAt: 40 } : lab)) }, '39'],
  ])('stays below a mark that is lowered after grading (%#)', (rules, points) => {
    const folder = termWith(limited());
    give(folder, 'points', '5');
    const { blockers, score, assessment } = labIn(folder, rules);
    expect([score.current.points, assessment.passed, blockers.length]).toEqual([points, false, 2]);
  });
});

describe('a lift', () => {
  it('requires a limit and a reason', () => {
    expect(() => give(termWith(unlimited()), 'lift-limit')).toThrow(/Nothing to lift/);
    expect(() => give(termWith(limited()), 'lift-limit', 'bbbbbbb')).toThrow(/Nothing to lift/);
    expect(() => give(termWith(limited()), 'lift-limit', '', ' ')).toThrow(/reason/);
  });

  it('covers other code only if its row names no commit', () => {
    const folder = termWith(limited());
    give(folder, 'lift-limit');
    writeInto(folder, resultFiles({ ...limited(), ...LATER }));
    expect(labIn(folder)).toMatchObject({
      score: { current: { points: '60' } },
      findings: [{ kind: 'idle-lift' }],
    });
    writeInto(folder, {
      'adjustments.csv': 'id,login,lab,kind,value,reason,by,at\n1,ada,3,lift-limit,,x,ta,2020-05-01\n',
    });
    expect(labIn(folder)).toMatchObject({ score: { current: { points: '91' } }, findings: [] });
  });

  it('is recorded once by the form of the served report', async () => {
    const folder = termWith(limited());
    const server = await serveReport({ folder, by: 'ta' });
    const body = new URLSearchParams({ lab: 'lab3', owner: 'ada', commit: 'a'.repeat(40), comment: 'Fine' });
    const send = () =>
      fetch(new URL('report/lift', server.address), {
        method: 'POST',
        body,
        headers: { origin: new URL(server.address).origin },
      }).then((response) => response.text());
    expect(
      await send()
        .then(send)
        .finally(() => server.close()),
    ).toContain('91.00');
    expect(read(folder).book.adjustments).toMatchObject([{ kind: 'lift-limit', reason: 'Fine' }]);
  });
});

describe('a violation that students cannot see', () => {
  it.each([unsafe('unseen', true), unsafe('unseen', false, 17)])(
    'waits for a confirmation of this code (%#)',
    (check) => {
      const folder = termWith(unlimited(wrong, check));
      expect(labIn(folder).blockers).toHaveLength(1);
      expect(
        labIn(termWith({ ...unlimited(), more: { checks: [check] } }), { safetyLimit: false }).findings,
      ).toMatchObject([{ isBlocking: true }]);
      expect(filesOf(folder).get('index.html')).toContain('lab3-ada.html#unseen');
      expect(filesOf(folder).get('submissions/lab3-ada.html')).toContain('run of unseen');
      expect(personJson(read(folder).book, 'ada')).not.toMatch(/nodes 0 and 2|run of unseen/);
      confirm(read(folder).book, ['ada'], { ...SIGNED, reason: 'Read it' });
      expect(labIn(folder)).toMatchObject({ blockers: [], score: { current: { points: '91' } } });
      writeInto(folder, resultFiles({ ...unlimited(check), ...LATER }));
      expect(labIn(folder).blockers).toHaveLength(1);
    },
  );

  it('is listed only if no public run breaks the same guarantee', () => {
    expect(labIn(termWith(limited(unsafe('unseen', true)))).findings).toEqual([]);
    expect(labIn(termWith(limited(unsafe('unseen', true, 3, 'validity')))).findings).toMatchObject([
      { isBlocking: false },
    ]);
  });
});

it('the causes of a result include the points that passed checks lose', () => {
  const result = resultOf({
    more: {
      checks: [
        { ...passed, points: 80, earned: 78 },
        { ...passed, id: 'extra', part: 'q', points: 11, earned: 0 },
        { ...unsafe('open', false), part: 'q' },
      ],
      parts: [{ id: 'q', title: 'Extra', points: 0, of: 20, forfeited: { check: 'open', text: WHY } }],
      deductions: [{ requirement: '3.1', points: 2, check: passed.id, failure: wrong.failure }],
    },
  });
  expect(groupFailures(result).map(({ lost }) => lost)).toEqual([20, 2]);
});

describe('unsafe code that passes without a limit', () => {
  it('is announced to the student, and listed for staff until they confirm it', () => {
    const folder = termWith(unlimited(unsafe('open', false)));
    expect(labIn(folder).findings).toMatchObject([{ kind: 'unsafe-pass', check: 'open', isBlocking: true }]);
    confirm(read(folder).book, ['ada'], { ...SIGNED, reason: 'Read the run' });
    release(read(folder).book, { ...SIGNED, reveal: false });
    const page = feedbackPages(read(folder), ['lab1', 'lab3'], 'ada', '').get('lab3.md');
    expect(page).toMatch(/: passed.*staff will review/s);
    expect(labIn(folder).findings).toEqual([]);
  });
});
