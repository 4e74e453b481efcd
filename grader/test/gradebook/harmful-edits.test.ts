import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { settleRules } from '../../src/cli/staff/term/edited-rules.ts';
import { heldEdit, readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { changeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { editedRules } from '../../src/term/gradebook/grades/age/rules.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { A, course, LATE, NOW, ON_TIME, result, roster, rows, termIn, termWith } from '../remedies/cases.ts';
import { COURSE } from './doubt.ts';
import { folderWith, writeInto } from './folders.ts';

const log = vi.fn();
beforeEach(() => {
  vi.setSystemTime(NOW);
  vi.spyOn(console, 'log').mockImplementation(log.mockClear());
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const withLab3 = (change) => ({ labs: [{ ...COURSE.labs[0], ...change }, COURSE.labs[1]] });
const dueOn = (day: string) => withLab3({ deadline: `2020-02-${day}T23:59` });

function edit(folder: string, settings = {}): string {
  writeInto(folder, course({ labs: COURSE.labs, ...settings }));
  changeFolder(folder, () => {});
  return folder;
}
const termOf = (work) => edit(termWith({ ...course({ labs: COURSE.labs }), ...work }));
const harmsIn = (folder: string) => editedRules(termIn(folder).book).harms.map(({ text }) => text);
const UNGRADED = rows(`3,ada,clone,${A},${ON_TIME},push,0`);

describe('an edit of the rules', () => {
  it.each([
    ['late days 0 → 2', result(), dueOn('04')],
    ['late days 0 → 2', UNGRADED, dueOn('04')],
    ['late days 0 → 1', result(), { timeZone: 'Pacific/Kiritimati' }],
    ['extra days 0 → 1', result({ at: LATE }), { slipDays: { free: 0, percentPerExtraDay: 10 } }],
    ['the work no longer counts', result({ at: LATE }), { slipDays: { free: 0, maxLateDays: 0 } }],
    ['it may no longer pass', result(), { passAt: 81 }],
    ['it may no longer pass', UNGRADED, { passAt: 81 }],
    ['is graded with other stages or a new safety limit', result(), { safetyLimit: true }],
    [
      'the lab grade so far falls',
      { ...result(), ...result({ lab: 'lab4', points: 100 }) },
      withLab3({ weight: 3 }),
    ],
    [
      'the final grade so far falls',
      { ...result({ points: 90 }), 'marks.csv': 'login,exam\nada,90\n' },
      { letters: { A: 95, C: 50, F: 0 } },
    ],
  ])('waits for a yes if %s', (harm, work, settings) => {
    const folder = termOf(work);
    const before = readPolicy(folder).course;
    edit(folder, settings);
    expect([harmsIn(folder), readPolicy(folder).course]).toEqual([[harm], before]);
    const row = { lab: 'lab3', by: 'ta', at: NOW, reveal: false };
    expect(() => release(termIn(folder).book, row, { early: true })).toThrow('lab3 depends on this');
  });

  it.each([
    ['no work is collected', {}, dueOn('04')],
    ['the work is still on time', result(), withLab3({ deadline: '2020-02-06T13:00' })],
    ['the work still passes', result(), { passAt: 80 }],
    ['it gives more time', result({ at: LATE }), dueOn('08')],
    ['it adds a lab', result(), { labs: [...COURSE.labs, { ...COURSE.labs[1], id: 'lab5' }] }],
  ])('applies by itself if %s', (_, work, settings) => {
    const folder = edit(termOf(work), settings);
    expect(readPolicy(folder).course).toMatchObject(settings);
    expect(editedRules(termIn(folder).book).undecided).toEqual([]);
  });

  it('is noticed if the tables fit only the new rules', () => {
    const folder = termOf(result());
    writeInto(folder, { 'groups.csv': 'lab,group,login\n4,north,ada\n' });
    const [lab3, lab4] = dueOn('04').labs;
    edit(folder, { labs: [lab3, { ...lab4, work: 'group' }] });
    expect(heldEdit(folder).harms).toMatchObject([{ text: 'late days 0 → 2' }]);
  });

  it('in a course.json is noticed after a release, but not in a stored term that had both files', () => {
    const saved = { 'released-course.json': course({ labs: COURSE.labs })['course.json'] };
    const stored = termWith({ ...saved, ...course(dueOn('04')), ...result() });
    expect(harmsIn(stored)).toEqual([]);
    const running = folderWith({ ...saved, ...roster('Ada,1,ada,,'), ...result() });
    changeFolder(running, () => {});
    expect(harmsIn(edit(running, dueOn('04')))).toEqual(['late days 0 → 2']);
  });

  it('is compared with the last one that applied', () => {
    const folder = edit(termOf(result({ at: LATE })), dueOn('08'));
    expect(harmsIn(edit(folder))).toEqual(['late days 0 → 1']);
  });

  it.each([
    [true, '04'],
    [false, '06'],
    [undefined, '06'],
  ])('with the answer %s leaves the deadline on day %s', async (answer, day) => {
    const folder = edit(termOf(result()), dueOn('04'));
    const { course: settled } = await settleRules(folder, readPolicy(folder), async () => answer);
    expect(log).toHaveBeenCalledWith('A yes makes collected work worse off:\n  ada  Lab 3: late days 0 → 2');
    expect(settled.labs[0].deadline).toBe(`2020-02-${day}T23:59`);
    expect(harmsIn(folder)).toHaveLength(answer ? 0 : 1);
  });
});
