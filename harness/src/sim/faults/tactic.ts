import type { Effect } from '../../node/effect.ts';
import type { Message, NodeId } from '../../node/node.ts';
import { type Stream, stream } from '../random/random.ts';
import type { Action, AdversaryFault, AdversaryPlan } from './adversary-plan.ts';
import type { Backlog } from './backlog.ts';

/** A tactic picks one of these weights for each fault. */
const WEIGHTS: Readonly<Record<AdversaryFault, readonly number[]>> = {
  isolate: [0, 0, 0.3, 1],
  restart: [0, 0.3, 1],
  loss: [0, 0.3, 1],
  delay: [0, 0.3, 1],
  duplication: [0, 0, 0.5],
  'late-requests': [0, 0.5, 1],
};
const OWN_WEIGHTS = [0.5, 1.5];
/** The weights of delivering earlier messages now. */
const LATE_WEIGHTS = [0, 0.5, 1];
/** The chances that a step with several messages loses some. Bare quorums hide less than full ones. */
const THINNING_CHANCES = [0, 0.3, 0.6];
/**
 * Which steps a tactic strikes. `blind`: any step, and any node. `rare`: the `k`th step of a kind with a chance of 1/k, because bugs hide
 * behind steps that seldom run. `habit`: a few kinds again and again, each with its own fault, because harm often takes one fault twice.
 */
const AIMS = ['blind', 'rare', 'rare', 'habit', 'habit'] as const;
const BLIND_CHANCE = 0.1;
/** The share of the kinds of steps for which a fault becomes a habit, the chance of following it, and the steps until that has halved. */
const HABIT = { share: 0.4, chance: 0.8, steps: 5 };
/** Striking a step that only starts something mostly prevents it, and a step without effects leaves little to lose. */
const SHALLOW_WEIGHT = 0.2;
/** Moves cause steps, which attract more moves. After so many, the chances have halved, so this can't grow into a storm. */
const TIRING_MOVES = 25;
/** The longest fault, in timeouts. */
const MAX_TIMEOUTS = 8;
const ALL_MESSAGES = -1;

/** A handler that has just run. The run has had `count` steps of its `kind`, including this one. */
export interface Occasion {
  readonly node: NodeId;
  readonly isDelivery: boolean;
  /** Without prints. */
  readonly effects: readonly Effect[];
  readonly kind: string;
  readonly count: number;
}

/** What a tactic can act on. */
export interface Field {
  readonly nodes: readonly NodeId[];
  readonly backlogs: ReadonlyMap<NodeId, Backlog>;
  /** The different requests of each client so far. */
  readonly requests: ReadonlyMap<NodeId, readonly Message[]>;
  /** The names of the check's own moves. */
  readonly own: readonly string[];
}

/**
 * Draws the actions of an adversary. Each tactic leaves out some faults, because one fault often prevents the harm of another (swarm
 * testing, Groce et al. 2012).
 */
export class Tactic {
  readonly #random: Stream;
  readonly #plan: AdversaryPlan;
  readonly #field: Field;
  readonly #aim: (typeof AIMS)[number];
  /** By kind of step: the names of the moves that follow it. */
  readonly #habits = new Map<string, Map<string, boolean>>();
  readonly #faults: readonly (readonly [AdversaryFault, number])[];
  readonly #own: readonly (readonly [string, number])[];
  readonly #lateWeight: number;
  readonly #thinningChance: number;
  #moveCount = 0;

  constructor(seed: number, plan: AdversaryPlan, field: Field) {
    this.#random = stream(seed, 'adversary');
    this.#plan = plan;
    this.#field = field;
    this.#aim = this.#pick(AIMS);
    this.#faults = plan.faults.map((fault) => [fault, this.#pick(WEIGHTS[fault])]);
    this.#own = field.own.map((name) => [name, this.#pick(OWN_WEIGHTS)]);
    this.#lateWeight = plan.faults.includes('delay') ? this.#pick(LATE_WEIGHTS) : 0;
    this.#thinningChance = plan.faults.includes('loss') ? this.#pick(THINNING_CHANCES) : 0;
  }

  draw(occasion: Occasion): readonly Action[] {
    const { node, effects } = occasion;
    const actions: Action[] = [];
    for (const [fault, weight] of this.#faults) {
      if (this.#strikes(occasion, fault, weight)) actions.push(...this.#actions(fault, node, effects));
    }
    for (const [name, weight] of this.#own) {
      if (this.#strikes(occasion, name, weight))
        actions.push({ type: 'own', name, node: this.#victim(node), choice: this.#random.next() });
    }
    if (this.#strikes(occasion, 'late', this.#lateWeight))
      actions.push(...this.#lateMessages(this.#victim(node)));
    this.#moveCount += actions.length;
    if (this.#chance(this.#thinningChance)) actions.push(...this.#thinning(effects));
    return actions;
  }

  #strikes({ isDelivery, effects, kind, count }: Occasion, move: string, weight: number): boolean {
    if (weight === 0) return false;
    const strength = fading(this.#moveCount, TIRING_MOVES);
    if (this.#aim === 'blind') return this.#chance(strength * weight * BLIND_CHANCE);
    const appeal = weight * (isDelivery && effects.length > 0 ? 1 : SHALLOW_WEIGHT);
    if (this.#aim === 'rare') return this.#chance((strength * appeal) / count);
    const habits = this.#habits.get(kind) ?? new Map<string, boolean>();
    if (!habits.has(move)) this.#habits.set(kind, habits.set(move, this.#chance(appeal * HABIT.share)));
    return habits.get(move) === true && this.#chance(strength * HABIT.chance * fading(count, HABIT.steps));
  }

  #actions(type: AdversaryFault, node: NodeId, effects: readonly Effect[]): readonly Action[] {
    if (type === 'isolate') return [{ type, node: this.#victim(node), ms: this.#duration() }];
    if (type === 'late-requests') return this.#lateRequest();
    if (type === 'restart') {
      const nodes = this.#chance(0.15) ? [...this.#field.nodes] : [this.#victim(node)];
      const afterEffects = this.#crashPoint(effects);
      // Old messages show best what a node has forgotten.
      const late = this.#chance(this.#lateWeight) ? nodes.flatMap((id) => this.#lateMessages(id)) : [];
      return [{ type, nodes, afterEffects }, ...late];
    }
    if (!effects.some((effect) => effect.type === 'send')) return [];
    const messages = this.#chance(0.3) ? ALL_MESSAGES : this.#random.next();
    return [type === 'loss' ? { type, messages } : { type, messages, ms: this.#duration() }];
  }

  /** Prefers the moment at which a node has done a part of its work, and hasn't synced the rest. */
  #crashPoint(effects: readonly Effect[]): number {
    const lastSync = effects.findLastIndex(({ type }) => type === 'sync');
    const isExposed = effects.some(({ type }, i) => i < lastSync && type !== 'put' && type !== 'setTimer');
    if (isExposed && this.#chance(0.6)) return lastSync;
    return this.#chance(0.7) ? effects.length : this.#below(effects.length + 1);
  }

  /** Each type of message has the same chance, however rare it is. */
  #lateMessages(node: NodeId): readonly Action[] {
    const isMissing = !this.#plan.faults.includes('duplication') || this.#chance(0.7);
    return (this.#field.backlogs.get(node)?.groups(isMissing) ?? [])
      .filter(() => this.#chance(0.6))
      .map((group) => ({ type: 'late', node, message: this.#pick(group).id }));
  }

  /** The copy may go to any node, as a client's retry does. */
  #lateRequest(): readonly Action[] {
    const { requests, nodes } = this.#field;
    if (requests.size === 0) return [];
    const [client, { length }] = this.#pick([...requests]);
    // Most moves come early in a run, before the client's next requests.
    const ms = this.#pick([0, this.#duration(), this.#below(MAX_TIMEOUTS * this.#plan.timeout)]);
    return [{ type: 'late-request', node: this.#pick(nodes), client, index: this.#below(length), ms }];
  }

  /** Loses the messages of a step to one or two of their receivers. */
  #thinning(effects: readonly Effect[]): readonly Action[] {
    const receivers = effects.filter((effect) => effect.type === 'send').map(({ to }) => to);
    if (receivers.every((to) => to === receivers[0])) return [];
    const deaf = [this.#pick(receivers), ...(this.#chance(0.4) ? [this.#pick(receivers)] : [])];
    return [
      {
        type: 'loss',
        messages: receivers.reduce((bits, to, i) => (deaf.includes(to) ? bits | (1 << i) : bits), 0),
      },
    ];
  }

  #victim(node: NodeId): NodeId {
    return this.#aim === 'blind' ? this.#pick(this.#field.nodes) : node;
  }

  /** From about one message delay to several timeouts. */
  #duration(): number {
    return 1 + this.#below(Math.ceil(this.#plan.timeout * this.#pick([0.1, 0.5, 2, MAX_TIMEOUTS])));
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

/** Falls from 1, is 1/2 at `half`, and has a finite sum. */
function fading(count: number, half: number): number {
  return 1 / (1 + (count * count) / (half * half));
}
