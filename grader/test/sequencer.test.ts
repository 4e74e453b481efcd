import { expect, it } from 'vitest';
import { LongestFirst } from './sequencer.ts';

const LONG = ['attacks-1', 'install', 'lab4'];
const NAMES = [...LONG, 'cluster', 'demo', 'jail', 'watch'].sort();

async function shardsOf(names: readonly string[], count: number) {
  const files = names.map((name) => ({ name, moduleId: `/test/${name}.guard.test.ts` }));
  const shards = Array.from({ length: count }, (_, i) =>
    new LongestFirst({ config: { shard: { index: i + 1, count } } }).shard(files),
  );
  return (await Promise.all(shards)).map((shard) => shard.map(({ name }) => name));
}

it.each([1, 2, 3, 5])(
  'puts each file in one of %i shards, in whichever order they are found',
  async (count) => {
    const shards = await shardsOf(NAMES, count);
    expect(shards.flat().sort()).toEqual(NAMES);
    expect(await shardsOf(NAMES.toReversed(), count)).toEqual(shards);
  },
);

it('spreads the long files over the shards', async () => {
  const shards = await shardsOf(NAMES, 3);
  expect(shards.map((shard) => shard.filter((name) => LONG.includes(name)).length)).toEqual([1, 1, 1]);
});
