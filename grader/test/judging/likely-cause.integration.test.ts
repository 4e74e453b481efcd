import { beforeAll, expect, it } from 'vitest';
import { findHints } from '../../src/judging/hints/find-hints.ts';
import { findTypeErrors } from '../../src/judging/load/type-errors.ts';
import { findWarnings } from '../../src/judging/load/warnings.ts';

/** Each has a type error, and runs as intended. `#` makes its copies differ. */
const HARMLESS = [
  '(x#) => x#;',
  'let a#: NotImported#;',
  '(x: unknown) => Math.abs(x);',
  '(x: { a#: 1 } | { b: 1 }) => x.a#;',
  '(x: { c#: 1 } | { b: 1 }) => { const { c# } = x; };',
  '(x: object) => x.a#;',
  'class B# { constructor() { this.b = 1; } get() { return this.b; } }',
  'class C# { set() { this.c = 1; } get() { return this.c; } }',
];
const NOISE = HARMLESS.flatMap((line) => Array.from({ length: 21 }, (_, i) => line.replaceAll('#', i)));
const FILES = [
  'return this.decison;',
  'return this.result;',
  'this.chosen = 1;',
  'return NO_ROUND;',
  'return { round };',
  'return decision;',
  'this.run();',
  '(x: { rnd: 1 } | { b: 1 }) => x.ballot;',
].map((typo, i) => ({
  typo,
  path: `t${i}.ts`,
  text: [...NOISE, `export class A { decision = 0; run(n: number) { ${typo} } }`].join('\n'),
}));
const REPEATED = { path: 'repeated.ts', text: `${'missing();\n'.repeat(30)}export const a: string = 1;` };

let errors = [];
beforeAll(async () => {
  const files = [...FILES, REPEATED];
  const entries = files.map(({ path }) => path);
  const examination = { warnings: [], problems: [], loaded: new Set(entries) };
  const { warnings } = await findWarnings(files, { manifest: {} }, examination, findTypeErrors);
  ({ errors } = findHints(files, { entries, given: [], requirements: [] }, warnings));
});

it.each(FILES)('harmless type errors do not hide $typo', ({ path }) => {
  const own = errors.filter((error) => error.path === path);
  expect(own[0]).toMatchObject({ line: NOISE.length + 1 });
  expect(own).toHaveLength(20);
});

it('groups the errors of one mistake before it cuts the list', () => {
  expect(errors.filter(({ path }) => path === REPEATED.path)).toMatchObject([
    { line: 1, instead: expect.stringContaining('lines 2, 3') },
    { line: 31 },
  ]);
});
