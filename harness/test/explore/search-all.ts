import { Search, type SearchOptions } from '../../src/explore/search/search.ts';
import type { TransitionSystem } from '../../src/explore/search/transition-system.ts';
import { type Bounds, NodeSystem, type NodeSystemOptions } from '../../src/explore/worlds/node-system.ts';

const FREE: Bounds = {
  links: () => true,
  maxTimers: 0,
  maxCrashes: 0,
  crashing: [],
  restarts: false,
  maxDrops: Number.POSITIVE_INFINITY,
  maxEvents: [],
};

export function createSystem(
  options: Pick<NodeSystemOptions, 'nodes' | 'make'> & Partial<NodeSystemOptions>,
): NodeSystem {
  const system = new NodeSystem(
    {
      network: { kind: 'unordered', duplicates: false },
      scenario: [],
      observers: [],
      order: 'sorted',
      crashes: false,
      ...options,
    },
    FREE,
  );
  system.startNodes();
  return system;
}

export function searchAll(system: TransitionSystem, options: SearchOptions = {}): Search {
  const search = new Search(system, options);
  search.run();
  return search;
}
