import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { siteOf } from '../../../src/term/pages/site.ts';
import { folderWith, resultFiles } from '../../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../../gradebook/records.ts';
import { A, groups, LATE, NOW, ON_TIME, roster, rows, termIn, termWith } from '../../remedies/cases.ts';
import { filtersOf, tableOf, textOf } from './shown.ts';

afterEach(() => vi.useRealTimers());

it.each([
  ['index.html', '1 student ·'],
  ['labs/lab1.html', '0 of 1 student submitted'],
  ['labs/lab3.html', '0 of 1 student submitted'],
])('%s counts a class of one in the singular', (path, text) => {
  const folder = folderWith({ 'roster.csv': 'name,studentId,login,email\nAda,1,ada,\n' });
  const site = siteOf(termOf(readBook(folder, course2020)), POLICY_2020);
  expect(site.get(path)()).toContain(text);
});

const LOGINS = ['ada', 'bob', 'cleo', 'dan'];
const student = fc.record({
  work: fc.constantFrom('none', 'ungraded', 'passing', 'failing', 'late'),
  decision: fc.constantFrom('none', 'none', 'exempt', 'carried-over,70', 'misconduct,', 'oral-not-passed,'),
});

/** In Lab 3, Ada and Bob can be a group, which has Ada's work. */
function generatedTerm(students, isGrouped: boolean) {
  const all = students.map((one, index) => ({ ...one, login: LOGINS[index] }));
  const owners = all
    .filter(({ login }) => !isGrouped || login !== 'bob')
    .map(({ login, work }) => ({
      owner: isGrouped && login === 'ada' ? 'north' : login,
      work,
      at: work === 'late' ? LATE : ON_TIME,
    }));
  const submitted = owners.filter(({ work }) => work !== 'none');
  const exempt = all.filter(({ decision }) => decision === 'exempt');
  const adjusted = all.filter(({ decision }) => decision.includes(','));
  const folder = termWith({
    ...roster(...LOGINS.map((login, index) => `${login},${index + 1},${login},,`)),
    ...(isGrouped && groups('3,north,ada', '3,north,bob')),
    ...rows(...submitted.map(({ owner, at }) => `3,${owner},clone-${owner},${A},${at},push,0`)),
    ...resultFiles(
      ...submitted
        .filter(({ work }) => work !== 'ungraded')
        .map(({ owner, work, at }) => ({ owner, at, points: work === 'failing' ? 20 : 80 })),
    ),
    'exemptions.csv': ['lab,login,reason', ...exempt.map(({ login }) => `3,${login},ill`)].join('\n'),
    'adjustments.csv': [
      'id,login,lab,kind,value,reason,by,at',
      ...adjusted.map(({ login, decision }) => `${login},${login},lab3,${decision},why,ta,2020-03-01`),
    ].join('\n'),
  });
  return {
    site: siteOf(termIn(folder), ''),
    submitted: submitted.map(({ owner }) => owner),
    exempt: exempt.map(({ login }) => login),
  };
}

it('has counts that agree with their lists', () => {
  vi.setSystemTime(NOW);
  const terms = fc.tuple(fc.array(student, { minLength: 4, maxLength: 4 }), fc.boolean());
  const property = fc.property(terms, ([students, isGrouped]) => {
    const { site, submitted, exempt } = generatedTerm(students, isGrouped);
    const [overview, lab] = ['index.html', 'labs/lab3.html'].map((path) => site.get(path)());
    const owners = filtersOf(lab, 'owners');
    const listed = (...titles: string[]) => titles.flatMap((title) => owners[title] ?? []);
    expect(listed('Submitted').sort()).toEqual(submitted.sort());
    expect(listed('Passed', 'Not submitted').filter((owner) => exempt.includes(owner))).toEqual([]);
    expect(listed('Submitted', 'Carried over')).toEqual(expect.arrayContaining(listed('Passed')));
    const ownerCount = new Set(listed('Submitted', 'Not submitted', 'Exempt', 'Carried over')).size;
    expect(new Set(listed('Passed', 'Not passed', 'Not final', 'Exempt')).size).toBe(ownerCount);
    const memberCount = (list: string[]) => list.length + Number(list.includes('north'));
    expect(lab).toContain(`${memberCount(submitted)} of 4 students submitted`);

    const [titles, cells] = tableOf(overview, 'labs')
      .split('</tr>')
      .map((row) => row.split(/<\/t[hd]>/).map(textOf));
    const countOf = (title: string) => Number(cells[titles.indexOf(title)] ?? 0);
    expect(['Submitted', 'Exempt'].map(countOf)).toEqual([memberCount(submitted), exempt.length]);
    expect(
      ['Passed', 'Not passed', 'Not final', 'Exempt'].reduce((sum, title) => sum + countOf(title), 0),
    ).toBe(4);
    // A decision about one member can put the members of a group into different columns.
    if (!isGrouped || students[0].decision === students[1].decision)
      for (const title of ['Not submitted', 'Carried over', 'Passed', 'Not passed', 'Late'])
        expect(countOf(title), title).toBe(memberCount(listed(title)));

    const { 'Lab part passed': passed = [], 'Held back': held = [] } = filtersOf(overview, 'students');
    expect(overview).toContain(`${passed.length} passed the labs`);
    expect(Number(/(\d+) students? (?:is|are) held back/.exec(overview)?.[1] ?? 0)).toBe(held.length);
  });
  fc.assert(property, { numRuns: 25 });
});
