import fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { bundleSubmission } from '../../src/load/bundle.ts';
import { loadFactory } from '../../src/load/realm.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import { submissionFrames } from '../../src/load/stack.ts';
import { EndlessLoop, forgetLoops, MAX_LOOP_COUNT, withBudget } from '../../src/node/counter.ts';

const EXPORTS = { run: 'a.ts' };
const bundle = (body) =>
  bundleSubmission([{ path: 'a.ts', text: `export function run(n) {\n${body}\n}` }], EXPORTS);

/** Returns a function that runs `body`, which begins in line 2, and returns its value or where it threw. */
async function load(body) {
  const { code, map } = await bundle(body);
  const run = loadFactory(code, EXPORTS, { locked: false, promises: false })({})('run');
  return (n) => {
    try {
      return withBudget(() => run(n));
    } catch (error) {
      const { line, column } = new SourceMap(map).place(submissionFrames(error.stack));
      return { isEndless: error instanceof EndlessLoop, line, column };
    }
  };
}

beforeEach(forgetLoops);

it('allows a loop its whole budget in each call, and no more', async () => {
  const run = await load('let i = 0;\n  while (\ni < n\n) {\ni++;\n}\nreturn i;');
  for (let call = 0; call < 3; call++) expect(run(MAX_LOOP_COUNT)).toBe(MAX_LOOP_COUNT);
  expect(run(MAX_LOOP_COUNT + 1)).toEqual({ isEndless: true, line: 3, column: 3 });
});

it('stops a known loop early until it is forgotten', async () => {
  const run = await load('let i = 0;\nwhile (i !== n) i++;\nreturn i;');
  expect([run(-1), run(1000), run(5000)]).toMatchObject([{ isEndless: true }, 1000, { isEndless: true }]);
  forgetLoops();
  expect(run(5000)).toBe(5000);
});

it.each([
  ['calls a function with a loop', 'const f = () => { for (let i = 0; i < 999; i++); };\nfor (;;) f();'],
  ['follows a long loop', 'for (let i = 0; i < 1e6; i++);\nfor (;;);'],
  ['returns in finally', 'try {\nfor (;;);\n} finally { return 1; }'],
  ['throws in finally', 'try {\nfor (;;);\n} finally { throw new Error("other"); }'],
  ['is retried', 'for (;;) try {\nfor (;;);\n} catch {} finally { continue; }'],
  ['calls back into the harness', '\nfor (;;) n();'],
  [
    'declares the name of the counter',
    'const \\u0024count0_ = { enter() {}, iterate() {} };\nfor (;;) n($count0_);',
  ],
  ['is an exponential recursion', '\nconst f = (k) => (k < 2 ? k : f(k - 1) + f(k - 2));\nf(90);'],
])('reports the line of a loop that %s', async (_, body) => {
  expect((await load(body))(() => withBudget(() => {}))).toMatchObject({ isEndless: true, line: 3 });
});

it('maps columns after inserted code', async () => {
  const body = 'for (const a of [1]) [a].map((b) => b).map(() => new Array(-1));';
  expect((await load(body))()).toEqual({ isEndless: false, line: 2, column: body.indexOf('new') + 1 });
});

it('reports an invalid regular expression as a syntax error', async () => {
  expect((await bundle('return /a{2,1}/;')).problems).toMatchObject([
    { kind: 'syntax', path: 'a.ts', line: 2 },
  ]);
});

it('does not change what a program computes', async () => {
  const wrappers = [
    (s) => `for (let i = 0; i < 2; i++) ${s}`,
    (s) => `for (const k in { a: 1, b: 2 }) ${s}`,
    (s) => `do ${s} while (out.length % 3 === 1 && out.push(7));`,
    (s, i) => `a${i}: b${i}: for (const x of [1, 2]) { for (;;) { ${s} continue b${i}; } }`,
    (s) => `if (out.length % 2) ${s} else for (const x of [3]) out.push(x);`,
    (s) => `try { throw 4; } catch (e) { out.push(e); ${s} }`,
    (s) => `(() => () => ({ f() { ${s} } }))()().f();`,
    (s) => `((f = () => { ${s} }) => ({ f }).f())();`,
    (s) => `out.push(...(function* () { yield 5; ${s} })());`,
    (s) =>
      `new (class extends Object { f = () => (out.push(6), 1); constructor() { super(); ${s} } })().f();`,
  ];
  await fc.assert(
    fc.asyncProperty(fc.array(fc.constantFrom(...wrappers), { maxLength: 4 }), async (chosen) => {
      const body = `const out = []; ${chosen.reduce((s, wrap, i) => wrap(s, i), 'out.push(0, 0, out.length);')} return out;`;
      expect((await load(body))()).toEqual(new Function(body)());
    }),
    { seed: 1, numRuns: 60 },
  );
});
