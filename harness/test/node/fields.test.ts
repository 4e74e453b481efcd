import fc from 'fast-check';
import { expect, it } from 'vitest';
import { fieldsOf, rowOf, WHOLE } from '../../src/node/state/fields.ts';
import { treeOf } from '../../src/node/state/read-tree.ts';
import { formatTree } from '../../src/node/state/tree.ts';

const rowsOf = (...states) =>
  fieldsOf(states.map((one) => treeOf(one, undefined, WHOLE))).map(({ path, values }) =>
    rowOf(path.join('.'), values),
  );

it('gives each field of a group a row, and keeps a collection whole', () => {
  expect(rowsOf({ s: { rnd: 1, votes: new Set([0]) } }, { s: { rnd: 1, votes: new Set([0, 2]) } })).toEqual([
    { name: 's.rnd', values: ['1'] },
    { name: 's.votes', values: ['{0}', '{0, 2}'] },
  ]);
});

it('shows a difference anywhere in a long log', () => {
  const log = Array.from({ length: 200 }, () => ({ term: 1 }));
  fc.assert(
    fc.property(fc.nat(198), (index) => {
      expect(rowsOf({ log }, { log: log.with(index, { term: 2 }) })).toEqual([
        { name: `log[${index}]`, values: ['{term: 1}', '{term: 2}'] },
      ]);
    }),
    { seed: 1, numRuns: 10 },
  );
});

it('runs no code of the submission, and leaves out functions and cycles', () => {
  const fail = () => expect.unreachable();
  const node = { n: 1, fail, given: { fail }, proxy: new Proxy({}, { ownKeys: fail, getPrototypeOf: fail }) };
  Object.defineProperty(node, 'got', { get: fail, enumerable: true });
  node.self = node;
  expect(formatTree(treeOf(node), 80)).toBe('{n: 1, proxy: …}');
});

it('keeps each value within its room', () => {
  fc.assert(
    fc.property(
      fc.anything({ withMap: true, withSet: true }),
      fc.integer({ min: 3, max: 60 }),
      (value, room) => {
        expect(formatTree(treeOf(value), room).length).toBeLessThanOrEqual(room);
      },
    ),
    { seed: 1 },
  );
});

it.each([
  ['sets in another order', new Set([0, 2]), new Set([2, 0]), [1]],
  ['a callback and none', () => {}, undefined, [2]],
  ['strings with other ends', `${'a'.repeat(200)}b`, `${'a'.repeat(200)}c`, [2]],
  ['values that can’t be read', new Proxy({ n: 1 }, {}), new Proxy({ n: 2 }, {}), []],
])('says "equal" only if it is true: %s', (_, a, b, counts) => {
  expect(rowsOf({ x: a }, { x: b }).map(({ values }) => values.length)).toEqual(counts);
});

it('stops reading a large value that a state refers to many times', () => {
  const tree = treeOf(new Array(1000).fill('x'.repeat(60_000)), undefined, WHOLE);
  expect(JSON.stringify(tree).length).toBeLessThan(2_000_000);
});
