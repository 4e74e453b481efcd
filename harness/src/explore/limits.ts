/** The limits of a search in tables. All are counts, so every machine stops at the same world. */
import type { Search } from './search/search.ts';
import type { Stage } from './stage.ts';
import type { Model } from './worlds/model.ts';
import type { StepTable } from './worlds/step-table.ts';

/** About twice as many as the largest search of a reference solution has. */
const MAX_WORLDS = 200_000;
const MAX_DEEP_WORLDS = 10_000_000;

/** These keep a search within the memory of a judge process. */
const MAX_STEPS = 200_000;
const MAX_STATE_CHARACTERS = 30_000_000;
const MAX_ENVELOPES = 4_000;
const MAX_WORLD_BYTES = 1_000_000_000;

export function maxWorlds({ host }: Model, { limit }: Stage): number {
  return limit?.worlds ?? (host === undefined || host.isDeep ? MAX_DEEP_WORLDS : MAX_WORLDS);
}

/** Bounds the time for nodes that have a new state in nearly every world. */
export function maxHandlerRuns(model: Model, stage: Stage): number {
  return Math.max(MAX_WORLDS, maxWorlds(model, stage));
}

export function isFull(steps: StepTable, search: Search): boolean {
  return (
    steps.size > MAX_STEPS ||
    steps.states.characters > MAX_STATE_CHARACTERS ||
    steps.envelopes.size > MAX_ENVELOPES ||
    search.bytes > MAX_WORLD_BYTES
  );
}
