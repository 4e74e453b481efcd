import type { NetworkChange } from 'harness/trace';
import { describe, expect, it } from 'vitest';
import { bandsOf } from '../../src/feedback/viewer/diagram/bands.ts';
import { run } from './runs.ts';

const cut = { type: 'cut', from: 0, to: 1 } as const;
const slow = { type: 'slow', from: 0, to: 1, ms: 5 } as const;
const drop = { type: 'drop', messages: 'every ping' } as const;
const bands = (...changes: readonly (NetworkChange | { readonly over: NetworkChange })[]) =>
  bandsOf(
    run(
      changes.map((change) => ({
        event:
          'over' in change
            ? { type: 'network', change: change.over, isOver: true }
            : { type: 'network', change },
      })),
    ),
  ).map(({ since, until }) => [since, until]);

describe('the band of a network fault', () => {
  it('ends when its own fault is over', () => {
    expect(bands(cut, slow, cut, { over: cut }, { over: slow })).toEqual([
      [1, 4],
      [2, 5],
      [3, undefined],
    ]);
  });

  it('ends when the network heals or becomes stable, except for messages that the check drops', () => {
    for (const type of ['heal', 'stable'] as const) {
      expect(bands(drop, cut, slow, { type }, { type: 'deliverAll' })).toEqual([
        [1, 5],
        [2, 4],
        [3, 4],
      ]);
    }
    expect(bands(drop, drop)).toEqual([
      [1, 2],
      [2, undefined],
    ]);
  });

  it('has the groups of nodes that can reach each other', () => {
    const groupsOf = (change: NetworkChange) =>
      bandsOf(run([{ event: { type: 'network', change } }], { nodes: [0, 1, 2] }))[0]?.groups;
    expect(groupsOf({ type: 'partition', groups: [[0], [1, 2]] })).toEqual([[0], [1, 2]]);
    expect(groupsOf({ type: 'isolate', node: 1, direction: 'in' })).toEqual([[1], [0, 2]]);
    expect(groupsOf(cut)).toEqual([]);
  });
});
