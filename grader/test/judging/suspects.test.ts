import { expect, it } from 'vitest';
import type { CheckFailure } from '../../src/judging/result/schema.ts';
import { chooseSuspects, withCallees } from '../../src/judging/suspects.ts';

const role = { name: 'Role.handle', path: 'role.ts', line: 3, column: 1, endLine: 9 };
const node = { name: 'Node.onMessage', path: 'node.ts', line: 20, column: 1, endLine: 30 };
const outline = [role, node];
const stall: CheckFailure = {
  kind: 'property',
  message: '',
  counterexample: [],
  run: { steps: 5 },
  lastCall: { ...node, fn: node.name },
};
const places = outline.map((one) => ({ ...one, fn: one.name }));
const wrongStep = {
  ...stall,
  run: { steps: 5, firstViolation: { step: 5, node: 0, rule: 'r', text: '', places } },
};
const repair = { path: 'disk.ts', line: 7, endLine: 7, how: 'without this statement' };

it('shows a confirmed repair first, and no method that is cleared', () => {
  const suspects = chooseSuspects(
    wrongStep,
    { repairs: [{ ...repair, isConfirmed: true }], origins: [], cleared: [role] },
    outline,
  );
  expect(suspects).toMatchObject([
    { path: 'disk.ts', line: 7 },
    { path: 'node.ts', line: 20, endLine: 30 },
  ]);
});

it('says what happened at a line, and suggests an edit only if the course wants that', () => {
  const repairs = [{ ...repair, isConfirmed: true, values: ' in step 3 with `rnd` = 2' }];
  const reasonOf = (suggestEdits) =>
    chooseSuspects(stall, { repairs, origins: [], cleared: [] }, outline, suggestEdits)[0].reason;
  expect(reasonOf(undefined)).toBe('decides whether the run fails. It ran in step 3 with `rnd` = 2');
  expect(reasonOf(true)).toContain('The run passes without this statement');
});

it('never suggests an edit that is not confirmed', () => {
  const diagnosis = { repairs: [{ ...repair, isConfirmed: false }], origins: [], cleared: [] };
  expect(chooseSuspects(stall, diagnosis, outline, true)).toMatchObject([
    { reason: 'affects whether the run fails' },
  ]);
});

it('shows the assignments that a wrong step depends on', () => {
  const origins = [{ path: 'node.ts', line: 25, text: 'set `this.votedFor` to -1' }];
  expect(chooseSuspects(wrongStep, { repairs: [], origins, cleared: [] }, outline)[1]).toEqual({
    ...{ path: 'node.ts', line: 25, fn: node.name },
    reason: origins[0].text,
  });
});

it('adds the functions that a suspected function calls, but none to a suspected line', () => {
  const files = [{ path: 'a.ts', text: 'run() {\n  this.pick(other.add());\n}' }];
  const known = ['A.pick', 'A.add'].map((name, i) => ({ path: 'a.ts', name, line: 5 + i, endLine: 5 + i }));
  const line = { path: 'a.ts', line: 1, fn: 'A.run', reason: '' };
  expect(withCallees([{ ...line, endLine: 3 }], files, known).map(({ fn }) => fn)).toEqual([
    'A.run',
    'A.pick',
  ]);
  expect(withCallees([line], files, known)).toEqual([line]);
});
