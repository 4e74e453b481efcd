/** The code of the checking worker, here with Node's host. */
import { withOriginals } from 'harness/runtime';
import { expect, it, vi } from 'vitest';
import { readReference } from '../../../src/authoring/lab/mutants.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { SELF_STUDY } from '../../../src/course/self-study.ts';
import { failuresInOrder } from '../../../src/judging/points/next-failure.ts';
import { LabChecks } from '../../../src/playground/checking/lab-checks.ts';

const lab = readLab(3);
const { signal } = new AbortController();
const reference = withOriginals(readReference(lab), lab.manifest);

function edited(path: string, before: string, after: string) {
  expect(reference.find((file) => file.path === path).text).toContain(before);
  return reference.map((file) =>
    file.path === path ? { path, text: file.text.replace(before, after) } : file,
  );
}

const LEADER = 'mon-leader-detector.ts';
const trustsNodeZero = edited(LEADER, 'return this.trusted;', 'return 0;');

it('explains a failure before it looks for type errors, and knows what the edit broke', async () => {
  const warning = { kind: 'types', path: LEADER, line: 1, column: 1, message: 'wrong', code: 1 };
  const findTypeErrors = vi.fn(async () => [warning]);
  const checks = new LabChecks(lab, SELF_STUDY, findTypeErrors);
  await checks.check({ serial: 1, files: reference, only: 'highest-leads' }, () => {}, signal);
  findTypeErrors.mockClear();

  const seen = [];
  const onEvent = ({ type }) => seen.push(`${type} ${findTypeErrors.mock.calls.length}`);
  const order = { serial: 2, files: trustsNodeZero, only: 'highest-leads' };
  const { result, passedBefore, page } = await checks.check(order, onEvent, signal);
  expect(seen).toEqual(['planned 0', 'started 0', 'ended 0', 'scored 0', 'explained 0']);
  expect(result.warnings).toMatchObject([{ path: LEADER, message: 'wrong' }]);
  expect(passedBefore).toEqual(['highest-leads']);
  expect(Object.keys(page.files)).toEqual([LEADER]);
});

it('records the run of a later failure on demand, also in a new worker', async () => {
  const order = { serial: 1, files: trustsNodeZero, only: 'stage2' };
  const { result } = await new LabChecks(lab, SELF_STUDY, async () => []).check(order, () => {}, signal);
  const [, later] = failuresInOrder(result);
  expect(later.failure.suspects).toBeUndefined();
  const page = await new LabChecks(lab, SELF_STUDY, async () => []).runOf(order, later.name, signal);
  expect(page.check).toBe(later.check.id);
  expect(page.recording.calls).not.toEqual([]);
});

it('has the prints and a run of checks that pass, even after their check was stopped', async () => {
  const files = edited(LEADER, 'this.trusted = this.highest();', "$& console.log('created');");
  const order = { serial: 1, files, only: `stage${lab.manifest.stages.length}` };
  const checks = new LabChecks(lab, SELF_STUDY, async () => []);
  const stop = new AbortController();
  const { result } = await checks.check(order, () => {}, stop.signal);
  stop.abort();
  const { id, output } = result.checks.findLast(
    ({ hidden, runs, steps }) => !hidden && runs > 1 && steps > 0,
  );
  expect(output).toContain('created');
  expect(output).not.toContain('run 2 of');
  expect(await checks.runOf(order, id, signal)).toMatchObject({
    check: id,
    description: 'Your code passes this run.',
  });
});
