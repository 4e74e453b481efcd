import { branchOf, unpackStates } from 'harness/trace';
import { expect, it } from 'vitest';
import { exampleStates } from '../../../src/course/example-states.ts';
import { type Cell, isChanged, rowsOf } from '../../../src/feedback/viewer/states/rows.ts';
import { PINGED } from './runs.ts';

const tree = (value: object, more = {}) => ({ ...branchOf(Object.entries(value)), ...more });
const rows = (cells: Cell[], isOpen?: boolean) =>
  rowsOf(['fields', 'log'], cells, () => isOpen, 10)
    .slice(1)
    .map(({ path, cells }) => [path.at(-1), ...cells.map(isChanged)]);

it('shows only the new entry of an object that grew, until the reader opens or folds it', () => {
  const other = tree({ 1: 'a' });
  const cells = [
    { before: tree({ 2: 'b' }), after: tree({ 2: 'b', 10: 'c' }) },
    { before: other, after: other },
  ];
  expect(rows(cells)).toEqual([['10', true, false]]);
  expect(rows(cells, true).map(([key]) => key)).toEqual(['1', '2', '10']);
  expect(rows(cells, false)).toEqual([]);
});

it('does not mark an entry that was only left out of a large value', () => {
  const before = tree({ 0: 'a', 1: 'b' });
  const after = tree({ 0: 'a', 2: 'c' }, { size: 3 });
  expect(rows([{ before, after }])).toEqual([['2', true]]);
});

it('compares the elements of sets by value', () => {
  const [before, after] = [['a', 'b'], ['b']].map((elements) => tree(elements, { kind: 'set' }));
  expect(rows([{ before, after }], true)).toEqual([
    ['b', false],
    ['a', true],
  ]);
});

it('an example has only its published fields, and none while the node is down', () => {
  const steps = PINGED.steps.with(1, { ...PINGED.steps[1], details: { state: { round: '1' } } });
  const states = unpackStates(exampleStates({ ...PINGED, steps }));
  expect([5, 6].map((step) => states.get(step)[1])).toEqual([
    { name: 'node 1', fields: tree({ round: '1' }) },
    { name: 'node 1', status: 'down' },
  ]);
});

it('a node of an example is not down before it starts, unless it never starts', () => {
  const states = unpackStates(exampleStates({ ...PINGED, nodes: [0, 1, 9] }));
  expect(states.get(PINGED.steps[0].step).map(({ status }) => status)).toEqual([
    undefined,
    undefined,
    'down',
  ]);
});
