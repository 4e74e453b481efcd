import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { SHARDS } from './ci-shards.ts';
import { LongestFirst } from './sequencer.ts';
import { SLOW_FILES, secondsOf } from './slow-files.ts';

const root = toolRoot();
const ALL = ['grader/test', 'harness/test', 'solutions-private']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true }).map((path) =>
      `${folder}/${path}`.replaceAll('\\', '/'),
    ),
  )
  .sort();
const GUARD = ALL.filter((path) => /\.guard(-isolated)?\.test\.ts$/.test(path));
const QUICK = ALL.filter((path) => path.endsWith('.integration.test.ts'));

async function shardsOf(paths: readonly string[], count: number) {
  const files = paths.map((path) => ({ moduleId: join(root, path) }));
  const shards = Array.from({ length: count }, (_, i) =>
    new LongestFirst({ config: { root, shard: { index: i + 1, count } } }).shard(files),
  );
  return (await Promise.all(shards)).map((shard) =>
    shard.map(({ moduleId }) => relative(root, moduleId).replaceAll('\\', '/')).sort(),
  );
}

it.each([1, 2, 4, SHARDS.length])(
  'has each guard file in exactly one of %i shards, in any order',
  async (count) => {
    const shards = await shardsOf(GUARD, count);
    expect(shards.flat().sort()).toEqual(GUARD);
    expect(await shardsOf(GUARD.toReversed(), count)).toEqual(shards);
  },
);

it('has the attacks, the released data, the laws of terms and the references in shard 1', async () => {
  const [fixed] = await shardsOf(GUARD, SHARDS.length);
  for (const word of [
    '/attacks/',
    '/released-data.',
    '/old-packets.',
    '/old-results.',
    '/migrate.',
    '/term-model/terms.',
    '/term-model/laws/',
    '/term-model/lazy/',
    '/labs/references.',
  ]) {
    const files = GUARD.filter((path) => path.includes(word));
    expect(files, word).not.toEqual([]);
    expect(fixed).toEqual(expect.arrayContaining(files));
  }
});

it('balances the other shards', async () => {
  const [, ...others] = await shardsOf(GUARD, SHARDS.length);
  const seconds = others.map((shard) => shard.reduce((sum, path) => sum + secondsOf(path), 0));
  expect(Math.max(...seconds) / Math.min(...seconds)).toBeLessThan(1.1);
});

it('uses all shards for tests that have no fixed part', async () => {
  const shards = await shardsOf(QUICK, 3);
  expect(shards.flat().sort()).toEqual(QUICK);
  expect(shards).not.toContainEqual([]);
});

it('has times only for files that exist', () => {
  expect(Object.keys(SLOW_FILES).filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
