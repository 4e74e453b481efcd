import { transformSync } from 'esbuild';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { findTypeErrors } from '../../src/judging/load/type-errors.ts';
import { readPages } from './pages.ts';

const [primer] = readPages('docs/for-students/typescript.md');
const examples = [...primer.text.matchAll(/^```ts\n(.*?)^```$/gms)].map(([, code], i) => ({
  path: `example-${i + 1}.ts`,
  text: `${code}export {};`,
}));

it('the examples have no type errors', async () => {
  expect(examples).not.toEqual([]);
  expect(await findTypeErrors(examples, { node: true })).toEqual([]);
});

it.each(examples)('$path prints what its comments say', async ({ text }) => {
  const input = transformSync(text, { loader: 'ts' }).code;
  const { stdout } = await execa(process.execPath, ['--input-type=module'], {
    input,
    lines: true,
    env: { FORCE_COLOR: '0' },
  });
  expect(stdout).toEqual([...text.matchAll(/\/\/ → (.*)/g)].map(([, printed]) => printed));
});
