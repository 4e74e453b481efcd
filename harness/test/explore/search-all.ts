import { FreshNodes } from '../../src/explore/fresh/fresh-nodes.ts';
import { Search, type SearchOptions } from '../../src/explore/search/search.ts';
import type { TransitionSystem } from '../../src/explore/search/transition-system.ts';
import { boundsOf, modelOf, type Setup } from '../../src/explore/stage.ts';
import { NodeSystem } from '../../src/explore/worlds/node-system.ts';

export function createSystem(options: Pick<Setup, 'nodes' | 'make'> & Partial<Setup>): NodeSystem {
  const setup: Setup = { network: { kind: 'unordered', duplicates: false }, ...options };
  const model = modelOf(setup, []);
  const mode = { order: 'sorted', reusesNodes: true } as const;
  return new NodeSystem(model, boundsOf(setup, { timers: 0 }), new FreshNodes(model).start(), mode);
}

export function searchAll(system: TransitionSystem, options: SearchOptions = {}): Search {
  const search = new Search(system, options);
  search.run();
  return search;
}
