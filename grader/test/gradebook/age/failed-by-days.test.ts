import { afterEach, expect, it, vi } from 'vitest';
import { confirm } from '../../../src/term/gradebook/actions/confirm.ts';
import { release } from '../../../src/term/gradebook/actions/release.ts';
import { upgradeFolder } from '../../../src/term/gradebook/tables/change.ts';
import { recordSeen } from '../../../src/term/gradebook/tables/seen.ts';
import { Uploads } from '../doubt.ts';

afterEach(() => vi.useRealTimers());

const OPEN = [false, undefined];
const FAILED = [true, 'F'];
const AUTHOR = { lab: 'lab3', by: 'ta', at: '2020-03-01T10:00:00Z' };
const outcome = (term: Uploads) => [term.ada().isFinal, term.ada().grades.letter];

function collect(term: Uploads, day: string) {
  const seen = { what: 'github', owner: 'ada', at: `2020-${day}T10:00:00Z` } as const;
  recordSeen(
    term.folder,
    ['lab3', 'lab4'].flatMap((lab) => [
      { lab, what: 'github' },
      { lab, ...seen },
    ]),
  );
}

/** Lab 3 is 6 days late, which takes 40 points off the lab grade. */
function lateTerm(points: number, collectedOn = '03-01') {
  const slipDays = { free: 2, pointsPerExtraDay: 10, mode: 'lab-grade' };
  const term = new Uploads({ slipDays, finalGrade: { labs: 100 } }).at('2020-03-02T12:00');
  term.upload('lab3', '2020-02-12T12:00', points).upload('lab4', '2020-02-20T12:00', points);
  collect(term, collectedOn);
  expect(release(term.book(), { ...AUTHOR, reveal: false }).heldBack).toEqual([]);
  return term;
}

function upgraded(term: Uploads, version: number) {
  upgradeFolder(term.write('format.json', `{"schema":"lab-private-folder/${version}"}`).folder);
  collect(term, '03-02');
  return term;
}

it('makes a failure by late days final only when staff confirm it', () => {
  const term = lateTerm(80);
  expect(outcome(term)).toEqual(OPEN);
  confirm(term.book(), ['ada'], { ...AUTHOR, reason: 'We talked' });
  expect(outcome(term)).toEqual(FAILED);
});

it('asks nothing if the points fail too, or outweigh the days', () => {
  expect([outcome(lateTerm(40)), outcome(lateTerm(90))]).toEqual([FAILED, [true, 'C']]);
});

it.each([6, 7, 8])('keeps only a failure that was final before the upgrade from format %d', (version) => {
  expect(outcome(upgraded(lateTerm(80), version))).toEqual(FAILED);
  expect(outcome(upgraded(lateTerm(80, '02-25'), version))).toEqual(OPEN);
  const passed = upgraded(lateTerm(90), version);
  passed.decide('points', 'lab3', '-5');
  expect(outcome(passed)).toEqual(OPEN);
});

it('keeps a confirmation pending that version 8 asked for', () => {
  const term = lateTerm(80).write('format.json', '{"schema":"lab-private-folder/8","revision":1}');
  expect(outcome(term)).toEqual(OPEN);
  upgradeFolder(term.folder);
  expect(outcome(term)).toEqual(OPEN);
});
