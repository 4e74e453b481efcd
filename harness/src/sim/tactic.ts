import type { Effect } from '../node/effect.ts';
import type { NodeId } from '../node/node.ts';
import type { Action, AdversaryFault, AdversaryPlan } from './adversary-plan.ts';
import { type Stream, stream } from './random.ts';

/** How likely each fault is, relative to the others. */
const WEIGHTS: Readonly<Record<AdversaryFault, number>> = {
  isolate: 1,
  restart: 0.3,
  loss: 0.5,
  delay: 1,
  duplication: 0.5,
};
const OWN_WEIGHT = 1;
/** The chance of a move after any step, if rare steps aren't preferred. */
const BLIND_CHANCE = 0.1;
/** Moves cause steps, which attract more moves. After so many, the chances have halved, so this can't grow into a storm. */
const TIRING_MOVES = 15;
const ALL_MESSAGES = -1;

/**
 * Draws the actions of an adversary. Bugs hide behind steps that seldom run, so most tactics strike the `k`th step of a kind with a chance
 * of 1/k. Each tactic leaves out some faults, because one fault often prevents the harm of another (swarm testing, Groce et al. 2012).
 */
export class Tactic {
  readonly #random: Stream;
  readonly #nodes: readonly NodeId[];
  readonly #timeout: number;
  readonly #prefersRareSteps: boolean;
  readonly #faults: readonly (readonly [AdversaryFault, number])[];
  readonly #own: readonly (readonly [string, number])[];
  #moveCount = 0;

  constructor(
    seed: number,
    { faults, timeout }: AdversaryPlan,
    nodes: readonly NodeId[],
    own: readonly string[],
  ) {
    this.#random = stream(seed, 'adversary');
    this.#nodes = nodes;
    this.#timeout = timeout;
    this.#prefersRareSteps = this.#chance(0.5);
    this.#faults = faults.map((fault) => [fault, WEIGHTS[fault] * this.#pick([0, 0, 0.3, 1])]);
    this.#own = own.map((name) => [name, OWN_WEIGHT * this.#pick([0.3, 1])]);
  }

  /** The actions after a handler of `node`. The run has had `count` steps of this kind, including this one. */
  draw(node: NodeId, effects: readonly Effect[], count: number): readonly Action[] {
    const chance =
      (this.#prefersRareSteps ? 1 / count : BLIND_CHANCE) / (1 + (this.#moveCount / TIRING_MOVES) ** 2);
    const actions: Action[] = [];
    for (const [fault, weight] of this.#faults) {
      const action = this.#chance(chance * weight) ? this.#action(fault, node, effects) : undefined;
      if (action !== undefined) actions.push(action);
    }
    for (const [name, weight] of this.#own) {
      if (this.#chance(chance * weight))
        actions.push({ type: 'own', name, node: this.#victim(node), choice: this.#random.next() });
    }
    this.#moveCount += actions.length;
    return actions;
  }

  #action(type: AdversaryFault, node: NodeId, effects: readonly Effect[]): Action | undefined {
    if (type === 'isolate') return { type, node: this.#victim(node), ms: this.#duration() };
    if (type === 'restart') {
      const nodes = this.#chance(0.15) ? [...this.#nodes] : [this.#victim(node)];
      const count = effects.filter((effect) => effect.type !== 'log').length;
      return { type, nodes, afterEffects: this.#chance(0.5) ? count : this.#below(count + 1) };
    }
    if (!effects.some((effect) => effect.type === 'send')) return undefined;
    const messages = this.#chance(0.3) ? ALL_MESSAGES : this.#random.next();
    return type === 'loss' ? { type, messages } : { type, messages, ms: this.#duration() };
  }

  #victim(node: NodeId): NodeId {
    return this.#prefersRareSteps ? node : this.#pick(this.#nodes);
  }

  /** From about one message delay to several timeouts. */
  #duration(): number {
    return 1 + this.#below(Math.ceil(this.#timeout * this.#pick([0.1, 0.5, 2, 8])));
  }

  #chance(probability: number): boolean {
    return probability > 0 && this.#random.next() < probability * 2 ** 32;
  }

  #below(bound: number): number {
    return Math.floor((this.#random.next() / 2 ** 32) * bound);
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#below(items.length)] as T;
  }
}
