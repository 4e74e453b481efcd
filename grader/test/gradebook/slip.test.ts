import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import { slipText } from '../../src/cli/staff/term/slip.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { folderWith, ROSTER, resultFiles } from './folders.ts';
import { course2020, daysAfter, oslo } from './records.ts';

const at = (local: string) => Temporal.Instant.from(oslo(local));

describe('the cost of submitting late', () => {
  /** The lines about one lab, after these submissions of Ada. */
  function section(lab: number, now: string, ...pushes: [lab: number, days: number, points: number][]) {
    const results = pushes.map(([n, days, points]) => ({
      lab: `lab${n}`,
      at: daysAfter(`lab${n}`, days),
      commit: `${n}`.repeat(40),
      points,
    }));
    const book = readBook(folderWith({ 'roster.csv': ROSTER, ...resultFiles(...results) }), course2020);
    const parts = slipText(book, 'ada', at(now)).join('\n').split('\n\n');
    return parts.find((part) => part.startsWith(`Lab ${lab}:`)) ?? '';
  }
  const rows = (text: string) =>
    [...text.matchAll(/\| (\w+ \d+ \w+) 23:59 \| (.*?) \|/g)].map(([, day, cost]) => `${day}: ${cost}`);
  // Four of five slip days are used. This is the example in the handout.
  const lab5 = (now: string) => section(5, now, [1, 4, 100], [2, 0, 100], [3, 0, 90], [4, 0, 90]);

  it('is listed for each day until submissions close', () => {
    const extra = ['Sat 18', 'Sun 19', 'Mon 20', 'Tue 21', 'Wed 22'].map(
      (day, index) => `${day} April: 1 slip day and ${5 * (index + 1)} points of your lab grade`,
    );
    expect(rows(lab5('2020-04-16T12:00'))).toEqual(['Fri 17 April: 1 slip day', ...extra]);
    expect(rows(lab5('2020-04-21T12:00'))).toEqual(extra.slice(3));
    expect(lab5('2020-04-23T00:00')).toMatch(/\n {2}submissions are closed$/);
  });

  it('includes slip days that later labs then lack', () => {
    expect(rows(section(3, '2020-02-21T12:00', [4, 5, 90]))[1]).toBe(
      'Sat 22 February: 10 points of your lab grade',
    );
  });

  it('is the full cost even before the first submission', () => {
    expect(rows(section(1, '2020-02-02T12:00'))[0]).toBe(
      'Sun 2 February: all 5 slip days and 25 points of your lab grade',
    );
  });

  it('allows for another failed lab, but not for one without a result', () => {
    expect(section(2, '2020-01-31T12:00', [1, 0, 10])).toContain('Lab 1 and Lab 2 share your late days');
    expect(section(2, '2020-01-31T12:00')).not.toContain('share');
  });
});

describe('npm run slip', () => {
  const book = () =>
    readBook(
      folderWith({
        'roster.csv': ROSTER,
        'groups.csv': 'lab,group,login\nlab4,g1,ada\nlab4,g1,bob\n',
        'exemptions.csv': 'lab,login,reason\nlab3,ada,did it last year\n',
        ...resultFiles(
          { lab: 'lab1', at: oslo('2020-01-26T12:00'), points: 90 },
          { lab: 'lab2', at: oslo('2020-01-30T12:00'), points: 90, commit: 'b'.repeat(40) },
          { lab: 'lab4', owner: 'g1', at: oslo('2020-03-23T12:00'), points: 80, commit: 'd'.repeat(40) },
        ),
      }),
      course2020,
    );

  it('prints the slip days of each lab, the lab grade and the cost of submitting late', () => {
    const text = slipText(book(), 'ADA', at('2020-04-19T12:00')).join('\n');
    expect(text).toMatch(/Lab 1 .*23 January 2020 23:59.*26 January 2020 12:00.* 3 days late/);
    expect(text).toMatch(/Lab 3 .*exempt/);
    expect(text).toMatch(/4 days late.* 2 extra/);
    expect(text).toContain('34.28 - 10.00 for extra days = 24.28');
    expect(text).toMatch(/Sun 19 April 23:59 \| 15 points of your lab grade/);
    expect(text).toMatch(/After Mon 20 April 23:59, a repair costs so much/);
    expect(text).toMatch(/bob.* 1 day left/);
  });

  it('rejects an unknown student', () => {
    expect(() => slipText(book(), 'dan', at('2020-04-19T12:00'))).toThrow(/"dan"/);
  });
});
