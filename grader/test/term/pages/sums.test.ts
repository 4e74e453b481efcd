/** The numbers and words on the pages of generated terms. All expectations come from the pages themselves. */
import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { ADJUSTMENT_KINDS } from '../../../src/course/policy/adjustments.ts';
import { anyTerm, END, LABS, LOGINS } from './generated-terms.ts';
import { factsOf, filtersOf, pagesOf, reportRows, rowsAfter, textOf } from './shown.ts';

afterEach(() => vi.useRealTimers());

const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);
const column = (rows, title: string) => sum(rows.map((row) => Number(row[title] ?? 0)));
const signedNumbers = (text: string) =>
  [...text.matchAll(/^([−+])([\d.]+)\b/gm)].map(
    ([, sign, number]) => (sign === '+' ? 1 : -1) * Number(number),
  );

/** Pages round down to two decimals. A total of rounded numbers can lose `slack` more. */
function expectTotal(shown: string, total: number, why: string, slack = 0): void {
  const difference = total - Number.parseFloat(shown);
  expect(difference, `${why} gives ${total}, not ${shown}`).toBeGreaterThan(-slack - 1e-6);
  expect(difference, `${why} gives ${total}, not ${shown}`).toBeLessThan(0.01 - 1e-6);
}

/** A lab's row, and the lines that explain its score. */
function checkLab(row, lines = ''): void {
  expect(Number(row['Days late']), 'late days').toBe(
    sum(['Waived', 'Free', 'Extra', 'Charged'].map((title) => column([row], title))),
  );
  if (/^\d/.test(row.Score)) expectTotal(row.Score, 100 + sum(signedNumbers(lines)), `100\n${lines}\n`);
  else expect(lines).toBe('');
}

/** `key` is the column that the rows share with the table of lost points. */
function checkLabs(page: string, rows, key: string, withoutLines = (_row) => ''): void {
  const explained = rowsAfter(page, 'Points lost and added');
  for (const row of rows) {
    const own = explained.find((one) => row[key].startsWith(one[key]));
    checkLab(row, own?.['Points and cause'] ?? withoutLines(row));
    if (own) expect(row.Score.split(' ')[0]).toBe(own.Score);
  }
}

function checkDays(page: string, rows): void {
  const facts = factsOf(page);
  const charged = facts['Extra days'] ?? facts['Late days charged'];
  expect(Number(charged)).toBe(column(rows, 'Extra') + column(rows, 'Charged'));
}

function checkLabGrade(page: string, rows): void {
  const [, terms, weights, mean, cost = '0', grade = mean, floor] =
    /Lab grade = \((.*?)\) ÷ \((.*?)\) = (\d+\.\d+)(?:, minus ([\d.]+) for .*?: (\d+\.\d+)( \(a grade is never below 0)?)?/.exec(
      textOf(page),
    ) ?? [];
  expect(factsOf(page)['Lab grade']).toBe(grade ?? 'none');
  if (terms === undefined) return;
  const products = terms.split(' + ').map((term) => term.split(' × ').map(Number));
  const total = sum(products.map(([weight, score]) => weight * score));
  expectTotal(mean, total / sum(weights.split(' + ').map(Number)), terms);
  expectTotal(grade, floor ? 0 : Number(mean) - Number(cost), `${mean} minus ${cost}`);
  const scores = rows.filter(({ Score }) => Score !== 'exempt').slice(-products.length);
  for (const [i, { Score }] of scores.entries())
    expectTotal(Score === '–' ? '0' : Score, products[i][1], 'the term of the mean');
}

function checkFinalGrade(page: string): void {
  const parts = rowsAfter(page, 'Parts of the final grade');
  const final = factsOf(page)['Final grade'];
  if (parts.length === 0 || !/^\d/.test(final)) return;
  const points = parts.map(
    ({ Share, Score }) => Number.parseFloat(Share) * Number(Score.replace('absent', '0')),
  );
  expectTotal(final, sum(points) / 100, 'the parts', 0.01);
}

function checkGradeReport(page: string): void {
  const rows = reportRows(page);
  for (const row of rows) checkLab(row, row.lines);
  checkDays(page, rows);
  const [, mean, cost, grade, floor] =
    /mean ([\d.]+), minus ([\d.]+) for .*?: ([\d.]+)( \(a grade is never)?/.exec(textOf(page)) ?? [];
  if (mean === undefined) return;
  expectTotal(grade, floor ? 0 : Number(mean) - Number(cost), 'the sum');
  expect(Number(factsOf(page)['Lab grade'])).toBe(Number(grade));
}

function checkSubmission(page: string): void {
  const results = [...page.matchAll(/<h2>(?:Submission .*?: )?(\d+) of 100 points.*?How it was graded/gs)];
  for (const [section, points] of results) {
    const losses = [...section.matchAll(/<small class="bad"> ?−(\d+)</g)].map(([, lost]) => Number(lost));
    expect(100 - sum(losses), `100 minus ${losses}`).toBe(Number(points));
  }
  // A score that has no lines of its own is that of a result.
  checkLabs(page, rowsAfter(page, '<table id="members"'), 'Name', ({ Score }) => {
    const [, points] = results.find(([, one]) => Number(one) === Number.parseFloat(Score)) ?? [];
    return points === undefined ? '' : `−${100 - Number(points)}`;
  });
}

function checkWords(page: string): void {
  const text = textOf(page.replace(/<(code|pre)\b.*?<\/\1>/gs, '').replace(/<\/t[hd]>/g, ' '));
  for (const kind of ADJUSTMENT_KINDS) {
    expect(page).not.toContain(`<td>${kind}</td>`);
    // The others are English words too.
    if (kind.includes('-') && kind !== 'carried-over') expect(text).not.toContain(kind);
  }
  expect(text).not.toMatch(/(?<!commit )\b[0-9a-f]{12,}\b/i);
}

const STATES = { exempt: 'Exempt', passed: 'Passed', 'not passed': 'Not passed', 'not final': 'Not final' };

function checkStudent(own: string, login: string, owner: string, overview: string, labFilters): void {
  const rows = rowsAfter(own, 'id="ledger"');
  checkLabs(own, rows, 'Lab');
  checkDays(own, rows);
  checkLabGrade(own, rows);
  checkFinalGrade(own);
  checkWords(own);
  const facts = factsOf(own);
  const row = rowsAfter(overview, '<table id="students"').find(({ Name }) => Name === login);
  expect([Number(row['Days late']), row['Lab grade']]).toEqual([
    column(rows, 'Days late'),
    facts['Lab grade'],
  ]);
  const [, outcome] = /<strong>(Passed|Not passed|Not final):/.exec(own);
  const isIn = (title: string) => filtersOf(overview, 'students')[title]?.includes(login) ?? false;
  expect(['Passed', 'Not passed', 'Not final', 'Lab part passed'].map(isIn)).toEqual([
    outcome === 'Passed',
    [facts['Final grade'], facts['Lab part']].some((text) => text.endsWith('not passed')),
    outcome === 'Not final',
    facts['Lab part'] === 'passed',
  ]);
  for (const [i, { Grade, Submitted }] of rows.entries()) {
    const state = STATES[Grade.replace(/ \(.*/, '')] ?? 'Not final';
    expect(labFilters[i][state], `${LABS[i]}: ${Grade}`).toContain(owner);
    if (Submitted === 'carried over') expect(labFilters[i]['Carried over']).toContain(owner);
  }
}

/** The terms must have these, or the property would say nothing about them. */
const CASES = [
  /which forfeits/,
  /Not begun/,
  /that did not run/,
  /for the safety limit/,
  /because the resit gives/,
  /because a score is at most/,
  /because a score is never below/,
  /because no submission counts/,
  /recorded a score of/,
  /recorded 70 points from/,
  /Without effect/,
  /−[\d.]+ for \d+ (extra|late) day/,
  /Waived/,
  /Final grade: /,
  /<strong>Passed:/,
  /<strong>Not passed:/,
];

it('has sums that add up, complete filters, and no internal names', () => {
  vi.setSystemTime(END);
  const seen = new Set();
  const property = fc.property(anyTerm, ({ files, ownerOf }) => {
    const page = pagesOf(files);
    const overview = page('index.html');
    const labFilters = LABS.map((lab) => filtersOf(page(`labs/${lab}.html`), 'owners'));
    for (const login of LOGINS) {
      const own = page(`students/${login}.html`);
      checkStudent(own, login, ownerOf(login), overview, labFilters);
      checkGradeReport(page(`grades/${login}`));
      for (const one of CASES) if (one.test(own)) seen.add(one);
    }
    for (const owner of new Set(LOGINS.map(ownerOf))) {
      for (const lab of LABS) {
        const submission = page(`submissions/${lab}-${owner}.html`);
        checkSubmission(submission);
        checkWords(submission);
      }
    }
    const grades = rowsAfter(overview, '<table id="students"').filter((row) => row['Lab grade'] !== 'none');
    const [, mean] = /mean lab grade (\S+),/.exec(overview);
    if (grades.length > 0) expectTotal(mean, column(grades, 'Lab grade') / grades.length, 'the mean', 0.01);
  });
  fc.assert(property, { numRuns: 30, endOnFailure: true });
  expect(CASES.filter((one) => !seen.has(one))).toEqual([]);
});
