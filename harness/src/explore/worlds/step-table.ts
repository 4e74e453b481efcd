import type { Effect } from '../../node/effect.ts';
import type { NodeId } from '../../node/node.ts';
import { encodeState } from '../../node/state/encode.ts';
import { Envelopes } from '../networks/envelopes.ts';
import { Interner, keyOf } from '../tables/interner.ts';
import { PairTable } from '../tables/pair-table.ts';
import { HandlerFailure, HiddenState, OrderMatters } from './errors.ts';
import { HandlerRunner } from './handler-runner.ts';
import type { Model } from './model.ts';
import { crashed, isUp, type NodeState, type PendingTimer, storeAfter } from './node-state.ts';
import { type Classified, NodeStates, type StateOrder } from './node-states.ts';
import { PackedSteps } from './packed-steps.ts';
import type { InspectableNode, ScenarioEvent } from './setup.ts';
import type { Event, Step } from './step.ts';

/** The shortcuts that a table takes. It tests them as it goes, and throws `OrderMatters` or `HiddenState` if one doesn't suit the code. */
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

/** The first steps are all repeated on a new node to find hidden state, later ones only one time in ten. */
const ALWAYS_TWICE = 500;

/** A state can have hundreds of insertion orders. Code that depends on them usually does so in the first few. */
const MAX_VARIANTS = 4;
const MAX_SPARES = 10_000;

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
  readonly #crash: number;
  readonly #restart: number;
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
    this.#crash = this.#events.id('crash', { type: 'crash' });
    this.#restart = this.#events.id('restart', { type: 'start', again: true });
    this.#scenario = model.events.map((event, i) => this.#events.id(`scenario ${i}`, event));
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
      const { from, message } = this.envelopes.get(envelope);
      event = this.#events.id(`deliver ${envelope}`, { type: 'deliver', from, message });
      this.#deliveries[envelope] = event;
    }
    return this.#step(state, event);
  }

  fire(state: number, { name }: PendingTimer): number {
    return this.#step(state, this.#events.id(`timer ${name}`, { type: 'timer', name }));
  }

  /** `event` is an index of the scenario. */
  scenario(state: number, event: number): number {
    return this.#step(state, this.#scenario[event] as number);
  }

  crash(state: number): number {
    return this.#step(state, this.#crash);
  }

  restart(state: number): number {
    return this.#step(state, this.#restart);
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

  /** Repeats one in ten old steps. They differ if nodes have since changed the modules that they share. Throws `HiddenState`. */
  recheck(): void {
    for (let step = 0; step < this.#records.length; step += 10) this.#repeat(step);
  }

  #step(state: number, event: number): number {
    const known = this.#steps.get(state, event);
    return known >= 0 ? known : this.#compute(state, event);
  }

  #compute(state: number, event: number): number {
    const { effects, next } = this.#runFirst(state, event);
    const step = this.#add({ state, event, effects, undone: undefined }, next.id);
    this.#steps.add(state, event, step);
    if (step < ALWAYS_TWICE || step % 10 === 5) this.#repeat(step);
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

  /** Throws `HiddenState` if a new node doesn't do what a reused one did in a step. */
  #repeat(step: number): void {
    const { state, undone } = this.#records[step] as StepRecord;
    if (!this.#reusesNodes || undone !== undefined) return;
    this.#spares.set(this.states.state(state), undefined);
    if (this.#runAgain(step, 0) === undefined) throw new HiddenState();
  }

  /** Returns the state after a step from another insertion order. Throws `OrderMatters` if the step differs. */
  #checkVariant(step: number, variant: number): Classified {
    const next = this.#runAgain(step, variant);
    if (next !== undefined) return next;
    const { node, event } = this.describe(step);
    throw new OrderMatters(node, event);
  }

  /** Runs a step again. Returns the next state, or `undefined` if the rest of the world could tell the two runs apart. */
  #runAgain(step: number, variant: number): Classified | undefined {
    const { state, event, effects } = this.#records[step] as StepRecord;
    try {
      const again = this.#run(state, variant, event);
      const isSame =
        again.next.id === this.packed.next(step) &&
        this.#outputKey(again.effects) === this.#outputKey(effects);
      return isSame ? again.next : undefined;
    } catch (error) {
      if (error instanceof HandlerFailure) return undefined;
      throw error;
    }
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
    if (event === this.#crash)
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
