import { expect, it } from 'vitest';
import { findTypeErrors } from '../../src/judging/load/type-errors.ts';

const NEWER = [
  ['Object.groupBy([1], (x) => x);', 'Fill a Map'],
  ['Map.groupBy([1], (x) => x);', 'Fill a Map'],
  ['new Set([1]).union(new Set([2]));', '[...a, ...b]'],
  ['(new Set([1]) as ReadonlySet<number>).isSubsetOf(new Set([2]));', '[...a].every'],
  ['new Map([[1, 1]]).values().filter((x) => x);', '[...iterator]'],
  ['(function* () {})().take(1);', '[...iterator]'],
  ['Iterator.from([1]);', '[...items]'],
  ['Promise.withResolvers();', 'new Promise'],
  ['Array.fromAsync([]);', 'for await'],
  ['new DisposableStack();', 'finally'],
  ['/a/v;', 'flag `u`'],
  ["'a'.isWellFormed();", 'write it yourself'],
  ['document;', 'write it yourself'],
  ['describe;', 'write it yourself'],
  ['assert(true);', 'function assert('],
];
const OF_NODE = [
  ['new TextEncoder();', 'charCodeAt'],
  ['let bytes: Buffer;', 'Uint8Array'],
  ['let timer: NodeJS.Timeout;', 'its name'],
  ['module.exports = {};', '`export`'],
  ['Error.captureStackTrace({});', 'Remove the call'],
];

it.each([
  ['the realm', false, [...NEWER, ...OF_NODE]],
  ['a process', true, NEWER],
])('names a substitute, and no compiler option, for what %s lacks', async (_name, node, cases) => {
  const text = cases.map(([code]) => code).join('\n');
  expect(await findTypeErrors([{ path: 'a.ts', text }], { node })).toMatchObject(
    cases.map(([, advice], i) => ({
      line: i + 1,
      message: expect.stringMatching(/isn't available here\. \(TS\d+\)$/),
      instead: expect.stringContaining(advice),
    })),
  );
});

it("keeps the compiler's text for the student's own names", async () => {
  const text = 'class Votes {}\nnew Votes().union();\nfunction f(x) {}';
  expect((await findTypeErrors([{ path: 'a.ts', text }])).map(({ message }) => message)).toEqual([
    "Property 'union' does not exist on type 'Votes'. (TS2339)",
    "Parameter 'x' implicitly has an 'any' type. (TS7006)",
  ]);
});

it('demands no style', async () => {
  const text = `
    import { Node, NodeId } from 'harness/student';
    export class A extends Node {
      leader?: NodeId;
      onStart() { this.leader = undefined; }
      find(id: NodeId) { if (id > 0) return id; }
    }`;
  expect(await findTypeErrors([{ path: 'a.ts', text }])).toEqual([]);
});
