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
    { repairs: [{ ...repair, isConfirmed: true }], cleared: [role] },
    outline,
  );
  expect(suspects).toMatchObject([
    { path: 'disk.ts', line: 7 },
    { path: 'node.ts', line: 20, endLine: 30 },
  ]);
});

it('has no suspects for a stall if no repair is confirmed', () => {
  expect(
    chooseSuspects(stall, { repairs: [{ ...repair, isConfirmed: false }], cleared: [] }, outline),
  ).toEqual([]);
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
