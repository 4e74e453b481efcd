import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readCourse } from '../../../src/course/policy/course.ts';
import { labName } from '../../../src/course/policy/lab-id.ts';
import { slipLedger } from '../../../src/course/policy/ledger.ts';
import { UsageError } from '../../../src/usage-error.ts';

const ours = JSON.parse(readFileSync(new URL('../../../../labs/course.json', import.meta.url), 'utf8'));
function withLastLab(id) {
  const labs = ours.labs.with(-1, { ...ours.labs.at(-1), id });
  return readCourse(JSON.stringify({ ...ours, year: 2027, labs }), 'course.json');
}

it('names lab12 Lab 12', () => {
  expect(labName('lab12')).toBe('Lab 12');
});

it('dates lab12 after lab2', () => {
  const deadlines = (id) => withLastLab(id).labs.map(({ deadline }) => deadline);
  expect(deadlines('lab12')).toEqual(deadlines('lab5'));
});

it('gives free slip days to lab2 before lab12', () => {
  const ledger = slipLedger(1, [
    { lab: 'lab12', days: 1 },
    { lab: 'lab2', days: 1 },
  ]);
  expect(ledger).toMatchObject([
    { lab: 'lab2', free: 1 },
    { lab: 'lab12', extra: 1 },
  ]);
});

it.each(['lab0', 'lab012', 'lab1000', 'raft'])('refuses the id %s', (id) => {
  expect(() => withLastLab(id)).toThrow(UsageError);
});
