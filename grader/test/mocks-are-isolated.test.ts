/** A worker that several test files share loads each module once. A mock would then depend on which file ran first. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { listFiles } from '../src/files/list.ts';

const root = join(import.meta.dirname, '..', '..');
const sources = new Map(
  ['harness/test', 'grader/test', 'solutions-private']
    .flatMap((folder) => listFiles(join(root, folder)).map((path) => join(root, folder, path)))
    .filter((path) => /[\\/]test[\\/].*\.ts$/.test(path.slice(root.length)))
    .map((path) => [path, readFileSync(path, 'utf8')]),
);

const importsOf = (path: string): string[] =>
  [...sources.get(path)!.matchAll(/(?:from|import) '(\.[^']+)'/g)].map(([, name]) =>
    join(dirname(path), name),
  );

it('mocks modules only in test files that get their own process', () => {
  const mocking = new Set(
    [...sources.keys()].filter((path) => /\bvi\.(mock|doMock)\(/.test(sources.get(path)!)),
  );
  // The loop also visits what it adds, so it finds the files that import a mock through others.
  for (const mock of mocking)
    for (const path of sources.keys()) if (importsOf(path).includes(mock)) mocking.add(path);
  const tests = [...mocking].filter((path) => path.endsWith('.test.ts'));
  expect(tests).toContainEqual(expect.stringContaining('kill-sweep'));
  expect(tests.filter((path) => !/[.-]isolated\.test\.ts$/.test(path))).toEqual([]);
});
