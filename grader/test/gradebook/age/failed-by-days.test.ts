import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { upgradeFolder } from '../../../src/term/gradebook/facts/store/change.ts';
import { recordSeen } from '../../../src/term/gradebook/facts/store/seen.ts';
import { completionKey } from '../../../src/term/gradebook/grades/age/sources.ts';
import { release } from '../../../src/term/gradebook/release/release.ts';
import { confirm } from '../confirm.ts';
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

it('asks about a failure that comes from points after the upgrade, also in a lab without work', () => {
  const slipDays = { free: 2, pointsPerExtraDay: 10, mode: 'lab-grade' };
  const term = new Uploads({ slipDays, finalGrade: { labs: 100 } }).at('2020-03-02T12:00');
  term.upload('lab3', '2020-02-12T12:00', 90).decide('points', 'lab4', '90');
  const key = completionKey(term.ada().labs[1].assessment);
  term.write('confirmations.csv', `login,lab,anomaly,reason,by,at\nada,lab4,${key},none,ta,${AUTHOR.at}\n`);
  collect(term, '03-01');
  const releaseBoth = (at: string) => {
    for (const lab of ['lab3', 'lab4']) release(term.book(), { ...AUTHOR, lab, at, reveal: false });
  };
  releaseBoth(AUTHOR.at);
  expect(outcome(upgraded(term, 7))).toEqual([true, 'C']);
  term.decide('points', 'lab4', '-5');
  releaseBoth('2020-03-02T11:00:00Z');
  expect(outcome(term)).toEqual(OPEN);
  confirm(term.book(), ['ada'], { ...AUTHOR, reason: 'We talked' });
  expect(outcome(term)).toEqual(FAILED);
});

it('keeps a confirmation pending that version 8 asked for', () => {
  const term = lateTerm(80).write('format.json', '{"schema":"lab-private-folder/8","revision":1}');
  expect(outcome(term)).toEqual(OPEN);
  upgradeFolder(term.folder);
  expect(outcome(term)).toEqual(OPEN);
});

it.each([
  ['03-01', FAILED],
  ['02-25', OPEN],
])('gives a folder that is only read the outcome of its upgrade (collected on %s)', (day, expected) => {
  const term = lateTerm(80, day).write('format.json', '{"schema":"lab-private-folder/7"}');
  const isStored = () => existsSync(join(term.folder, 'waivers.jsonl'));
  const converted = term.book().waivers;
  expect([outcome(term), isStored()]).toEqual([expected, false]);
  upgradeFolder(term.folder);
  expect([outcome(term), isStored(), term.book().waivers]).toEqual([expected, true, converted]);
});

it('keeps a failure final by the snapshot of an earlier upgrade, and no other', () => {
  const term = lateTerm(80).write('format.json', '{"schema":"lab-private-folder/7"}');
  const snapshots = term
    .book()
    .waivers.filter(({ lab }) => lab)
    .map(
      ({ lab, collectedAt: at, facts: hash }) => `${JSON.stringify({ lab, what: 'upgraded', at, hash })}\n`,
    );
  term.write('format.json', '{"schema":"lab-private-folder/11"}');
  expect(outcome(term)).toEqual(OPEN);
  term.write('seen.jsonl', term.read('seen.jsonl') + snapshots.join(''));
  expect(outcome(term)).toEqual(FAILED);
  expect(outcome(upgraded(term, 11))).toEqual(FAILED);
  expect(term.read('seen.jsonl')).toContain('"upgraded"');
  expect(outcome(term.write('waivers.jsonl', ''))).toEqual(OPEN);
});

it.each([
  [7, FAILED],
  [11, OPEN],
])('keeps the outcome in an archive of format %d', (version, expected) => {
  const term = lateTerm(80).write('format.json', `{"schema":"lab-private-folder/${version}"}`);
  expect(outcome(term.write('SHA256SUMS', ''))).toEqual(expected);
});

it('opens a folder that has the snapshots of format 12', () => {
  const term = lateTerm(90).write('format.json', '{"schema":"lab-private-folder/12","revision":0}');
  const snapshot = { lab: 'lab3', what: 'before-12', at: AUTHOR.at, hash: 'abc' };
  term.write('seen.jsonl', `${term.read('seen.jsonl')}${JSON.stringify(snapshot)}\n`);
  upgradeFolder(term.folder);
  expect(term.book().waivers).toContainEqual({
    lab: 'lab3',
    waives: ['read-marks'],
    collectedAt: AUTHOR.at,
    facts: 'abc',
  });
  expect(outcome(term)).toEqual([true, 'C']);
});

it('refuses a damaged waiver', () => {
  expect(() => lateTerm(80).write('waivers.jsonl', '\n{"lab"').book()).toThrow(
    'waivers.jsonl, line 2 is damaged',
  );
});

/** Both labs are punctual and closed. */
function closedTerm(lab3: number, lab4: number, { settings = {}, collectedOn = '03-01' } = {}) {
  const term = new Uploads({ finalGrade: { labs: 100 }, ...settings }).at('2020-03-02T12:00');
  term.upload('lab3', '2020-02-06T12:00', lab3).upload('lab4', '2020-02-20T12:00', lab4);
  collect(term, collectedOn);
  release(term.book(), { ...AUTHOR, reveal: false });
  return term;
}

function withBranch(term: Uploads) {
  const findings = [{ kind: 'other-branch', name: 'work', commit: 'b'.repeat(40), clone: 'clone' }];
  const repository = { name: 'lab3-ada', id: 1 };
  const searches = [{ lab: 'lab3', owner: 'ada', authors: [], names: '{lab}-{owner}', repository, findings }];
  return term.write('collected.json', JSON.stringify({ accounts: [], searches }));
}

const AFTER_CLOSING = '2020-02-28T00:01';

describe.each([
  ['ungraded work after the last day', {}, (term) => term.upload('lab3', AFTER_CLOSING)],
  ['graded work after the last day', {}, (term) => term.upload('lab3', AFTER_CLOSING, 50)],
  [
    'work after maxLateDays',
    { slipDays: { free: 0, maxLateDays: 0 } },
    (term) => term.upload('lab3', '2020-02-07T00:01'),
  ],
  ['a branch', {}, withBranch],
])('%s', (_, settings, addWork) => {
  it('keeps a failure open until staff confirm it, and holds no score back', () => {
    const term = closedTerm(40, 80, { settings });
    expect(outcome(term)).toEqual(FAILED);
    expect([outcome(addWork(term)), term.held('lab3')]).toEqual([OPEN, []]);
    confirm(term.book(), ['ada'], { ...AUTHOR, reason: 'We talked' });
    expect(outcome(term)).toEqual(FAILED);
  });

  it('leaves a pass final', () => {
    expect(outcome(addWork(closedTerm(60, 80, { settings })))).toEqual([true, 'C']);
  });

  it.each([5, 7, 8])('leaves a failure of version %d final', (version) => {
    const term = closedTerm(40, 80, { settings });
    if (version === 5) term.write('seen.jsonl', '');
    expect(outcome(addWork(upgraded(term, version)))).toEqual(FAILED);
  });

  it('needs a confirmation in a term that was upgraded before its end', () => {
    expect(outcome(addWork(upgraded(closedTerm(40, 80, { settings, collectedOn: '02-19' }), 8)))).toEqual(
      OPEN,
    );
  });
});

it('asks about ignored work only if all of it together could make her pass', () => {
  expect(outcome(closedTerm(40, 80).upload('lab3', AFTER_CLOSING, 49))).toEqual(FAILED);
  const term = closedTerm(40, 40).upload('lab3', AFTER_CLOSING);
  expect(outcome(term)).toEqual(FAILED);
  expect(outcome(term.upload('lab4', AFTER_CLOSING))).toEqual(OPEN);
});

it('keeps a branch pending that version 8 asked about', () => {
  expect(outcome(upgraded(withBranch(closedTerm(40, 80)), 8))).toEqual(OPEN);
});

it('keeps a confirmed failure final after a further push', () => {
  const term = closedTerm(40, 80).upload('lab3', AFTER_CLOSING);
  confirm(term.book(), ['ada'], { ...AUTHOR, reason: 'We talked' });
  expect(outcome(term.upload('lab3', '2020-02-29T12:00'))).toEqual(FAILED);
});

it.each([
  ['a branch', withBranch],
  ['an earlier version', withVersions],
])('waits for the last day despite maxLateDays, if %s can still be submitted', (_, addCode) => {
  const settings = { slipDays: { free: 0, maxLateDays: 0 } };
  const early = () => closedTerm(60, 80, { settings, collectedOn: '02-22' });
  const isAwaited = (term) => term.ada().labs[0].awaited !== undefined;
  expect(isAwaited(early())).toBe(false);
  const term = addCode(early());
  expect([isAwaited(term), ...outcome(term)]).toEqual([true, ...OPEN]);
  collect(term, '03-01');
  expect(isAwaited(term)).toBe(false);

  const stored = addCode(early()).write('format.json', '{"schema":"lab-private-folder/8","revision":1}');
  upgradeFolder(stored.folder);
  expect(isAwaited(stored)).toBe(false);
});

function withVersions(term: Uploads) {
  const row = `3,ada,clone,${'a'.repeat(40)},2020-02-01T10:00:00Z,push,0`;
  return term.write('submissions.csv', `${term.read('submissions.csv').trimEnd()}\n${row}\n`);
}
