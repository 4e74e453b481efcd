import { EventEmitter } from 'node:events';
import { ts } from 'ts-morph';
import { beforeAll, expect, it } from 'vitest';
import { withFixes } from '../../../src/judging/explain/confirm-hint.ts';
import { findHints } from '../../../src/judging/hints/find-hints.ts';

const HEAD = `async function run() {
  let list = [10, 9], n = 3; const set = new Set([5]), map = new Map([[1, 0]]);
  const later = async () => { await null; return ++n; };`;

/** Code with a slip, and what its author wants it to return. */
const SLIPS = [
  ['for (const x in list) return x;', 10],
  ['return 5 in set;', true],
  ['return 9 in list;', true],
  ['return list.sort();', [9, 10]],
  ['return (list as any[]).sort();', [9, 10]],
  ['return [{ a: 2 }, { a: 1 }].sort();', [{ a: 1 }, { a: 2 }]],
  ['return list.sort((a, b) => (a > b ? 1 : 0));', [9, 10]],
  ['return list[-1];', 9],
  ['return list[list.length];', 9],
  ['return Object.keys(map);', [1]],
  ['return JSON.stringify(set);', '[5]'],
  ['return list === list.slice();', true],
  ['const seen = new Set([[1, 2]]); return seen.has([1, 2]);', true],
  ['list.slice(1); return list;', [9]],
  ['return list.filter((x) => { x > 9; });', [10]],
  ['list.forEach((x, i) => { if (x === 9) return i; });', 1],
  ['const all = new Array(2).fill([]); all[0].push(1); return all;', [[1], []]],
  ['for (const x of list) list.shift();\nconst left = list; return left;', []],
  ['let old = new Set<number>(); old = set; set.clear(); return old.size;', 1],
  ['const bytes = Uint8Array.of(1, 2).subarray(1); return new DataView(bytes.buffer).getUint8(0);', 2],
  ['return n / 2 + 1;', 2],
  ['return n // 2 + 1\n', 2],
  ['return 2 ^ n;', 8],
  ['return n === 1 || 2 ? 1 : 0;', 0],
  ['n === 4; return n;', 4],
  ['if (n = 4) return 0; return n;', 3],
  ['n =- 1; return n;', 2],
  ['return !map.get(1);', false],
  ['return !list.indexOf(10);', false],
  ['return !list.slice(2);', true],
  ['return map.get(1) || -1;', 0],
  ['return map.get(2) === null;', true],
  ['if (n > 3); n++; return n;', 3],
  ['\nif (n > 3)\n  n++;\n  n++;\nreturn n;', 3],
  ["return 'aa'.replace(/a/, 'b');", 'bb'],
  ['try { throw RangeError; } catch (error) { return error instanceof Error; }', true],
  ['set.clear; return set.size;', 0],
  ['list.forEach(set.add); return set.size;', 3],
  ['class A { a = 0; constructor() { const a = 1; } } return new A().a;', 1],
  ['class A { a = 0; __init__() { this.a = 1; } } return new A().a;', 1],
  ["const name: string = 'retry'; return name === 'Retry';", true],
  ['const message: any = { count: 1 }; return message.cuont;', 1],
  ['later(); return n;', 4],
  ['try { return later(); } finally { n = 0; }', 4],
  ['list.forEach(async () => { await later(); }); return n;', 5],
  ['const job = later(); for (const x of list) await job; return n;', 5],
  ['return Promise.race([new Promise((resolve) => { return 1; }), later()]);', 1],
  ["events.on('end', () => n++); events.emit('close'); return n;", 4],
  [
    "const f = () => n++; events.on('error', () => f()).on('close', f); events.emit('error'); events.emit('close'); return n;",
    4,
  ],
].map(([code, expected], i) => ({ code, expected, path: `s${i}.ts`, text: `${HEAD}\n${code}\n}` }));

let hints = [];
beforeAll(() => {
  ({ hints } = findHints(SLIPS, { entries: SLIPS.map(({ path }) => path), given: [], requirements: [] }));
});

function resultOf({ text }) {
  const code = ts.transpile(text, { target: ts.ScriptTarget.ES2022 });
  return new Function('events', `${code}; return run();`)(new EventEmitter()).catch(String);
}

it.each(SLIPS)('the fix of $code gives $expected', async (slip) => {
  const own = hints.filter(({ path }) => path === slip.path);
  expect(own).toHaveLength(1);
  expect(own[0].message.length).toBeLessThanOrEqual(150);
  expect(await resultOf(slip)).not.toEqual(slip.expected);
  expect(await resultOf(withFixes(slip, own))).toEqual(slip.expected);
});
