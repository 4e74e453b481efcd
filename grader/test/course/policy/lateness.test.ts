import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import { daysLate } from '../../../src/course/policy/lateness.ts';

const timeZone = 'Europe/Oslo';
const instant = (local: string, zone = timeZone) =>
  Temporal.PlainDateTime.from(local).toZonedDateTime(zone).toInstant();

describe('days late', () => {
  const lab4 = '2020-03-19T23:59';

  it.each([
    ['0 until the end of the minute', lab4, '2020-03-19T23:59:59.999', 0],
    ['1 from midnight', lab4, '2020-03-20T00:00', 1],
    ['1 until the end of the next day', lab4, '2020-03-20T23:59:59.999', 1],
    ['2 from the next midnight', lab4, '2020-03-21T00:00', 2],
    ['10 after ten days with a change to summer time', lab4, '2020-03-29T23:59', 10],
    ['11 on the day after', lab4, '2020-03-30T00:30', 11],
    ['1 after a day of 25 hours', '2026-10-24T23:59', '2026-10-25T23:30', 1],
    ['4 after a weekend', '2020-02-20T23:59', '2020-02-24T12:00', 4],
  ])('are %s', (_, deadline, time, days) => {
    expect(daysLate({ local: deadline, timeZone, graceMinutes: 0 }, instant(time))).toBe(days);
  });

  it('start after the grace period', () => {
    const times = [
      '2020-03-20T00:14:59.999',
      '2020-03-20T00:15',
      '2020-03-21T00:14:59.999',
      '2020-03-21T00:15',
    ];
    expect(times.map((time) => daysLate({ local: lab4, timeZone, graceMinutes: 15 }, instant(time)))).toEqual(
      [0, 1, 1, 2],
    );
  });

  it('can be computed from an ISO string', () => {
    expect(daysLate({ local: lab4, timeZone, graceMinutes: 0 }, '2020-03-19T23:00:00Z')).toBe(1);
  });

  const zone = fc.constantFrom(
    'Europe/Oslo',
    'America/New_York',
    'Asia/Kolkata',
    'Australia/Lord_Howe',
    'UTC',
  );
  /** Any time from 04:00: clocks change at night. */
  const deadline = fc
    .record({ days: fc.nat(3000), minutes: fc.integer({ min: 4 * 60, max: 24 * 60 - 1 }) })
    .map((after) => Temporal.PlainDateTime.from('2020-01-01T00:00').add(after));
  const offset = fc.integer({ min: -40 * 86_400_000, max: 40 * 86_400_000 });
  const grace = fc.nat(120);
  const local = (time: Temporal.PlainDateTime) => time.toString({ smallestUnit: 'minute' });

  it('never decrease over time', () => {
    fc.assert(
      fc.property(zone, deadline, offset, fc.nat(3 * 86_400_000), grace, (zone, time, offset, ms, grace) => {
        const deadline = { local: local(time), timeZone: zone, graceMinutes: grace };
        const first = instant(local(time), zone).add({ milliseconds: offset });
        const second = first.add({ milliseconds: ms });
        expect(daysLate(deadline, first)).toBeLessThanOrEqual(daysLate(deadline, second));
      }),
    );
  });

  it('are 0 exactly until the deadline and its grace period end', () => {
    fc.assert(
      fc.property(zone, deadline, offset, grace, (zone, time, offset, grace) => {
        const end = instant(local(time), zone).add({ milliseconds: 59_999, minutes: grace });
        const days = daysLate(
          { local: local(time), timeZone: zone, graceMinutes: grace },
          end.add({ milliseconds: offset }),
        );
        expect(days === 0).toBe(offset <= 0);
      }),
    );
  });

  it('are the calendar days since the deadline', () => {
    fc.assert(
      fc.property(zone, deadline, fc.integer({ min: 1, max: 60 }), (zone, time, days) => {
        const late = instant(local(time.add({ days })), zone);
        expect(daysLate({ local: local(time), timeZone: zone, graceMinutes: 0 }, late)).toBe(days);
      }),
    );
  });
});
