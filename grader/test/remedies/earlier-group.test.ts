/** A decision about the work in an earlier group settles its case, whatever its reason says. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { perform } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { CASES, extensions, findingsIn, LATE, NOW, offersOf, result, termIn, termWith } from './cases.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const MOVED = CASES['group-changed'];
const MOVED_AND_LATE = { ...MOVED, ...result({ owner: 'south', at: LATE }) };
const isOpen = (folder: string): boolean => findingsIn(folder, 'group-changed').length > 0;
const points = (id: string, value: number, reason: string) => ({
  'adjustments.csv': `id,login,lab,kind,value,reason,by,at\n${id},ada,lab3,points,${value},${reason},ta,2020-03-01\n`,
});

it.each([
  ['points', MOVED],
  ['extension', MOVED_AND_LATE],
])('is settled by the offered %s with another reason', (type, files) => {
  const folder = termWith(files);
  const offer = offersOf(findingsIn(folder, 'group-changed')[0]).find((one) => one.type === type);
  const values = { ...offer.values, points: '70', reason: 'For your first group' };
  perform(folder, () => termIn(folder).book, { ...offer, values }, { by: 'ta', at: NOW });
  expect(isOpen(folder)).toBe(false);
});

it('stays settled by the reason that earlier versions required', () => {
  const reason = 'For the work in north';
  expect(isOpen(termWith({ ...MOVED, ...points('a1', 70, reason) }))).toBe(false);
  expect(isOpen(termWith({ ...MOVED_AND_LATE, ...extensions(`3,ada,2020-02-09T12:00,${reason}`) }))).toBe(
    false,
  );
});

it.each([
  ['a bonus', { ...MOVED, ...points('a1-n1-0123abcd', 5, 'Bonus') }],
  ['a deduction', { ...MOVED, ...points('a1-norequest-n1-0123abcd', -5, 'No answers') }],
  ['points for a result', { ...MOVED, ...points('a1-norequest-n1-for80x000000-0123abcd', 5, 'Our mistake') }],
  ['another extension', { ...MOVED_AND_LATE, ...extensions('3,ada,2020-02-09T12:00,ill') }],
])('stays open after %s', (_, files) => {
  expect(isOpen(termWith(files))).toBe(true);
});
