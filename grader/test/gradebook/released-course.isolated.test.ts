import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { settleRules } from '../../src/cli/staff/term/edited-rules.ts';
import { needsOf } from '../../src/cli/staff/term/needs.ts';
import { platformValue } from '../../src/platforms/feedback/platform-value.ts';
import { feedbackPages } from '../../src/platforms/github/feedback-pages.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { upgradeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { editedRules } from '../../src/term/gradebook/grades/age/rules.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { factsOf } from '../../src/term/status/facts.ts';
import { scoresPage } from '../../src/term/status/personal/scores-page.ts';
import { statusOf } from '../../src/term/status/status.ts';
import { folderWith, ROSTER, resultFiles } from './folders.ts';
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
const released = (folder) =>
  release(readBook(folder, readPolicy(folder).course), ROW, { early: true }).release.scores.ada;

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

it('deadline names a private course.json that grades', async () => {
  const log = vi.fn();
  vi.stubGlobal('console', { log });
  const folder = term({ 'course.json': POLICY_2020 });
  await settleRules(folder, readPolicy(folder), undefined);
  expect(log).toHaveBeenCalledWith(expect.stringMatching(/rules come from .*course\.json, not from labs/));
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
    vi.setSystemTime('2020-02-26T10:00:00Z');
    const folder = edited(MOVED);
    await isAsked(folder, undefined);
    const { next, steps } = statusOf(termOf(read(folder)));
    expect(next.text).toContain('Lab 3 deadline: Thu 20 February 2020 23:59 → Thu 27 February');
    expect(next.text).toContain('Lab 3 waits for your answer');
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
    ['a default', withRules({ counts: 'last', searchFactor: 10 }), {}],
    ['a private course.json', MOVED, { 'course.json': POLICY_2020 }],
  ])('asks nothing about %s', async (_, text, files) => {
    expect(await isAsked(edited(text, files), true)).toBe(false);
  });

  const LONGER = withRules({ lastDay: '2020-06-01T23:59' });
  it.each([
    ['before both deadlines', MOVED, '02-20', ''],
    ['between the deadlines', MOVED, '02-21', 'lab3'],
    ['between the releases', MOVED, '03-01', 'lab3'],
    ['after both releases', MOVED, '03-10', ''],
    ['after a deadline that moved forward', POLICY_2020.replace('week 8,', 'week 7,'), '02-15', 'lab3'],
    ['before both closes', LONGER, '03-10', ''],
    ['between the closes', LONGER, '05-20', 'lab1,lab2,lab3,lab4,lab5'],
    ['with the same dates', withRules({ safetyLimit: true, suggestEdits: true, passAbove: 90 }), '03-10', ''],
  ])('stops a lab only if the rules disagree on what has passed: %s', (_, text, day, labs) => {
    vi.setSystemTime(`2020-${day}T10:00:00Z`);
    const { book, students } = termOf(read(edited(text)));
    expect(editedRules(book).waitingLabs.join()).toBe(labs);
    if (day === '03-10') expect(scoresPage(book, students[0])).toContain('## Your deadlines');
  });

  it('publishes the personal page from a home whose lab waits', () => {
    vi.setSystemTime('2020-05-20T10:00:00Z');
    const term = termOf(read(edited(LONGER)));
    const pages = feedbackPages(term, ['lab1'], 'ada', '', () => 'old');
    expect([...pages.keys()].sort()).toEqual(['README.md', 'rules.md', 'scores.md']);
  });

  it('stops no lab for a date that was declined', async () => {
    vi.setSystemTime('2020-02-26T10:00:00Z');
    const folder = edited(MOVED);
    await isAsked(folder, false);
    setCourse(withRules({ title: 'New' }, MOVED));
    expect(released(folder)).toMatchObject(LATE);
  });

  it('stays declined if version 8 noted that', async () => {
    const files = { 'declined-rules.jsonl': '{"path":["searchFactor"],"to":5}\n' };
    expect(await isAsked(edited(withRules({ searchFactor: 5 }), files), true)).toBe(false);
  });

  it('is mailed again when a lab begins to wait', () => {
    const folder = edited(MOVED);
    const [before, after] = ['20', '21'].map((day) => {
      vi.setSystemTime(`2020-02-${day}T10:00:00Z`);
      return needsOf(termOf(read(folder)), [], {}).find(({ keys }) => keys[0].includes('settle-rules'));
    });
    expect(after.keys.filter((key) => !before.keys.includes(key))).toHaveLength(1);
    expect(after.lines[0]).toContain('Lab 3 waits');
  });

  describe('after the last day', () => {
    const SAVED = withRules({
      labs: [course2020.labs[2]],
      finalGrade: { labs: 100 },
      letters: { A: 90, B: 61, F: 0 },
    });
    const SEEN = ['ada', 'bob', 'Cleo']
      .map((owner) => JSON.stringify({ lab: 'lab3', owner, what: 'github', at: '2020-05-01T09:00:00Z' }))
      .join('\n');
    const ended = (rules, files = {}) =>
      edited(withRules(rules, SAVED), {
        'released-course.json': SAVED,
        'seen.jsonl': SEEN,
        ...OLD_RELEASE,
        ...files,
      });
    const letters = (folder) => termOf(read(folder)).students.map((one) => one.isFinal && one.grades.letter);
    beforeEach(() => vi.setSystemTime('2020-05-02T10:00:00Z'));

    it.each([
      [{ suggestEdits: true }, ['B', 'F', 'F'], 'changes no grade'],
      [{ letters: { A: 95, B: 61, F: 0 } }, ['B', 'F', 'F'], 'changes no grade'],
      [{ letters: { A: 80, B: 61, F: 0 } }, [false, 'F', 'F'], 'ada  letter: B → A'],
      [{ slipDays: { ...course2020.slipDays, free: 1 } }, [false, 'F', 'F'], 'ada  lab grade: 80.00 → 75.00'],
      [{ lastDay: '2020-06-01T23:59' }, [false, false, false], 'Lab 3 can get more work'],
      [{ labs: [course2020.labs[3]] }, [false, false, false], 'unknown'],
    ])('shows the grades that %j changes, and keeps only those open', async (rules, expected, text) => {
      const folder = ended(rules);
      expect(letters(folder)).toEqual(expected);
      const log = vi.spyOn(console, 'log');
      await isAsked(folder, false);
      expect(log).toHaveBeenCalledWith(expect.stringContaining(text));
      expect(letters(folder)).toEqual(['B', 'F', 'F']);
    });

    it('keeps a changed lab grade from Canvas and Moodle, but no released score', () => {
      const { book, students } = termOf(read(ended({ slipDays: { ...course2020.slipDays, free: 1 } })));
      const kinds = ['lab3', undefined].map((lab) => platformValue(book.course, students[0], lab, []).kind);
      expect(kinds).toEqual(['score', 'held']);
    });

    it('asks for no score or mark if something else keeps a grade open', () => {
      const lacks = (folder) => factsOf(termOf(read(folder))).students[0].lacks;
      expect(lacks(ended({ letters: { A: 61, F: 0 } }))).toBe('other');
      const ungraded = `lab,owner,repository,commit,submittedAt,timeSource,sequence\nlab3,ada,r,${'b'.repeat(40)},2020-02-23T10:00:00Z,push,2\n`;
      expect(lacks(ended({}, { 'submissions.csv': ungraded }))).toBe('other');
    });
  });
});
