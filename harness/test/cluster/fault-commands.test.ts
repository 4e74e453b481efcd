import { expect, it } from 'vitest';
import { ClusterState } from '../../src/cluster/cluster-state.ts';
import { FaultCommands } from '../../src/cluster/fault-commands.ts';

const ALL = [0, 1, 2, 3, 4];

/** Three members and two spares. */
function cluster() {
  const state = new ClusterState(
    ALL,
    () => true,
    () => ({ members: () => [0, 1, 2] }),
  );
  const processes = { cutLinks: async () => {}, setPaused: async () => {} };
  const run = { changeNetwork: () => {}, addFault: () => {} };
  return { state, commands: new FaultCommands(state, processes, run) };
}

it.each([
  [[[2]], []],
  [[[0, 1]], ['sides: nodes 0 and 1 | node 2']],
  [[[0], [1]], ['sides: node 0 | node 1 | node 2']],
  [[[0, 1], [3]], ['sides: nodes 0 and 1 | node 2']],
])('tells in the status who reaches whom after the partitions %j', async (partitions, sides) => {
  const { state, commands } = cluster();
  for (const ids of partitions) await commands.partition(ids);
  expect(state.formatStatus().split('\n').slice(3)).toEqual(sides);
  await commands.heal();
  expect(state.formatStatus()).toBe('node 0  up\nnode 1  up\nnode 2  up');
});

it('names only the nodes that the status shows, unless a spare is asked for', async () => {
  const { commands } = cluster();
  expect(await commands.pause(ALL)).toBe('nodes 0, 1 and 2 are paused');
  expect(await commands.resume(ALL)).toBe('nodes 0, 1 and 2 resume');
  expect(await commands.resume(ALL)).toBe('nodes 0, 1 and 2 are not paused');
  expect(await commands.pause([4])).toBe('node 4 is paused');
});
