import type { NodeId } from '../node/node.ts';
import type { NodeSystem } from './worlds/node-system.ts';
import type { NetworkStep, Step } from './worlds/step.ts';

/** A choice in an interactive run. Envelopes and events of the scenario are given by their ids. */
export type Move =
  | { readonly type: 'deliver'; readonly envelope: number }
  | { readonly type: 'duplicate'; readonly envelope: number }
  | { readonly type: 'drop'; readonly envelope: number }
  | { readonly type: 'timer'; readonly node: NodeId; readonly name: string }
  | { readonly type: 'scenario'; readonly node: NodeId; readonly event: number }
  | { readonly type: 'crash' | 'restart'; readonly node: NodeId };

export interface MoveResult {
  readonly world: Int32Array;
  readonly step: Step | NetworkStep;
}

/**
 * Makes a move in `world`, regardless of the bounds. With `crashAfter`, the node crashes after this many effects. Returns
 * `undefined` if the move is impossible, such as a timer that isn't set.
 */
export function makeMove(
  system: NodeSystem,
  world: Int32Array,
  move: Move,
  crashAfter?: number,
): MoveResult | undefined {
  if (move.type === 'duplicate') {
    const { from, to } = system.steps.envelopes.get(move.envelope);
    return {
      world: system.worldWithCopy(world, move.envelope),
      step: { network: { type: 'duplicate', from, to } },
    };
  }
  if (move.type === 'drop') {
    return { world: system.worldWithout(world, move.envelope), step: system.describeDrop(move.envelope) };
  }
  const { steps } = system;
  const node = move.type === 'deliver' ? (steps.envelopes.to[move.envelope] as number) : move.node;
  if (system.isUp(world, node) === (move.type === 'restart')) return undefined;
  const whole = findStep(system, world[node] as number, move);
  const step =
    whole === undefined || crashAfter === undefined ? whole : interruptStep(system, whole, crashAfter);
  if (step === undefined) return undefined;
  const delivered = move.type === 'deliver' ? move.envelope : undefined;
  return {
    world: system.worldAfter(world, node, step, delivered),
    step: { ...steps.describe(step), details: steps.detailsOf(step) },
  };
}

function findStep(
  { steps }: NodeSystem,
  state: number,
  move: Exclude<Move, { type: 'duplicate' | 'drop' }>,
): number | undefined {
  switch (move.type) {
    case 'deliver':
      return steps.deliver(state, move.envelope);
    case 'timer': {
      const timer = steps.states.state(state).timers.find(({ name }) => name === move.name);
      return timer === undefined ? undefined : steps.fire(state, timer);
    }
    case 'scenario':
      return steps.scenario(state, move.event);
    case 'crash':
      return steps.crash(state);
    case 'restart':
      return steps.restart(state);
  }
}

function interruptStep({ steps }: NodeSystem, step: number, crashAfter: number): number | undefined {
  if (crashAfter >= steps.describe(step).effects.length) return undefined;
  // There is one variant for all crashes that leave the same effects, such as before and after an unsynced write.
  return steps
    .interrupted(step, true)
    .findLast((variant) => steps.describe(variant).effects.length <= crashAfter);
}
