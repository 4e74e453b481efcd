import { formatCount } from '../node/format-count.ts';
import type { RandomWalks } from './fresh/random-walks.ts';
import { findGrowth } from './growth.ts';
import type { Ended } from './result.ts';
import type { Stage } from './stage.ts';
import type { NodeSystem } from './worlds/node-system.ts';

/** How far a stage searched. */
export interface Searched {
  readonly stage: Stage;
  readonly ended: Ended;
  readonly worlds: number;
  readonly depth: number;
  readonly isFirstStage: boolean;
  readonly hasHiddenState: boolean;
}

/** Formats the extent of a search, to follow "no violation in". */
export function formatSearched({
  stage,
  ended,
  worlds,
  depth,
  isFirstStage,
  hasHiddenState,
}: Searched): string {
  const found = formatCount(worlds, 'world');
  const start = formatStart(isFirstStage);
  if (hasHiddenState) return `${found}${start}`;
  if (ended === 'exhausted') return `the ${formatCount(worlds, 'reachable world')}${start}`;
  const isDepthFirst = stage.search === 'depth-first';
  const how = isDepthFirst ? ' of a depth-first search' : '';
  if (ended === 'bound') {
    return `the ${found}${how} within ${formatCount(stage.bound?.depth ?? 0, 'step')}${start}`;
  }
  const extent = isDepthFirst
    ? ''
    : ` (all within ${formatCount(Math.max(0, depth - 1), 'step')}, and some beyond)`;
  return `the first ${found}${how}${start}${extent}`;
}

/** Formats the extent of random walks, to follow "no violation in". */
export function formatWalked(
  { count, worlds, options: { length, seed } }: RandomWalks,
  isFirstStage = true,
): string {
  const extent = `${formatCount(count, 'random walk')} with at most ${formatCount(length, 'step')}`;
  return `the ${formatCount(worlds.size, 'world')} of ${extent}${formatStart(isFirstStage)} (seed ${seed})`;
}

function formatStart(isFirstStage: boolean): string {
  return isFirstStage ? '' : ' from the goal of the previous search';
}

/** Returns notes on events that were possible but never changed anything. */
export function formatUnusedEvents({ steps }: NodeSystem): readonly string[] {
  const { deliveries, scenario } = steps.unusedEvents();
  return [
    ...(deliveries ? ['Messages were sent, but no delivery changed anything.'] : []),
    ...scenario.map((event) => {
      const name = event.name ?? ('request' in event ? event.request.type : '');
      return `Event "${name}" of node ${event.node} never changed anything.`;
    }),
  ];
}

/** Returns a note for each node that may have infinitely many states. `path` are the worlds of one path. */
export function formatGrowth({ nodes, steps }: NodeSystem, path: readonly Int32Array[]): readonly string[] {
  return nodes.flatMap((node) => {
    const states = path.map((world) => steps.states.state(world[node] as number));
    const growth = findGrowth(states.map((state) => steps.runner.rebuild(node, state)));
    if (growth === undefined) return [];
    return `Node ${node} may grow without bound: ${growth.path} goes from ${growth.from} to ${growth.to} on a path of ${formatCount(path.length - 1, 'step')}.`;
  });
}
