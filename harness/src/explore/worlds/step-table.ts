import type { Effect } from '../../node/effect.ts';
import type { NodeId } from '../../node/node.ts';
import { encodeState } from '../../node/state/encode.ts';
import { Envelopes } from '../networks/envelopes.ts';
import { Interner, keyOf } from '../tables/interner.ts';
import { PairTable } from '../tables/pair-table.ts';
import { HandlerFailure, OrderMatters } from './errors.ts';
import { HandlerRunner } from './handler-runner.ts';
import { keyOfEvent, type Model } from './model.ts';
import { crashed, isUp, type NodeState, type PendingTimer, storeAfter } from './node-state.ts';
import { type Classified, NodeStates, type StateOrder } from './node-states.ts';
import { PackedSteps } from './packed-steps.ts';
import type { InspectableNode, ScenarioEvent } from './setup.ts';
import type { Event, Step } from './step.ts';

/** The shortcuts that a table takes. They suit most code, and a search starts again without one that doesn't. */
export interface TableMode {
  readonly order: StateOrder;
  /**
   * Whether a node that is left over from one step can stand in for any node that looks the same, and all nodes share their modules.
   * Otherwise, each step gets a new node with modules of its own.
   */
  readonly reusesNodes: boolean;
}

/** What a handler did. */
interface Outcome {
  readonly effects: readonly Effect[];
  readonly next: Classified;
}

/** One step, except for what `PackedSteps` has. */
interface StepRecord {
  /** The state before it, and the event, by id. */
  readonly state: number;
  readonly event: number;
  readonly effects: readonly Effect[];
  /** The node crashed before these effects. */
  readonly undone: readonly Effect[] | undefined;
}

/** A state can have hundreds of insertion orders. Code that depends on them usually does so in the first few. */
const MAX_VARIANTS = 4;
/** A node can hold much memory in closures, which no other limit counts. */
const MAX_SPARES = 1_000;

/**
 * Maps the state of a node and an event to a step. Code of a node runs only when a pair is new. States, events, envelopes
 * and steps are given by their ids.
 */
export class StepTable {
  readonly runner: HandlerRunner;
  readonly states: NodeStates;
  readonly envelopes = new Envelopes();
  readonly packed = new PackedSteps();
  readonly #model: Model;
  readonly #reusesNodes: boolean;
  /** Whether the order in which a handler sends matters: to an observer, in a crash, or on an ordered network. */
  readonly #ordersSends: boolean;
  /** Nodes that handlers left behind. They save most replays, since most deliveries change nothing. */
  readonly #spares = new Map<NodeState, InspectableNode | undefined>();
  readonly #events = new Interner<Event>();
  /** By node. */
  readonly #crashes: readonly number[];
  readonly #restarts: readonly number[];
  readonly #scenario: readonly number[];
  /** By envelope: the event of its delivery. */
  readonly #deliveries: number[] = [];
  /** By state and event: the step. */
  readonly #steps = new PairTable();
  readonly #records: StepRecord[] = [];
  /** By state: the steps from it, without crashes within a handler. */
  readonly #stepsFrom: (number[] | undefined)[] = [];
  /** By step. */
  readonly #interrupted: (readonly number[] | undefined)[] = [];
  readonly #signatures: (number | undefined)[] = [];
  readonly #signatureIds = new Interner<undefined>();
  /** By state: the id of what the node shows. */
  readonly #views: (number | undefined)[] = [];
  readonly #viewValues = new Interner<unknown>();

  constructor(model: Model, { order, reusesNodes }: TableMode) {
    this.#model = model;
    this.#reusesNodes = reusesNodes;
    this.#ordersSends = model.network.kind === 'ordered' || model.observers.length > 0 || model.crashes;
    const ids = Array.from({ length: model.nodes }, (_, id) => id);
    this.#crashes = ids.map((node) => this.#eventId(node, { type: 'crash' }));
    this.#restarts = ids.map((node) => this.#eventId(node, { type: 'start', again: true }));
    this.#scenario = model.scenario.map(({ node }, i) => this.#eventId(node, model.events[i] as Event));
    this.runner = new HandlerRunner(model, reusesNodes ? 'shared' : 'own');
    this.states = new NodeStates(this.runner.constants, order);
  }

  /** The number of steps. */
  get size(): number {
    return this.#records.length;
  }

  /** Returns the id of a state from which a search starts. */
  addState(node: NodeId, state: NodeState): number {
    return this.states.classify(node, state, this.runner.rebuild(node, state)).id;
  }

  deliver(state: number, envelope: number): number {
    let event = this.#deliveries[envelope];
    if (event === undefined) {
      const { from, to, message } = this.envelopes.get(envelope);
      event = this.#eventId(to, { type: 'deliver', from, message });
      this.#deliveries[envelope] = event;
    }
    return this.#step(state, event);
  }

  fire(state: number, { name }: PendingTimer): number {
    return this.#step(state, this.#eventId(this.states.nodeOf(state), { type: 'timer', name }));
  }

  /** `event` is an index of the scenario. */
  scenario(state: number, event: number): number {
    return this.#step(state, this.#scenario[event] as number);
  }

  crash(state: number): number {
    return this.#step(state, this.#crashes[this.states.nodeOf(state)] as number);
  }

  restart(state: number): number {
    return this.#step(state, this.#restarts[this.states.nodeOf(state)] as number);
  }

  /**
   * Returns the variants of a step in which the node crashes between two effects. Crashes that leave the same effects are one
   * variant. `beforeFirst` adds the crash before all effects, which loses the delivered message.
   */
  interrupted(step: number, beforeFirst: boolean): readonly number[] {
    const known = this.#interrupted[step];
    if (known !== undefined) return known;
    const { state, event, effects } = this.#records[step] as StepRecord;
    const steps: number[] = [];
    for (let count = 0; count < effects.length; count++) {
      if (count === 0 ? !beforeFirst : !survivesCrash(effects[count - 1])) continue;
      const done = effects.slice(0, count);
      const after = crashed(storeAfter(this.states.state(state).store, done));
      const { id } = this.states.classify(this.states.nodeOf(state), after);
      steps.push(this.#add({ state, event, effects: done, undone: effects.slice(count) }, id));
    }
    this.#interrupted[step] = steps;
    return steps;
  }

  /** Finds events that were possible but never had an effect. `deliveries` is true if no delivery had one. */
  unusedEvents(): { readonly deliveries: boolean; readonly scenario: readonly ScenarioEvent[] } {
    const used = new Set(
      this.#records.filter((_, step) => this.packed.hasEffect(step)).map(({ event }) => event),
    );
    const isUnused = (id: number): boolean =>
      !used.has(id) && this.#records.some(({ event }) => event === id);
    const hasDelivery = [...used].some((event) => this.#events.get(event).type === 'deliver');
    return {
      deliveries: this.envelopes.size > 0 && !hasDelivery,
      scenario: this.#model.scenario.filter((_, i) => isUnused(this.#scenario[i] as number)),
    };
  }

  describe(step: number): Step {
    const { state, event, effects, undone } = this.#records[step] as StepRecord;
    const described = { node: this.states.nodeOf(state), event: this.#events.get(event), effects };
    return undone === undefined ? described : { ...described, undone };
  }

  /** Returns an id that is the same for steps with the same node, event and effects. */
  signature(step: number): number {
    const known = this.#signatures[step];
    if (known !== undefined) return known;
    const { event } = this.#records[step] as StepRecord;
    const signature = this.#signatureIds.id(`${event} ${keyOf(this.describe(step))}`, undefined);
    this.#signatures[step] = signature;
    return signature;
  }

  /** Returns the id of what the node shows in this state. */
  view(state: number): number {
    const known = this.#views[state];
    if (known !== undefined) return known;
    const shown = this.states.state(state);
    const value = this.runner.inspect(this.states.nodeOf(state), shown);
    const options = { order: 'sorted', frozen: 'values' } as const;
    const key = isUp(shown) ? encodeState(value, this.runner.constants, options) : 'down';
    const view = this.#viewValues.id(key, value);
    this.#views[state] = view;
    return view;
  }

  viewValue(view: number): unknown {
    return this.#viewValues.get(view);
  }

  /** Whether the table agrees with these consecutive steps of a real node, as far as it knows them. */
  agreesWith(start: number, steps: readonly Step[]): boolean {
    let state = start;
    for (const { node, event, effects, undone } of steps) {
      if (event.type === 'drop') continue;
      const step = this.#steps.get(state, this.#eventId(node, event));
      if (step < 0 || undone !== undefined) break;
      const { durable } = storeAfter(this.states.state(state).store, effects);
      state = this.packed.next(step);
      const hasSameDisk = keyOf(durable) === keyOf(this.states.state(state).store.durable);
      if (!hasSameDisk || !this.#hasOutput(step, effects)) return false;
    }
    return true;
  }

  #eventId(node: NodeId, event: Event): number {
    return this.#events.id(keyOfEvent(this.#model, node, event), event);
  }

  #step(state: number, event: number): number {
    const known = this.#steps.get(state, event);
    return known >= 0 ? known : this.#compute(state, event);
  }

  #compute(state: number, event: number): number {
    const { effects, next } = this.#runFirst(state, event);
    const step = this.#add({ state, event, effects, undone: undefined }, next.id);
    this.#steps.add(state, event, step);
    const steps = this.#stepsFrom[state];
    if (steps === undefined) this.#stepsFrom[state] = [step];
    else steps.push(step);
    const reached = [next];
    const variants = Math.min(MAX_VARIANTS, this.states.variants(state).length);
    for (let variant = 1; variant < variants; variant++) reached.push(this.#checkVariant(step, variant));
    // A new insertion order of a known state must agree with all of its steps. `reached` grows in this loop.
    for (const { id, variant, isNew } of reached) {
      if (!isNew || variant === 0 || variant >= MAX_VARIANTS) continue;
      for (const other of this.#stepsFrom[id] ?? []) reached.push(this.#checkVariant(other, variant));
    }
    return step;
  }

  /** If the handler throws, the event counts as ignored from then on, so that the search can continue. */
  #runFirst(state: number, event: number): Outcome {
    try {
      return this.#run(state, 0, event);
    } catch (error) {
      this.#steps.add(state, event, this.#add({ state, event, effects: [], undone: undefined }, state));
      throw error;
    }
  }

  /** Returns the state after a step from another insertion order. Throws `OrderMatters` if the step differs. */
  #checkVariant(step: number, variant: number): Classified {
    const { state, event } = this.#records[step] as StepRecord;
    try {
      const { next, effects } = this.#run(state, variant, event);
      if (next.id === this.packed.next(step) && this.#hasOutput(step, effects)) return next;
    } catch (error) {
      if (!(error instanceof HandlerFailure)) throw error;
    }
    throw new OrderMatters(this.states.nodeOf(state), this.#events.get(event));
  }

  /** Whether the rest of the world can't tell these effects from those of a step. */
  #hasOutput(step: number, effects: readonly Effect[]): boolean {
    return this.#outputKey(effects) === this.#outputKey((this.#records[step] as StepRecord).effects);
  }

  #outputKey(effects: readonly Effect[]): string {
    const keys = effects.filter(({ type }) => type === 'send' || type === 'emit').map((one) => keyOf(one));
    return (this.#ordersSends ? keys : keys.sort()).join();
  }

  #add(record: StepRecord, next: number): number {
    const { state, effects, undone } = record;
    const from = this.states.nodeOf(state);
    const sends: number[] = [];
    for (const effect of effects) {
      if (effect.type === 'send') sends.push(this.envelopes.id(from, effect.to, effect.message));
    }
    const hasEffect = next !== state || sends.length > 0 || effects.some(({ type }) => type === 'emit');
    this.#records.push(record);
    return this.packed.add(next, sends, hasEffect, undone !== undefined);
  }

  #run(state: number, variant: number, event: number): Outcome {
    const node = this.states.nodeOf(state);
    const before = this.states.variants(state)[variant] as NodeState;
    if (event === this.#crashes[node])
      return { effects: [], next: this.states.classify(node, crashed(before.store)) };
    const spare = this.#spares.get(before);
    this.#spares.set(before, undefined);
    const { effects, state: after, instance } = this.runner.run(node, before, this.#events.get(event), spare);
    const next = this.states.classify(node, after, instance);
    if (this.#reusesNodes && next.variant < MAX_VARIANTS) {
      if (this.#spares.size > MAX_SPARES) this.#spares.clear();
      this.#spares.set(this.states.variants(next.id)[next.variant] as NodeState, instance);
    }
    return { effects, next };
  }
}

function survivesCrash(effect: Effect | undefined): boolean {
  return effect?.type === 'send' || effect?.type === 'emit' || effect?.type === 'sync';
}
