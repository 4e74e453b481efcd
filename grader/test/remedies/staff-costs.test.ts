/** Staff are asked before their own action costs a student points. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { perform } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { previewOf } from '../../src/term/gradebook/decisions/remedies/preview.ts';
import { changeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { FORMAT } from '../../src/term/gradebook/folder/folder-format.ts';
import { personJson } from '../../src/term/report/person.ts';
import { writeInto } from '../gradebook/folders.ts';
import { oslo } from '../gradebook/records.ts';
import {
  A,
  adjustments,
  B,
  CASES,
  course,
  extensions,
  findingsIn,
  groups,
  LATE,
  NOW,
  ON_TIME,
  offersOf,
  pushedBy,
  result,
  roster,
  rows,
  termIn,
  termWith,
  VERY_LATE,
} from './cases.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const KIND = 'cost-of-staff';
const TWO = roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,');
const labIn = (folder: string) => termIn(folder).students[0].labs[0];
const holdsIn = (folder: string) => labIn(folder).blockers.map(({ kind }) => kind);
const labelsIn = (folder: string) => offersOf(findingsIn(folder, KIND)[0]).map(({ label }) => label);
const released = (points: string) => ({
  'releases.jsonl': `${JSON.stringify({ lab: 'lab3', by: 'ta', at: '2020-03-01T10:00:00Z', reveal: false, scores: { ada: { points } } })}\n`,
});

function take(folder: string, type: string) {
  const offer = offersOf(findingsIn(folder, KIND)[0]).find((one) => one.type === type);
  const step = { ...offer, values: { ...offer.values, reason: 'why' } };
  perform(folder, () => termIn(folder).book, step, { by: 'ta', at: NOW });
  const { score, ...line } = labIn(folder).assessment.line.work;
  return [score.toDecimal(), line.days ?? 0, holdsIn(folder)];
}

describe('a carried-over score', () => {
  const CARRIED = adjustments('a1,carried-over,70');
  const costly = course({ slipDays: { free: 0, pointsPerExtraDay: 10, mode: 'lab-score' } });

  it.each([
    ['no work', {}, []],
    ['worse work', result({ points: 60 }), []],
    ['equal work', result({ points: 70 }), []],
    ['worse work without a time', result({ points: 60, at: undefined }), []],
    ['work that its late days make worse', { ...costly, ...result({ points: 100, at: VERY_LATE }) }, []],
    ['work after the last day', result({ points: 100, at: oslo('2020-12-01T12:00') }), []],
    ['better work', result({ points: 71 }), [KIND]],
    ['better work that was released', { ...result({ points: 100 }), ...released('100') }, [KIND]],
    ['better work before a worse version', CASES['worse-late-version'], [KIND]],
    ['ungraded work', rows(`3,ada,clones/ada,${A},${ON_TIME},push,0`), ['not-graded']],
  ])('with %s', (_, files, holds) => {
    expect(holdsIn(termWith({ ...CARRIED, ...files }))).toEqual(holds);
  });

  it('is revoked or kept', () => {
    expect(labelsIn(termWith(CASES[KIND]))).toEqual([
      'Revoke the carried-over 70',
      'Keep the carried-over 70',
    ]);
    expect(take(termWith(CASES[KIND]), 'revoke')).toEqual(['100', 0, []]);
    expect(take(termWith(CASES[KIND]), 'confirm')).toEqual(['70', 0, []]);
  });

  it('is questioned after its release, unless an earlier version released it with this work', () => {
    const files = { ...CASES[KIND], ...released('70') };
    const current = termWith({ ...files, 'format.json': JSON.stringify(FORMAT) });
    expect([findingsIn(current, KIND).length, labIn(current).isFinal]).toEqual([1, false]);

    vi.setSystemTime(oslo('2020-12-01T12:00'));
    const old = termWith({ ...files, 'format.json': '{"schema":"lab-private-folder/10"}' });
    expect(findingsIn(old, KIND)).toEqual([]);
    changeFolder(old, () => {});
    expect(readFileSync(join(old, 'format.json'), 'utf8')).toContain(FORMAT.schema);
    expect(findingsIn(old, KIND)).toEqual([]);
    writeInto(old, result({ commit: B, at: LATE, points: 100 }));
    expect(findingsIn(old, KIND)).toHaveLength(1);
  });
});

describe('a push from outside the group', () => {
  const PUSHED = CASES['outside-push'];
  const searches = [
    { lab: 'lab3', owner: 'ada', authors: [], names: '', findings: [], members: [{ login: 'tara' }] },
  ];

  it('names the pusher, and is waived or charged', () => {
    const folder = termWith(PUSHED);
    expect(labIn(folder).blockers.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^tara, who is not a member, pushed .* costs ada 6 days$/),
    ]);
    expect(labelsIn(folder)).toEqual([
      'Count it as of the last own push, Thu 6 February 2020 12:00',
      'Charge the 6 days',
    ]);
    expect(take(folder, 'time')).toEqual(['100', 0, []]);
    expect(take(termWith(PUSHED), 'confirm')).toEqual(['100', 6, []]);
  });

  it("leaves the late days of the group's own work", () => {
    const folder = termWith({ ...PUSHED, ...pushedBy('tara', { ownWorkAt: LATE }) });
    expect(labelsIn(folder)).toContain('Charge the 5 days');
    expect(take(folder, 'time')).toEqual(['100', 1, []]);
  });

  it('keeps its place after an earlier one from outside, as its button says', () => {
    const commit = 'c'.repeat(40);
    const folder = termWith({
      ...PUSHED,
      ...result({ commit, at: LATE, points: 10 }),
      'submissions.csv': `${PUSHED['submissions.csv']}3,ada,clones/ada,${commit},${LATE},push,1,${LATE},tara,${ON_TIME}\n`,
    });
    const offer = offersOf(findingsIn(folder, KIND)[0]).find(({ type }) => type === 'time');
    expect(previewOf(termIn(folder).book, offer, 'lab3')).toMatch(/^100 points/);
    expect(take(folder, 'time')).toEqual(['100', 0, []]);
  });

  it('is one question, also if the punctual work is better', () => {
    const files = { ...PUSHED, ...result({ points: 100 }) };
    expect(holdsIn(termWith(files))).toEqual([KIND]);
    expect(['choose', 'time', 'confirm'].map((type) => take(termWith(files), type))).toEqual([
      ['100', 0, []],
      ['100', 0, []],
      ['100', 6, []],
    ]);
  });

  it('is one question for a whole group', () => {
    const folder = termWith({
      ...TWO,
      ...groups('3,north,ada', '3,north,bob'),
      ...pushedBy('tara', { owner: 'north' }),
      ...result({ owner: 'north', points: 0 }),
      ...result({ owner: 'north', commit: B, at: VERY_LATE, points: 100 }),
    });
    expect(findingsIn(folder, KIND).map(({ cases }) => cases.length)).toEqual([2]);
    take(folder, 'confirm');
    expect(findingsIn(folder, KIND)).toEqual([]);
  });

  it.each([
    ['only comments', 'same', [KIND]],
    ['code', 'other', []],
  ])('is followed by a member who changes %s', (_, code, holds) => {
    const [commit, at] = ['c'.repeat(40), oslo('2020-02-13T12:00')];
    const withCode = (given, syntax: string) =>
      result({
        ...given,
        points: 100,
        grading: { hashes: { files: given.commit, syntax, checks: 'c'.repeat(64), tool: 't'.repeat(64) } },
      });
    const folder = termWith({
      ...PUSHED,
      ...withCode({ commit: B, at: VERY_LATE }, 'same'),
      ...withCode({ commit, at }, code),
      'submissions.csv': `${PUSHED['submissions.csv']}3,ada,clones/ada,${commit},${at},push,2,${at},,\n`,
    });
    expect(findingsIn(folder, KIND).map(({ kind }) => kind)).toEqual(holds);
  });

  it.each([
    ['no one is named', pushedBy('')],
    ['it is a member', pushedBy('Ada')],
    ['it is a former login', { ...pushedBy('eda'), 'renames.csv': 'old,new\neda,ada\n' }],
    ['it is a former member', { 'collected.json': JSON.stringify({ accounts: [], searches }) }],
    ['the group pushed on the same day', pushedBy('tara', { ownWorkAt: oslo('2020-02-12T09:00') })],
    ['an extension covers it', extensions('3,ada,2020-02-12T23:59,ill')],
    ['it came after the cutoff', course({ slipDays: { free: 2, maxLateDays: 2 } })],
  ])('is no case if %s', (_, files) => {
    expect(findingsIn(termWith({ ...PUSHED, ...files }), KIND)).toEqual([]);
  });

  it('is in the export of the pusher, who is not named in that of the student', () => {
    const { book } = termIn(termWith({ ...PUSHED, ...TWO, ...pushedBy('bob') }));
    expect(personJson(book, 'ada')).toContain('someone who is not a member pushed');
    expect(personJson(book, 'ada')).not.toContain('bob');
    expect(JSON.parse(personJson(book, 'bob')).pushesForOthers).toEqual([
      { lab: 'lab3', commit: B, submittedAt: VERY_LATE },
    ]);
  });
});
