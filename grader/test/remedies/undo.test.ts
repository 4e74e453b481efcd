import fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { resultFiles, writeInto } from '../gradebook/folders.ts';
import { oslo } from '../gradebook/records.ts';
import { A, gradeByHand, LATE, NOW, ON_TIME, rows, termIn, termWith } from './cases.ts';
import { C, Desk, forms, scoreIn, stateOf, TERM, UNDO } from './desk.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const AT = '2020-02-06T13:00';
const ADD = { action: 'submission', repository: 'clone', commit: C, at: AT };
const STAFF = { at: oslo(AT), grading: { timeSource: 'staff' } };
const PLAIN = { folder: 'copy', files: 'copy', points: 70 };

it.each([
  ['an added commit', resultFiles({ at: ON_TIME, points: 100 }), ADD, { commit: C, points: 0 }, '100 points'],
  [
    'the time of a folder',
    { ...rows(`3,ada,copy,,${LATE},staff,0`), ...resultFiles({ ...PLAIN, ...STAFF, at: LATE }) },
    { action: 'time', at: AT },
    PLAIN,
    '100 points, 1 late day',
  ],
])('undoes %s while it is graded', async (_, files, form, result, score) => {
  const folder = termWith({ ...files, 'clone/HEAD': '' });
  const grade = vi.fn(async () => gradeByHand(folder));
  grade.mockImplementationOnce(async () => {
    desk.send(UNDO);
    writeInto(folder, resultFiles({ ...result, ...STAFF }));
    return true;
  });
  const desk = new Desk(folder, 'ta', grade).send(form);
  await desk.grading;
  // Undo has queued another batch.
  await desk.grading;
  expect(grade).toHaveBeenCalled();
  expect(scoreIn(folder)).toBe(score);
});

it('keeps a result that had no row before, with its time', () => {
  const folder = termWith({ ...resultFiles({ commit: C, at: LATE, points: 70 }), 'clone/HEAD': '' });
  const desk = new Desk(folder).send(ADD);
  writeInto(folder, resultFiles({ commit: C, points: 70, ...STAFF }));
  desk.send(UNDO);
  expect(scoreIn(folder)).toBe('70 points, 1 late day');
});

it('takes an undone time out of the result', async () => {
  const folder = termWith(rows(`3,ada,clone,${A},,none,0`));
  const desk = new Desk(folder, 'ta', async () => gradeByHand(folder)).send({ action: 'time', at: AT });
  await desk.grading;
  desk.send(UNDO);
  expect(termIn(folder).book.work[0].submissions.map(({ at }) => at)).toEqual([undefined]);
});

it('restores the state before each decision, and only adds records', () =>
  fc.assert(
    fc.asyncProperty(fc.array(forms, { minLength: 2, maxLength: 6 }), async (all) => {
      const folder = termWith(TERM);
      const desk = new Desk(folder, 'ta', async () => gradeByHand(folder));
      const states = [stateOf(folder, 'ada')];
      for (const form of all) {
        await desk.send({ ...form, owner: 'ada' }).grading;
        states[desk.changes.length] = stateOf(folder, 'ada');
      }
      const recorded = () => termIn(folder).book.decisions.all.filter(({ key }) => key);
      const ids = recorded().map(({ id }) => id);
      for (const state of states.toReversed().slice(1)) {
        await desk.send(UNDO).grading;
        expect(stateOf(folder, 'ada')).toEqual(state);
      }
      const undone = recorded().filter(({ id }) => !ids.includes(id));
      expect(undone.map(({ revokes }) => revokes).sort()).toEqual(ids.sort());
      expect(recorded()).toHaveLength(2 * ids.length);
      for (const one of undone) expect(one).toMatchObject({ by: 'ta', at: NOW });
    }),
    { seed: 1, numRuns: 10, endOnFailure: true },
  ));
