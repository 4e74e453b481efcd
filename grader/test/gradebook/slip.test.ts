import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import { slipText } from '../../src/cli/staff/term/slip.ts';
import { readBook } from '../../src/term/gradebook/book/book.ts';
import { whatIf } from '../../src/term/gradebook/scores/what-if.ts';
import { folderWith, ROSTER, resultFiles } from './folders.ts';
import { course2020, daysAfter, oslo, push, recordOf } from './records.ts';

const at = (local: string) => Temporal.Instant.from(oslo(local));

describe('the cost of submitting late', () => {
  // Four of five slip days are used. This is the example in the handout.
  const record = recordOf({
    lab1: [push(100, daysAfter('lab1', 4))],
    lab2: [push(100, daysAfter('lab2', 0))],
    lab3: [push(90, daysAfter('lab3', 0))],
    lab4: [push(90, daysAfter('lab4', 0))],
  });

  it('is listed for each day until submissions close', () => {
    const rows = whatIf(course2020, record, 'lab5', at('2020-04-16T12:00'));
    expect(rows.map(({ days, free, extra, cost }) => [days, free, extra, cost.toFixed2()])).toEqual([
      [0, 0, 0, '0.00'],
      [1, 1, 0, '0.00'],
      [2, 1, 1, '5.00'],
      [3, 1, 2, '10.00'],
      [4, 1, 3, '15.00'],
      [5, 1, 4, '20.00'],
      [6, 1, 5, '25.00'],
    ]);
    expect(String(rows[0]?.until)).toBe('2020-04-16T21:59:59.999Z');
    expect(String(rows[6]?.until)).toBe('2020-04-22T21:59:59.999Z');
  });

  it('includes the points below which submitting lowers the lab grade', () => {
    const rows = whatIf(course2020, record, 'lab5', at('2020-04-17T12:00'));
    // Six days late cost 25 points of the lab grade. Lab 5 has 40 of 90 weights, so 56.25 points make up for them.
    expect(rows.map(({ harmfulPoints }) => harmfulPoints)).toEqual([undefined, 11, 22, 33, 44, 56]);
  });

  it('includes slip days that later labs then lack', () => {
    const later = recordOf({ lab4: [push(90, daysAfter('lab4', 5))] });
    const [, second] = whatIf(course2020, later, 'lab3', at('2020-02-21T12:00'));
    expect(second).toMatchObject({ days: 2, extra: 0, totalExtra: 2 });
    expect(second?.cost.toFixed2()).toBe('10.00');
  });

  it('is the full cost even before the first submission', () => {
    const [first] = whatIf(course2020, recordOf({}), 'lab1', at('2020-02-02T12:00'));
    expect(first).toMatchObject({ days: 10, extra: 5 });
    expect(first?.cost.toFixed2()).toBe('25.00');
  });

  it('is empty after submissions close and for an exempt lab', () => {
    expect(whatIf(course2020, record, 'lab5', at('2020-04-23T00:00'))).toEqual([]);
    const exemptions = [{ lab: 'lab5', reason: '', source: '' }];
    expect(whatIf(course2020, { ...record, exemptions }, 'lab5', at('2020-04-01T00:00'))).toEqual([]);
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
    expect(text).toMatch(/until Sun 19 April 2020 23:59: 3 days late.* 15\.00 off the lab grade/);
    expect(text).toMatch(/52 points or fewer.* 6 days late/);
    expect(text).toMatch(/bob.* 1 day left/);
  });

  it('rejects an unknown student', () => {
    expect(() => slipText(book(), 'dan', at('2020-04-19T12:00'))).toThrow(/"dan"/);
  });
});
