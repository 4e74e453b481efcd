import { readOriginals } from 'harness/runtime';
import { beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { withHints } from '../../../src/judging/explain/with-hints.ts';
import { findHints } from '../../../src/judging/hints/find-hints.ts';
import { findTypeErrors } from '../../../src/judging/load/type-errors.ts';

const GIVEN = {
  path: 'given.ts',
  text: "export type Item = { n: number }; export type Wire = { type: 'one'; n: number };",
};
const LINE = 4;
const node = (members) => `import { type Message, Node, type NodeId } from 'harness/student';
import type { Item, Wire } from './given.ts';
export class A extends Node { n = 0; list: number[] = []; set = new Set<number>(); map = new Map<number, number>();
${members}
add(x: number) { this.n += x; } best(): NodeId { return 0; } }`;
const method = (body) => node(`run(k: number, a: Item, b: Item, m: Message): void { ${body} }`);
const find = (files, errors) =>
  findHints(
    [...files, GIVEN],
    { entries: files.map(({ path }) => path), given: [GIVEN.path], requirements: ['Emit `finished`.'] },
    errors,
  );

/** Code, and a part of its one hint. Without that, there is nothing to try. */
const STATEMENTS = [
  ['class Closed extends Error {} throw Closed;', 'new Closed('],
  ['void Promise.reject(RangeError);', 'new RangeError('],
  ['throw new RangeError();'],
  ['void new Promise((resolve) => { if (k > 0) return k; resolve(0); });', 'return resolve(k)'],
  ['const seen = new Set(); const key = [k, k]; if (seen.has(key)) return;', 'string as the key'],
  ['const seen = new Set(); const key = [k, k]; seen.add(key); seen.delete(key);'],
  ['const seen = new Set(); const key = [k, k]; while (!seen.has(key)) seen.add(key);'],
  ['for (const x in this.list) {\nthis.add(x);\nthis.set.add(x); }', 'const x of this.list'],
  ['for (const x in this.map) this.add(Number(x));', 'of this.map.keys()'],
  ['for (const i in this.list) this.add(this.list[i] ?? 0);'],
  ['if (k in this.set) return;', 'this.set.has(k)'],
  ['if (k in this.list) return;', 'includes(k)'],
  ["if ('n' in a) return;"],
  ['this.list.sort();', 'a - b'],
  ['[...this.map].sort();', 'a[0] - b[0]'],
  ['this.list.sort((x, y) => x > y);', 'negative'],
  ["['b', 'a'].sort();"],
  ['this.n = k / 2 + 1;', 'Math.floor(k / 2)'],
  ['this.n = k // 2 + 1\n', 'comment'],
  ['if (this.n > k / 2) this.n = Math.floor(k / 2 + 1);'],
  ['this.n = 2 ^ k;', '**'],
  ['this.map[k] = 1;', 'this.map.set(k'],
  ['this.n = this.set.length;', 'this.set.size'],
  ['this.n = this.set.size();', 'parentheses'],
  ['this.list.append(k);', 'this.list.push'],
  ['this.map.keys().map(String);', '[...this.map.keys()]'],
  ['this.n = Object.keys(this.map).length;', '[...this.map.keys()]'],
  ['this.n = len(this.list);', 'length'],
  ['this.n = Math.max(this.list);', '...this.list'],
  ['this.n = this.list[-1] ?? 0;', 'at(-1)'],
  ['this.n = this.list[0];', 'may be undefined'],
  ['if (a === b) return;', 'identity'],
  ['if (this.list === []) return;', 'identity'],
  ['new Map<Item, number>().get(a);', 'as the key'],
  ['new Set<number[]>().has([k, k]);', 'as the key'],
  ['if (!this.list) return;', 'this.list.length'],
  ['if (this.map.get(k)) return;', '0 counts as false'],
  ['if (this.best()) return;', 'Node 0'],
  ['if (this.list.length && k % 2) this.n = this.map.get(k) || 0;'],
  ['this.n = this.map.get(k) || -1;', '??'],
  ['if (this.map.get(k) === null) return;', '=== undefined'],
  ['if (0 < k < 5) return;', '0 < k && k < 5'],
  ['if (k === 1 || 2) return;', 'k === 2'],
  ['if (this.n = k) return;', '==='],
  ['this.n =+ k;', '+='],
  ['this.set.clear;', 'this.set.clear()'],
  ['if (k === this.best) return;', 'this.best()'],
  ['add(k);', 'this.add'],
  ['const n = k;', 'this.n'],
  ['const n = k; this.add(n);'],
  ['this.total = k;\nthis.add(this.total);', "'total' does not exist"],
  ['class B { constructor() { this.total = k; }\nget() { return this.total; } }', 'total: number;'],
  ['class B { voted = 0; constructor() { this.votedFor = k; } }', "'votedFor' does not exist"],
  ['this.n = n;', "Cannot find name 'n'"],
  ['this.n = round;', "Cannot find name 'round'"],
  ['let count = 0; cuont = count;', "Cannot find name 'cuont'"],
  ["this.env.setTimer(k, 'tick');", 'not assignable'],
  ['this.now();', 'this.env.now'],
  ['this.list.forEach(this.add);', 'loses'],
  ['this.list.forEach(this.add, this);'],
  ['this.list.concat([k]);', 'this.list = '],
  ['this.list.forEach((x) => { if (x > k) return x; });', 'forEach'],
  ['this.list.forEach((x) => { if (x > k) return; this.add(x); });'],
  ['this.list = this.list.filter((x) => { x > k; });', 'returns nothing'],
  ['for (const x of this.list) this.list.splice(x, 1);', 'copy'],
  ["switch ((m as Wire).type) { case 'other': }", 'default branch'],
  ['new Array(k).fill([]);', 'Array.from'],
  ["this.env.storage.put('k', this.map); this.env.storage.sync();", '[...this.map]'],
  ["this.env.send(k, { type: 'one', all: this.set });", '[...this.set]'],
  ["this.n = Number(this.env.storage.get('k'));", 'NaN'],
  ["this.n = Number(this.env.storage.get('k') ?? 0);"],
  ["switch ((m as Wire).type) { case 'one':\nthis.add(m.n);\nthis.run(k, m, b, m); }", 'm: Wire'],
  ["const r = m; switch (r.type) { case 'one':\nthis.add(r.n);\nthis.run(k, r, b, m); }", 'm: A | B'],
].map(([code, fix], i) => ({ code, fix, path: `s${i}.ts`, text: method(code) }));

describe('a statement', () => {
  let found = [];
  beforeAll(async () => {
    const { errors, hints } = find(STATEMENTS, await findTypeErrors([...STATEMENTS, GIVEN]));
    found = [...errors, ...hints];
  });

  it.each(STATEMENTS)('$code gets the hint $fix', ({ path, fix }) => {
    const expected = fix === undefined ? [] : [{ line: LINE, message: expect.stringContaining(fix) }];
    expect(found.filter((one) => one.path === path)).toMatchObject(expected);
  });
});

const onTimer = (name) => `onTimer(t: string) { if (t === '${name}') this.add(1); }`;
const onMessage = "onMessage(_: NodeId, m: Message) { switch (m.type) { case 'hello': this.add(1); } }";
const call = (code) => `f() { this.env.${code}; }`;

it.each([
  ['onMesage() {}', '`onMessage`'],
  ['onTimeout() {}', '`onTimer`'],
  [`${onTimer('Tick')}\n${call("setTimer('tick', 1)")}`, "'Tick' doesn't match 'tick'"],
  [`${call("broadcast({ type: 'helo' })")}\n${onMessage}`, "'helo' doesn't match 'hello'"],
  [call("emit({ type: 'Finished' })"), "The lab calls this 'finished', not 'Finished'."],
  ["f() { const done = { type: 'Finished' }; this.env.emit(done); }", "The lab calls this 'finished'"],
  [call("storage.put('count', 1); this.env.storage.get('cuont')"), "'cuont'"],
  ['f(m: Message) { return { count: m.cuont }; }', 'm.count'],
  [onTimer('tick'), undefined],
  [call("setTimer('tick', 1)"), undefined],
  [onMessage, undefined],
  [call("storage.put('count', 1)"), undefined],
])('the members %s get the hint %s', (members, fix) => {
  const [first] = find([{ path: 'a.ts', text: node(members) }]).hints;
  expect(first).toEqual(
    fix && expect.objectContaining({ line: LINE, message: expect.stringContaining(fix) }),
  );
});

it("doesn't blame a slip for another type error at its place", () => {
  const error = { path: 'a.ts', line: 2, column: 1, code: 18048, message: "'n' is possibly 'undefined'." };
  const text = 'export const f = (n?: number) =>\nn / 2 + 1;';
  expect(find([{ path: 'a.ts', text }], [error]).errors).toMatchObject([error]);
});

it.each([['pass'], ['fail', 'not-implemented']])('adds no hints after %s %s', async (verdict, kind) => {
  const result = { problems: [], checks: [{ verdict, failure: kind && { kind } }] };
  const files = [{ path: 'fibonacci.ts', text: 'export const A = [1].sort();' }];
  expect(await withHints(result, readLab(1), { files }, { followsFailure: true })).toBe(result);
});

it.each([4, 5])('compiles the switch that messages.ts of Lab %i recommends', async (number) => {
  const [given] = readOriginals(readLab(number).manifest);
  const [type, ...handler] = [...given.text.matchAll(/^ \* {5}(.*)/gm)].map(([, line]) => line);
  const text = `import { Node, type NodeId } from 'harness/student';
    import type { LeaderElection, PaxosMessage } from './messages.ts';
    ${type} export class A extends Node { election!: LeaderElection; ${handler.join('\n')} }`;
  expect(await findTypeErrors([given, { path: 'a.ts', text }])).toEqual([]);
});

it.each([
  ['s.replace(/[a-z]/i, (c) => c + c)', [expect.stringContaining('/[a-z]/ig')]],
  ['s.replace(/[a-z]/g, (c) => c + c)', []],
  ['s.replace(/^[a-z]/, (c) => c + c)', []],
])('asks for the flag g only if it is missing: %s', (code, messages) => {
  const { hints } = find([{ path: 'a.ts', text: `export function f(s: string) { return ${code}; }` }], []);
  expect(hints.map(({ message }) => message)).toEqual(messages);
});
