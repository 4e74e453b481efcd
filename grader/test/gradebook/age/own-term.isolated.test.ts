import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { git, line } from '../../../src/git.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { readPolicy, requireCurrentTerm } from '../../../src/term/gradebook/facts/rules/policy.ts';
import { changeFolder } from '../../../src/term/gradebook/facts/store/change.ts';
import { COURSE_ID_FILE, newCourseIdText } from '../../../src/term/gradebook/folder/course-id.ts';
import { readTermRecord } from '../../../src/term/gradebook/folder/term-record.ts';
import { termRules } from '../../../src/term/gradebook/grades/age/student-rules.ts';
import { release } from '../../../src/term/gradebook/release/release.ts';
import { adoptChecks, askingAboutChecks } from '../../../src/term/grading/replaced-checks.ts';
import { preconditionOf } from '../../../src/term/status/status.ts';
import { folderWith, ROSTER, resultFiles } from '../folders.ts';
import { course2020, POLICY_2020 } from '../records.ts';

const checkout = vi.hoisted(() => ({ root: undefined }));
vi.mock('harness/runtime', async (original) => {
  const runtime = await original();
  return { ...runtime, courseRoot: () => checkout.root ?? runtime.courseRoot() };
});

const [OURS, THEIRS] = [newCourseIdText(), newCourseIdText()];
const NEXT_YEAR = POLICY_2020.replaceAll('2020', '2021');
const MOVED = POLICY_2020.replace('week 8,', 'week 9,');
const ROW = { lab: 'lab3', by: 'ta', at: '2020-05-01T10:00:00Z', reveal: false };

/** Each call makes another clone. */
function enter(rules, id = undefined) {
  checkout.root = folderWith({ 'labs/course.json': rules, ...(id && { [COURSE_ID_FILE]: id }) });
}
const use = (folder) => changeFolder(folder, () => {});
const released = (folder) => release(readBook(folder, readPolicy(folder).course), ROW).release.scores.ada;

function usedTerm(files = {}, at = '2020-02-22T10:00:00Z') {
  enter(POLICY_2020, OURS);
  const folder = folderWith({
    'roster.csv': ROSTER,
    'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence\nlab3,ada,r,${'a'.repeat(40)},${at},push,1\n`,
    ...resultFiles({ at }),
    ...files,
  });
  use(folder);
  return folder;
}

describe('a term before its first release', () => {
  it.each([
    ['another clone of its course', OURS],
    ['a clone without an id', undefined],
  ])('follows an edit in %s', (_, id) => {
    const folder = usedTerm();
    enter(MOVED, id);
    requireCurrentTerm(folder);
    expect(released(folder).days).toBeUndefined();
    expect(readTermRecord(folder).courseId).toBe(JSON.parse(OURS).id);
  });

  it('keeps its rules in another course, which releases nothing', () => {
    const folder = usedTerm();
    enter(MOVED, THEIRS);
    use(folder);
    expect(readPolicy(folder).course).toEqual(course2020);
    expect(() => released(folder)).toThrow('belongs to another course');
    expect(existsSync(join(folder, 'releases.jsonl'))).toBe(false);
  });

  it.each([OURS, undefined])('is released by its own rules once the course has later dates', (id) => {
    const folder = usedTerm();
    enter(NEXT_YEAR, id);
    use(folder);
    expect(() => requireCurrentTerm(folder)).toThrow(/later term[\s\S]*start a new term/);
    expect(released(folder).days).toBe(2);
  });

  it.each([
    [POLICY_2020, OURS, undefined],
    [NEXT_YEAR, OURS, expect.stringMatching(/Restore those of this one before you run deadline/)],
    [POLICY_2020, THEIRS, expect.stringMatching(/Change to that course before you run deadline/)],
  ])('says what must come before a command that would be refused (%#)', (rules, id, expected) => {
    const folder = usedTerm();
    enter(rules, id);
    expect(preconditionOf(termOf(readBook(folder, readPolicy(folder).course)))).toEqual(expected);
  });

  it('takes later dates that only correct its year', () => {
    const folder = usedTerm({}, '2021-02-22T10:00:00Z');
    enter(NEXT_YEAR, OURS);
    requireCurrentTerm(folder);
    expect(readPolicy(folder).course.year).toBe(2021);
  });
});

it("an old folder doesn't record a course that has later dates", () => {
  const folder = folderWith({ 'released-course.json': POLICY_2020 });
  enter(NEXT_YEAR, THEIRS);
  use(folder);
  enter(POLICY_2020, OURS);
  use(folder);
  expect(readTermRecord(folder).courseId).toBe(JSON.parse(OURS).id);
});

it.each([
  ['course.json', MOVED, OURS, POLICY_2020],
  ['released-course.json', MOVED, OURS, POLICY_2020],
  ['released-course.json', POLICY_2020, OURS, undefined],
  ['released-course.json', NEXT_YEAR, OURS, undefined],
  ['course.json', MOVED, THEIRS, undefined],
])("students get a folder's %s only if it grades them by other rules (%#)", (file, rules, id, expected) => {
  const folder = usedTerm({ [file]: POLICY_2020 });
  enter(rules, id);
  expect(termRules(folder)?.text).toBe(expected);
});

describe('checks that the term has never used', () => {
  const inGit = (...args) =>
    git(checkout.root, ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args]);
  const checks = (digit, isHere = true) => [{ lab: 'lab4', hash: digit.repeat(64), isHere }];
  function commit(text) {
    writeFileSync(join(checkout.root, 'labs', 'check.ts'), text);
    inGit('add', '.');
    inGit('commit', '-m', text);
  }
  function gradedWithFix() {
    const folder = usedTerm();
    inGit('init');
    commit('wrong');
    commit('fixed');
    adoptChecks(folder, checks('2'));
    return folder;
  }

  it('need a yes in a checkout that lacks the fix', async () => {
    const folder = gradedWithFix();
    expect(readFileSync(join(folder, 'seen.jsonl'), 'utf8')).toContain(line(inGit('rev-parse', 'HEAD')));
    inGit('reset', '--hard', 'HEAD~');
    const adopt = (answer) =>
      askingAboutChecks(
        async () => answer,
        () => adoptChecks(folder, checks('1')),
      );
    for (const answer of [undefined, false]) await expect(adopt(answer)).rejects.toThrow('lack commit');
    await adopt(true);
    await adopt(false);
  });

  it('need no answer after a further fix', () => {
    const folder = gradedWithFix();
    commit('fixed again');
    expect(() => adoptChecks(folder, checks('3'))).not.toThrow();
  });

  it('need an answer if only merged results have them, or the course has later dates', () => {
    const folder = gradedWithFix();
    expect(() => adoptChecks(folder, checks('3', false))).toThrow('neither those of this term');
    enter(NEXT_YEAR, OURS);
    expect(() => adoptChecks(folder, checks('3'))).toThrow('dates of a later one');
  });
});
