/** The states along a path, with the step numbers of its trace. Fields come from a step's details, timers and storage from its effects. */
import { DurableStore } from '../node/durable-store.ts';
import type { Tree } from '../node/state/tree.ts';
import { StateRecorder, storageOf } from '../sim/traces/state-recorder.ts';
import { branchOf, type ShownState, type States } from '../sim/traces/states.ts';
import { crashed, type NodeState, storeAfter, timersAfter } from './worlds/node-state.ts';
import type { NetworkStep, Step } from './worlds/step.ts';

/** It has no fields while it is down. */
type PathNode = Pick<NodeState, 'store' | 'timers'> & { readonly fields?: Tree };

/** The record ends before a step whose fields are unknown. */
export function statesOfPath(steps: readonly (Step | NetworkStep)[], ids: readonly number[]): States {
  const recorder = new StateRecorder();
  const nodes = new Map<number, PathNode>();
  const nodeOf = (id: number): PathNode => nodes.get(id) ?? crashed(new DurableStore());
  let number = 0;
  const record = (...changed: number[]): void =>
    recorder.add(++number, ids, (id) => shownState(id, nodeOf(id)), changed);
  for (const step of steps) {
    if ('network' in step || step.event.type === 'drop') {
      record();
      continue;
    }
    const { node, event, effects, undone, details } = step;
    if (event.type !== 'crash') {
      const fields = details?.fields;
      if (fields === undefined) break;
      const { store, timers } = nodeOf(node);
      const pending = timers.filter(({ name }) => event.type !== 'timer' || name !== event.name);
      nodes.set(node, { fields, store: storeAfter(store, effects), timers: timersAfter(pending, effects) });
      record(node);
    }
    // In a trace, a crash within a handler is a step of its own.
    if (event.type === 'crash' || undone !== undefined) {
      nodes.set(node, crashed(nodeOf(node).store));
      record(node);
    }
  }
  return recorder.states;
}

function shownState(id: number, { fields, timers, store }: PathNode): ShownState {
  return {
    name: `node ${id}`,
    status: fields === undefined ? 'down' : undefined,
    fields,
    timers: branchOf(timers.map(({ name, ms }) => [name, `set to ${ms} ms`])),
    ...storageOf(store),
  };
}
