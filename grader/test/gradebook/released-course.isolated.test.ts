import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { settleRules } from '../../src/cli/staff/term/edited-rules.ts';
import { whySkipped } from '../../src/platforms/platform-value.ts';
import { release } from '../../src/term/gradebook/actions/release.ts';
import { editedRules } from '../../src/term/gradebook/age/rules.ts';
import { readBook } from '../../src/term/gradebook/book/book.ts';
import { upgradeFolder } from '../../src/term/gradebook/tables/change.ts';
import { readPolicy } from '../../src/term/gradebook/tables/policy.ts';
import { termOf } from '../../src/term/gradebook/term.ts';
import { scoresPage } from '../../src/term/status/personal/scores-page.ts';
import { isUnpublished, recordPublished } from '../../src/term/status/published.ts';
import { statusOf } from '../../src/term/status/status.ts';
import { folderWith, ROSTER, resultFiles, writeInto } from './folders.ts';
import { course2020, POLICY_2020 } from './records.ts';

const checkout = vi.hoisted(() => ({ root: undefined }));
vi.mock('harness/runtime', async (original) => {
  const runtime = await original();
  return { ...runtime, courseRoot: () => checkout.root ?? runtime.courseRoot() };
});

const setCourse = (text) => {
  checkout.root = folderWith({ 'labs/course.json': text });
};
const NEXT_YEAR = POLICY_2020.replaceAll('2020', '2021');
const AT = '2020-02-22T10:00:00Z';
const ROW = { lab: 'lab3', by: 'ta', at: '2020-05-01T10:00:00Z', reveal: false };
const LATE = { points: '80', days: 2 };
const OLD_RELEASE = { 'releases.jsonl': JSON.stringify({ ...ROW, scores: { ada: LATE } }) };

function term(files = {}) {
  setCourse(POLICY_2020);
  const submissions = `lab,owner,repository,commit,submittedAt,timeSource,sequence\nlab3,ada,r,${'a'.repeat(40)},${AT},push,1\n`;
  return folderWith({
    'roster.csv': ROSTER,
    'submissions.csv': submissions,
    ...resultFiles({ at: AT }),
    ...files,
  });
}
const released = (folder) => release(readBook(folder, readPolicy(folder).course), ROW).release.scores.ada;

it('a released term keeps its late days when the checkout moves to the next year', () => {
  const folder = term();
  expect(released(folder)).toEqual({ ...LATE, verdict: 'passed' });
  setCourse(NEXT_YEAR);
  expect(released(folder)).toEqual({ ...LATE, verdict: 'passed' });
});

it('a term of an earlier version keeps them once it is upgraded', () => {
  const folder = term(OLD_RELEASE);
  upgradeFolder(folder);
  setCourse(NEXT_YEAR);
  expect(released(folder)).toEqual({ ...LATE, verdict: 'passed' });
});

it('a term of an earlier version is refused if the year has already changed', () => {
  const folder = term(OLD_RELEASE);
  setCourse(NEXT_YEAR);
  expect(() => upgradeFolder(folder)).toThrow(/another term/);
  expect(() => readPolicy(folder)).toThrow(/another term/);
});

it('a limit that only a private course.json has causes a warning', () => {
  const error = vi.fn();
  vi.stubGlobal('console', { error });
  readPolicy(term({ 'course.json': JSON.stringify({ ...JSON.parse(POLICY_2020), safetyLimit: true }) }));
  expect(error).toHaveBeenCalledWith(expect.stringContaining('safetyLimit'));
});

describe('an edit of the rules during the term', () => {
  const MOVED = POLICY_2020.replace('week 8,', 'week 9,');
  const withRules = (rules, text = POLICY_2020) => JSON.stringify({ ...JSON.parse(text), ...rules });
  const read = (folder) => readBook(folder, readPolicy(folder).course);
  function edited(text, files = {}) {
    const folder = term({ 'released-course.json': POLICY_2020, ...files });
    setCourse(text);
    return folder;
  }
  async function isAsked(folder, answer) {
    const ask = vi.fn(async () => answer);
    await settleRules(folder, readPolicy(folder), ask);
    return ask.mock.calls.length > 0;
  }
  beforeEach(() => {
    vi.setSystemTime('2020-03-10T10:00:00Z');
    vi.stubGlobal('console', { log() {} });
  });
  afterEach(() => vi.useRealTimers());

  it('is the next step, and stops a release until it is answered', async () => {
    const folder = edited(MOVED);
    await isAsked(folder, undefined);
    const { next, steps } = statusOf(termOf(read(folder)));
    expect(next.text).toContain('Lab 3 deadline: Thu 20 February 2020 23:59 → Thu 27 February');
    expect(steps.filter(({ lab }) => lab === 'lab3')).toMatchObject([{ task: 'collect' }]);
    expect(() => released(folder)).toThrow('lab3 depends on this');
    expect([await isAsked(folder, true), await isAsked(folder, true)]).toEqual([true, false]);
    expect(released(folder).days).toBeUndefined();
  });

  it('stays declined when a later edit is accepted, until it changes again', async () => {
    const folder = edited(MOVED);
    expect([await isAsked(folder, false), await isAsked(folder, true)]).toEqual([true, false]);
    setCourse(withRules({ passAbove: 50 }, MOVED));
    await isAsked(folder, true);
    expect(readPolicy(folder).course).toEqual({ ...course2020, passAbove: 50 });
    setCourse(withRules({ passAbove: 50 }, MOVED.replace('week 9,', 'week 10,')));
    expect(await isAsked(folder, undefined)).toBe(true);
  });

  it('can add a lab that the tables already name', async () => {
    const labs = [...course2020.labs, { ...course2020.labs[4], id: 'lab6' }];
    const folder = edited(withRules({ labs }), { 'groups.csv': 'lab,group,login\nlab6,north,ada\n' });
    await isAsked(folder, true);
    expect(read(folder).course.labs).toEqual(labs);
  });

  it('is refused if the tables of the term would be invalid', async () => {
    const folder = edited(withRules({ labs: course2020.labs.filter(({ id }) => id !== 'lab3') }));
    await expect(isAsked(folder, true)).rejects.toThrow('were not changed');
    expect(readPolicy(folder).course).toEqual(course2020);
  });

  it.each([
    ['a later term', NEXT_YEAR, {}],
    ['a default', withRules({ counts: 'last' }), {}],
    ['a private course.json', MOVED, { 'course.json': POLICY_2020 }],
  ])('asks nothing about %s', async (_, text, files) => {
    expect(await isAsked(edited(text, files), true)).toBe(false);
  });

  it.each([
    ['a past deadline', MOVED, 'lab3', true],
    ['a future deadline', POLICY_2020.replace('week 12,', 'week 13,'), 'lab4', false],
    ['the title', withRules({ title: 'New' }), '', false],
    ['the last day', withRules({ lastDay: '2020-04-21T23:59' }), '', true],
    ['the limit', withRules({ safetyLimit: true }), 'lab1,lab2,lab3,lab4,lab5', true],
  ])('stops only what depends on %s', (_, text, labs, isPageWaiting) => {
    const { book, students } = termOf(read(edited(text)));
    expect(editedRules(book).waitingLabs.join()).toBe(labs);
    expect(!scoresPage(book, students[0]).includes('## Your deadlines')).toBe(isPageWaiting);
  });

  it('outdates the pages that were published before the answer', async () => {
    const folder = edited(withRules({ lastDay: '2020-04-21T23:59' }));
    released(folder);
    const isOutdated = () => {
      const now = termOf(read(folder));
      return isUnpublished(now, now.labs[2].owners[0]);
    };
    writeInto(folder, { 'submissions.csv': 'lab,owner,repository,commit,submittedAt,timeSource,sequence\n' });
    const before = termOf(read(folder));
    recordPublished(before, before.labs[2].owners);
    expect(isOutdated()).toBe(false);
    await isAsked(folder, false);
    expect(isOutdated()).toBe(true);
  });

  it('keeps the lab grade from Canvas and Moodle, but no released score', () => {
    const [old, next] = [1, 2].map((weight) => withRules({ labs: [{ ...course2020.labs[2], weight }] }));
    const now = termOf(read(edited(next, { 'released-course.json': old, ...OLD_RELEASE })));
    expect([whySkipped(now, 'lab3'), whySkipped(now, undefined)]).toEqual([
      undefined,
      expect.stringContaining('rules'),
    ]);
  });

  it('stops later labs too if their scores depend on the slip days that are left', () => {
    const [old, next] = [POLICY_2020, MOVED].map((text) => text.replace('lab-grade', 'lab-score'));
    const folder = edited(next, { 'released-course.json': old });
    expect(editedRules(read(folder)).waitingLabs).toEqual(['lab3', 'lab4', 'lab5']);
  });
});
