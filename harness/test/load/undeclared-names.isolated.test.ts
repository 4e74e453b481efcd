import { describe, expect, it } from 'vitest';
import { bundleSubmission } from '../../src/load/bundle.ts';
import { loadFactory } from '../../src/load/realm.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import { submissionFrames } from '../../src/load/stack.ts';
import { throwerOf } from '../../src/load/top-level.ts';

const exports = { use: 'a.ts' };
const OTHER =
  'export const other = 1, notImported = [other], asType = 2; export class Own { static a = Own; }';
const HEAD = `import { other } from './b.ts'; import type { asType } from './b.ts'; type OnlyType = 1;
declare const declared: 1; export const elsewhere = (local) => local + other;`;
const NAMES =
  'rnd notImported Own asType OnlyType declared local name toString valueOf constructor __proto__ URL WebAssembly';
const USES = [
  '7 < #',
  '#()',
  'new #()',
  '# = 1',
  '# += 1',
  '#++',
  '# ??= 1',
  '({ # })',
  '[#] = [1]',
  '{ return #?.a; }',
  'typeof #.a',
];

function errorOf(call) {
  try {
    call();
  } catch (error) {
    return error;
  }
}

describe.each([false, true])('locked: %s', (locked) => {
  /** `text` starts in line 3. */
  async function load(text) {
    const files = [
      { path: 'a.ts', text: `${HEAD}\n${text}` },
      { path: 'b.ts', text: OTHER },
    ];
    const { code, map } = await bundleSubmission(files, exports, locked ? {} : { debuggerFolder: '.' });
    const factory = loadFactory(code, exports, { locked, promises: false });
    const lineOf = ({ stack }) => new SourceMap(map).place(submissionFrames(stack))?.line;
    return { get: (factory.share ?? factory)({}), lineOf };
  }

  it.each(NAMES.split(' '))('each use of %s throws at its line, except typeof', async (name) => {
    const lines = ['typeof #', ...USES].map((use) => `() => ${use.replace('#', name)}`);
    const { get, lineOf } = await load(`export const use = [${lines.join(',\n')}];`);
    const [test, ...uses] = get('use');
    expect(test()).toBe('undefined');
    expect(uses.map(errorOf).map((error) => [String(error), lineOf(error)])).toEqual(
      USES.map((_, i) => [`ReferenceError: ${name} is not defined`, 4 + i]),
    );
  });

  it('typeof finds what exists', async () => {
    const names = ['Map', 'NaN', 'structuredClone', 'console', 'arguments', 'other', 'use', 'a', 'b'];
    const { get } = await load(
      `export function use({ a }, ...b) { return [${names.map((name) => `typeof ${name}`)}]; }`,
    );
    expect(get('use')({ a: 1 })).not.toContain('undefined');
  });

  it('a line at the top of a file throws each time that the file is needed', async () => {
    const { get, lineOf } = await load('export function use() {} const unused = rnd;');
    for (const error of [errorOf(() => get('use')), errorOf(() => get('use'))])
      expect([error.message, lineOf(error), throwerOf(error)]).toEqual([
        'rnd is not defined',
        3,
        'the top-level code of a file',
      ]);
  });
});
