import { describe, expect, it } from 'vitest';
import { Search } from '../../src/explore/search/search.ts';
import {
  linearEquation,
  lockedIncrement,
  plainSystem,
  racyIncrement,
  twoPhaseCommit,
} from './plain-systems.ts';
import { searchAll } from './search-all.ts';

const ORDERS = ['breadth-first', 'depth-first'] as const;

describe.each(ORDERS)('a complete %s search', (order) => {
  it.each([
    ['the linear equation', linearEquation(), 65_536],
    ['the racy increment with 2 threads', racyIncrement(2), 13],
    ['the racy increment with 3 threads', racyIncrement(3), 84],
    ['the racy increment with 4 threads', racyIncrement(4), 755],
    ['the racy increment with 5 threads', racyIncrement(5), 8_638],
    ['the locked increment with 2 threads', lockedIncrement(2), 17],
    ['the locked increment with 3 threads', lockedIncrement(3), 61],
    ['the locked increment with 4 threads', lockedIncrement(4), 257],
    ['the locked increment with 5 threads', lockedIncrement(5), 1_301],
    ['two-phase commit with 1 resource manager', twoPhaseCommit(1), 12],
    ['two-phase commit with 2 resource managers', twoPhaseCommit(2), 56],
    ['two-phase commit with 3 resource managers', twoPhaseCommit(3), 288],
    ['two-phase commit with 4 resource managers', twoPhaseCommit(4), 1_568],
    ['two-phase commit with 5 resource managers', twoPhaseCommit(5), 8_832],
  ])('visits all worlds of %s', (_, system, worlds) => {
    const search = searchAll(system, { order });
    expect([search.worlds.size, search.stop]).toEqual([worlds, 'exhausted']);
  });
});

describe('a search', () => {
  it('counts transitions and measures its depth', () => {
    const search = searchAll(linearEquation());
    expect(search.transitions).toBe(2 * 65_536);
    expect(search.depth).toBe(510);
  });

  it('finds a shortest path breadth-first', () => {
    const isFound = (world: Int32Array) => world[0] === 3 && world[1] === 2;
    const search = searchAll(linearEquation(), { isFound });
    expect(search.stop).toBe('found');
    const path = search.path(search.worlds.size - 1);
    expect(path).toHaveLength(6);
    expect(path.map((number) => [...search.world(number)])[0]).toEqual([0, 0]);
    expect(path.map((number) => [...search.world(number)])[5]).toEqual([3, 2]);
  });

  it('finds a path depth-first', () => {
    const search = searchAll(linearEquation(), {
      order: 'depth-first',
      isFound: (world) => world[1] === 200,
    });
    expect(search.stop).toBe('found');
    expect(search.path(search.worlds.size - 1).length).toBe(201);
  });

  it.each(ORDERS)('stops at its depth bound (%s)', (order) => {
    const search = searchAll(linearEquation(), { order, depth: 3 });
    expect(search.stop).toBe('bound');
    if (order === 'breadth-first') expect(search.worlds.size).toBe(1 + 2 + 3 + 4);
    expect(search.depth).toBe(3);
  });

  it.each(ORDERS)('stops at its limit of worlds (%s)', (order) => {
    const search = searchAll(linearEquation(), { order, worlds: 1_000 });
    expect([search.stop, search.worlds.size]).toEqual(['limit', 1_000]);
  });

  it('is exhausted if the limit equals the number of worlds', () => {
    const search = searchAll(racyIncrement(4), { worlds: 755 });
    expect([search.stop, search.worlds.size]).toEqual(['exhausted', 755]);
  });

  it('ignores worlds outside its boundary', () => {
    const search = searchAll(linearEquation(), { within: ([x, y]) => x! <= 5 && y! <= 5 });
    expect([search.worlds.size, search.transitions, search.stop]).toEqual([36, 60, 'exhausted']);
  });

  it('can pause after each world', () => {
    const search = new Search(racyIncrement(4));
    let slices = 0;
    while (search.stop === undefined) {
      let isDue = false;
      search.run(() => {
        const shouldPause = isDue;
        isDue = true;
        return shouldPause;
      });
      slices++;
    }
    expect([search.worlds.size, slices]).toEqual([755, 756]);
  });

  it('treats missing integers at the end of a world as zeros', () => {
    const system = plainSystem([1], (world) => {
      if (world.length === 1) return [[1, 0, 0], [2], [2, 0, 7]];
      return world[2] === 7 ? [[2], [2, 0, 7], [3]] : [];
    });
    const search = searchAll(system);
    expect([0, 1, 2, 3].map((number) => [...search.world(number)])).toEqual([
      [1, 0, 0],
      [2, 0, 0],
      [2, 0, 7],
      [3, 0, 0],
    ]);
    expect(search.worlds.size).toBe(4);
  });
});
