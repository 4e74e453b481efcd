import { describe, expect, it } from 'vitest';
import { type BundleOptions, bundleSubmission } from '../../src/load/bundle.ts';
import { loadFactory } from '../../src/load/realm.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import { submissionFrames } from '../../src/load/stack.ts';

const bundle = (
  files: Record<string, string>,
  exports: Record<string, string> = { A: 'a.ts' },
  options: BundleOptions = {},
) =>
  bundleSubmission(
    Object.entries(files).map(([path, text]) => ({ path, text })),
    exports,
    options,
  );

/** Bundles and evaluates a submission. */
async function load(files: Record<string, string>, exports: Record<string, string> = { A: 'a.ts' }) {
  const { code, problems } = await bundle(files, exports);
  expect(problems).toEqual([]);
  return loadFactory(code, exports, { locked: true, promises: false })({});
}

describe('imports', () => {
  it.each([
    ['a package', "import fs from 'node:fs';\nexport const A = fs;"],
    ['the lab authors’ module', "import { fc } from 'harness/author';\nexport const A = fc;"],
    ['a file outside of the lab', "import { b } from '../b.ts';\nexport const A = b;"],
    ['an absolute path', "import { b } from '/etc/passwd';\nexport const A = b;"],
    ['a dynamic import', "export const A = () => import('node:fs');"],
    ['a call of require', "declare const require: any;\nexport const A = require('fs');"],
  ])('rejects %s', async (_, text) => {
    const { problems } = await bundle({ 'a.ts': text });
    expect(problems).toMatchObject([{ kind: 'bundle', path: 'a.ts' }]);
    expect(problems[0]?.line).toBeGreaterThan(0);
  });

  it.each([
    ['assert/strict', []],
    ['node:fs/promises', ['Keep the data in a field']],
    ['https', ['Use node:net']],
    ['express', ['Import only your own files']],
  ])('in a process, %s gets the advice %j', async (name, advice) => {
    const { problems } = await bundle({ 'a.ts': `import '${name}';` }, undefined, { mode: 'processes' });
    expect(problems.map(({ instead }) => instead)).toEqual(
      advice.map((text) => expect.stringContaining(text)),
    );
  });

  it.each(['./sub/b.ts', './sub/b.js', './sub/b', './x/../sub/b.ts', './sub', './sub/', './sub/index.ts'])(
    'resolves %s like TypeScript',
    async (name) => {
      const get = await load({
        'a.ts': `export { one as A } from '${name}';`,
        'sub/b.ts': 'export const one = 1;',
        'sub/index.ts': "export * from './b';",
      });
      expect(get('A')).toBe(1);
    },
  );

  it.each(['.', './', './index'])('resolves %s next to index.ts', async (name) => {
    const get = await load(
      { 'sub/a.ts': `export { one as A } from '${name}';`, 'sub/index.ts': 'export const one = 1;' },
      { A: 'sub/a.ts' },
    );
    expect(get('A')).toBe(1);
  });
});

it.each(['/(?i:a)/', '/(?<x>a)|(?<x>b)/'])('rejects %s, which only a newer Node can run', async (pattern) => {
  const { problems } = await bundle({ 'a.ts': `export const A = () =>\n${pattern};` });
  expect(problems).toMatchObject([{ kind: 'syntax', path: 'a.ts', line: 2 }]);
});

describe('a problem in one file', () => {
  const exports = { A: 'a.ts', B: 'b.ts', C: 'c.ts' };

  it.each([
    ['in a missing file', {}],
    ['of syntax', { 'c.ts': 'export const = 3;' }],
    ['with an import', { 'c.ts': "import 'node:fs';\nexport const C = 3;" }],
  ])('%s does not affect other files', async (_, broken) => {
    const files = {
      'a.ts': 'export const A = 1;',
      'b.ts': "import { C } from './c.ts';\nexport const B = C;",
      ...broken,
    };
    const { code, problems, loads } = await bundle(files, exports);
    expect(new Set(problems.map(({ path }) => path))).toEqual(
      new Set('c.ts' in broken ? ['c.ts'] : ['c.ts', 'b.ts']),
    );
    expect(loads.get('a.ts')).toEqual(new Set(['a.ts']));
    expect(loads.get('c.ts')).toEqual(new Set(['c.ts']));
    const get = loadFactory(code, exports, { locked: true, promises: false })({});
    expect([get('A'), get('B'), get('C')]).toEqual([1, undefined, undefined]);
  });

  it('in an unused file is ignored', async () => {
    expect((await bundle({ 'a.ts': 'export const A = 1;', 'scratch.ts': 'const = 2' })).problems).toEqual([]);
  });

  it('at run time is thrown at each use of the file', async () => {
    const get = await load(
      {
        'a.ts': 'export const A = 1;',
        'b.ts': "import './c.ts';\nexport const B = 2;",
        'c.ts': "export const C = 3;\nthrow new Error('here');",
      },
      exports,
    );
    expect(get('A')).toBe(1);
    for (const name of ['C', 'B', 'C']) expect(() => get(name)).toThrow('here');
  });

  it('counts columns in characters, without a byte order mark', async () => {
    const { problems } = await bundle({
      'a.ts': "\uFEFFconst ü = '€'; import x from 'x';\nexport const A = x + ü;",
    });
    expect(problems).toMatchObject([{ path: 'a.ts', line: 1, column: 30 }]);
  });

  it('has a line and a column', async () => {
    const { problems } = await bundle({ 'a.ts': 'export const A = 1;\nconst = 2;' });
    expect(problems).toMatchObject([{ kind: 'syntax', path: 'a.ts', line: 2, column: 7 }]);
  });
});

it('`loads` lists all imported files, except for types', async () => {
  const { loads } = await bundle({
    'a.ts': "import { b } from './b.ts';\nimport type { T } from './types.ts';\nexport const A: T = b;",
    'b.ts': "export * from './c.ts';\nexport const b = 1;",
    'c.ts': "import './b.ts';",
    'types.ts': 'export type T = number;',
  });
  expect(loads).toEqual(new Map([['a.ts', new Set(['a.ts', 'b.ts', 'c.ts'])]]));
});

describe('text that looks like an import or a comment to SES', () => {
  const samples = [
    '-->',
    '<!--',
    'import (',
    'import(',
    'import/*',
    'eval (',
    'eval(',
    'import "x" --> import (',
  ];

  it('is unchanged in strings, templates and regular expressions', async () => {
    const get = await load(
      {
        'a.ts': `const raw = (strings: TemplateStringsArray) => strings.raw[0];
        export const A = ${JSON.stringify(samples)};
        export const B = [${samples.map((text) => `\`\${1}${text}\``)}];
        export const C = [${samples.map((text) => `raw\`\\n${text}\``)}];
        export const D = /import(s)? -->\\b(eval(uate)?|<!--)/.test('imports -->evaluate');`,
      },
      { A: 'a.ts', B: 'a.ts', C: 'a.ts', D: 'a.ts' },
    );
    expect(get('A')).toEqual(samples);
    expect(get('B')).toEqual(samples.map((text) => `1${text}`));
    expect(get('C')).toEqual(samples.map((text) => `\\n${text}`));
    expect(get('D')).toBe(true);
  });

  it('is allowed in comments and method names', async () => {
    const text = `/** import('x') --> <!-- eval(1) */
      class Parser {
        /** --> import (x) <!-- eval (x) */
        import(x: number) { return x; } // eval(1) -->
        // import(1)
        static eval(x: number) { return x; }
        get sum() { /* import(1) --> */ return this.import(1) + Parser.eval(2); }
      }
      const plain = { import(x: number) { return x; }, eval(x: number) { let n = 3; while (n-->0) x++; return x; } };
      export const A = new Parser().sum + plain.import(3) + plain.eval(4);`;
    expect((await load({ 'a.ts': text }))('A')).toBe(13);
  });

  it('is rejected if it is a real import()', async () => {
    const get = await load({
      'a.ts': "export const A = (name: string) => { import(name); };\nexport const text = 'import(';",
    });
    expect(() => (get('A') as (name: string) => void)('node:fs')).toThrow(/Promise|require/);
  });
});

describe('the name of a class', () => {
  it('is unchanged, even if a field has the name that esbuild uses internally', async () => {
    const text = `class Foo { _Foo = 1; static make() { return new Foo(); } }
      export const A = [Foo.make()._Foo, Foo.name];`;
    expect((await load({ 'a.ts': text }))('A')).toEqual([1, 'Foo']);
  });

  it('can be the same in two files', async () => {
    const get = await load({
      'a.ts': `import { M as Other } from './b.ts';
        class M { static make() { return [new M(), new Other()]; } }
        export const A = M.make().map((one) => one instanceof M);`,
      'b.ts': 'export class M { static make(): M { return new M(); } }',
    });
    expect(get('A')).toEqual([true, false]);
  });
});

it('replaces async functions by promises', async () => {
  const { code } = await bundle({ 'a.ts': 'export class A { async get() { return await 1; } }' });
  expect(code).toMatch(/new Promise/);
  expect(/\basync\b|\bawait\b/.test(code.replace(/\/\/.*$|"[^"]*"/gm, ''))).toBe(false);
});

describe('a #private name', () => {
  it('becomes a public field', async () => {
    const text = `export class A {
      #count = 1;
      static #made = 0;
      #add(n: number) { this.#count += n; return #count in this; }
      get #double() { return 2 * this.#count; }
      run() { A.#made++; return [this.#add(2), this.#double, A.#made]; }
    }`;
    const A = (await load({ 'a.ts': text }))('A') as new () => { run(): unknown };
    expect(Object.entries(new A())).toEqual([['$count', 1]]);
  });

  it('can be the same in a base class and a subclass', async () => {
    const text = `class Base { #x = 1; $y = 5; base() { return this.#x; } }
      class Sub extends Base { #x = 2; #y = 3; sub() { return [this.base(), this.#x, this.#y, this.$y]; } }
      export const A = new Sub().sub();`;
    expect((await load({ 'a.ts': text }))('A')).toEqual([1, 2, 3, 5]);
  });
});

it('keeps the name of a class that uses its own name', async () => {
  const text = `const _Mine = { _Late: 1 };
    export class Late extends Error { override name = Late.name; static make(_Late = 2) { return new Late(String(_Mine._Late + _Late)); } }
    export const A = String(Late.make());`;
  expect((await load({ 'a.ts': text }))('A')).toBe('Late: 3');
});

describe('the source map', () => {
  it('ignores source maps of the student’s files', async () => {
    const map = { version: 3, sources: ['elsewhere.ts'], names: [], mappings: 'AAAA' };
    const url = `data:application/json;base64,${Buffer.from(JSON.stringify(map)).toString('base64')}`;
    const bundled = await bundle({ 'a.ts': `export const A = 1;\n//# sourceMappingURL=${url}\n` });
    expect(bundled.map).toContain('"submission:a.ts"');
    expect(bundled.map).not.toContain('elsewhere');
  });

  it.each(['', 'const text = "-->";'])('maps to the line in the student’s file', async (more) => {
    const text = `// one\n// two\nexport class A {\n  boom(): never {${more}\n    throw new Error("here");\n  }\n}\n`;
    const bundled = await bundle({ 'deep/a.ts': text }, { A: 'deep/a.ts' });
    const lines = bundled.code.split('\n');
    const line = lines.findIndex((one) => one.includes('throw new Error("here")')) + 1;
    const column = (lines[line - 1] ?? '').indexOf('throw') + 1;
    const frames = submissionFrames(
      `Error: here\n    at A.boom (submission.js:${line}:${column})\n    at judge (judge-program.cjs:1:1)`,
    );
    expect(new SourceMap(bundled.map).place(frames)).toEqual({
      path: 'deep/a.ts',
      line: 5,
      column: 5,
      fn: 'A.boom',
    });
  });
});

it('returns text files unchanged', async () => {
  const text = '# Q\r\n\n- [x] `a` "b" c --> import(\n//# sourceMappingURL=x';
  const get = await load(
    { 'a.ts': 'export const A = 1;', 'sheets/q.md': text },
    { A: 'a.ts', SHEET: 'sheets/q.md' },
  );
  expect([get('A'), get('SHEET')]).toEqual([1, text]);
});

// Explanations recognize top-level code by these names.
it.each([
  ['__esm', '__init', 'export const A = 1;'],
  ['__commonJS', '__require', 'module.exports = {};'],
])('esbuild wraps a file in %s, and runs it from %s', async (wrapper, loader, exported) => {
  const files = { 'a.ts': `${exported}\nthrow new Error();` };
  expect((await bundle(files)).code).toMatch(new RegExp(`= ${wrapper}\\(\\{\\s*"submission:a\\.ts"\\(`));
  const error = await load(files)
    .then((get) => get('A'))
    .catch((thrown) => thrown);
  expect(submissionFrames(error.stack).slice(0, 2)).toMatchObject([{ fn: '' }, { fn: loader }]);
});

it('submissionFrames returns only frames of the submission', () => {
  const stack = [
    'Error: at fake (submission.js:9:9)',
    '    at A.b [as c] (submission.js:1:2)',
    '    at new A (submission.js:3:4)',
    '    at submission.js:5:6',
    '    at async A.d (submission.js:7:8)',
    '    at Object.submission:a.ts (submission.js:8:9)',
    '    at run (file:///x/judge-program.cjs:10:11)',
    '    at evil (notsubmission.js:1:1)',
    '    at none (submission.js:0:1)',
    '    at none (submission.js:1:0)',
    `    at far (submission.js:${'9'.repeat(400)}:1)`,
  ].join('\n');
  expect(submissionFrames(stack)).toEqual([
    { fn: 'A.b', line: 1, column: 2 },
    { fn: 'A', line: 3, column: 4 },
    { fn: '', line: 5, column: 6 },
    { fn: 'A.d', line: 7, column: 8 },
    { fn: '', line: 8, column: 9 },
  ]);
});
