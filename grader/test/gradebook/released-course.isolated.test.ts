import { expect, it, vi } from 'vitest';
import { release } from '../../src/term/gradebook/actions/release.ts';
import { readBook } from '../../src/term/gradebook/book/book.ts';
import { upgradeFolder } from '../../src/term/gradebook/tables/change.ts';
import { readPolicy } from '../../src/term/gradebook/tables/policy.ts';
import { folderWith, ROSTER, resultFiles } from './folders.ts';
import { POLICY_2020 } from './records.ts';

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

it('a change in the checkout during the term causes a warning', () => {
  const folder = term();
  const error = vi.fn();
  vi.stubGlobal('console', { error });
  released(folder);
  readPolicy(folder);
  expect(error).not.toHaveBeenCalled();
  setCourse(JSON.stringify({ ...JSON.parse(POLICY_2020), passAbove: 50 }));
  expect(readPolicy(folder).course.passAbove).toBe(60);
  expect(error).toHaveBeenCalledWith(expect.stringContaining('in: passAbove.'));
});

it.each(['course.json', 'released-course.json'])('a limit that only %s has causes a warning', (name) => {
  const error = vi.fn();
  vi.stubGlobal('console', { error });
  readPolicy(term({ [name]: JSON.stringify({ ...JSON.parse(POLICY_2020), safetyLimit: true }) }));
  expect(error).toHaveBeenCalledWith(expect.stringContaining('safetyLimit'));
});
