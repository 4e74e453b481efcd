import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dateOf } from '../../src/course/policy/dates.ts';
import { parseDecimal, parseWholeNumber } from '../../src/files/numbers.ts';
import { parseDateOrTime, parseInstant, parseLocalTime } from '../../src/files/times.ts';
import { adjustmentErrors, plainValue } from '../../src/term/gradebook/facts/tables/adjustment-rows.ts';
import { olderThan } from '../../src/term/gradebook/personal-data/purge-dates.ts';

describe('times', () => {
  it.each([
    '2026-03-22 23:59:00',
    '2026/3/22 23:59',
    '22.03.2026 23.59',
    '3/22/26 11:59\u202fPM',
    '22-Mar-26 23:59',
    'Sunday, March 22nd, 2026 at 11:59 p.m.',
    '2026-03-22 22:59:00 UTC',
    '2026-03-22 17:59:00 -0500',
    'Sun Mar 22 23:59:00 2026 +0100',
    '20260322T225900Z',
  ])('reads %s', (text) => {
    expect(parseLocalTime(text, 'Europe/Oslo')).toEqual({ value: '2026-03-22T23:59' });
    expect(plainValue('resit', `${text} cap 70 from ${text}`, 'Europe/Oslo')).toBe(
      '2026-03-22T23:59 cap 70 from 2026-03-22T23:59',
    );
    expect(['22.03.2026', '23 March 2026'].map((day) => olderThan(day)(dateOf(text)))).toEqual([false, true]);
  });

  it.each([
    ['3/2/2026 23:59', /2026-02-03 or 2026-03-02/],
    ['26-03-22 23:59', /2026-03-22 or 2022-03-26/],
    ['2026-03-22', /no time of day/],
    ['46083.99931', /spreadsheet/],
    ['30.02.2026 12:00', /not a local time/],
    ['2026-03-22 13:00 PM', /not a local time/],
    ['2026-03-22 12:00 CST', /not a local time/],
  ])('explains why it rejects %s', (text, message) => {
    expect(parseLocalTime(text, 'Europe/Oslo').problem).toMatch(message);
    expect(adjustmentErrors('resit', 'lab3', plainValue('resit', text, 'Europe/Oslo'))).toHaveLength(1);
  });

  it('never guesses a time zone', () => {
    expect(parseInstant('2026-03-22 12:00').problem).toMatch(/offset/);
    expect(parseInstant('2026-03-22 12:00', 'Europe/Oslo').value).toBe('2026-03-22T11:00:00Z');
  });

  it('reads the format of a country correctly, or reports that it is ambiguous', () => {
    const times = fc.date({ min: new Date('2000-01-01'), max: new Date('2090-01-01'), noInvalidDate: true });
    const locales = fc.constantFrom('en-US', 'en-GB', 'en-CA', 'de', 'nb', 'sv', 'fr', 'nl', 'ja');
    fc.assert(
      fc.property(times, locales, (time, locale) => {
        const { value, problem } = parseDateOrTime(time.toLocaleString(locale, { timeZone: 'UTC' }));
        if (value === undefined && time.getUTCDate() <= 12) expect(problem).toContain('can mean');
        else expect(value).toBe(time.toISOString().slice(0, 19));
      }),
      { seed: 1, numRuns: 300 },
    );
  });
});

describe('numbers', () => {
  it('reads signs, decimal commas and exponents', () => {
    expect(['+2,5', '−.5', '7.', '8.55E+01'].map(parseDecimal)).toEqual(['2.5', '-0.5', '7', '85.5']);
    expect(['3,00', '3.5', '1,000'].map(parseWholeNumber)).toEqual([3, undefined, undefined]);
  });

  it.each(['', '-', '0x10', '1,2,3', '8 5', 'Infinity', '1e99'])('rejects "%s"', (text) => {
    expect(parseDecimal(text)).toBeUndefined();
  });
});
