import { DurableStore } from '../../node/durable-store.ts';
import type { Effect } from '../../node/effect.ts';
import { handlerFor } from '../../node/handlers.ts';
import type { NodeId } from '../../node/node.ts';
import { withOutput } from '../../node/output.ts';
import { encodeState } from '../../node/state/encode.ts';
import { stateOf } from '../../sim/traces/step-details.ts';
import { Envelopes } from '../networks/envelopes.ts';
import { Interner, keyOf } from '../tables/interner.ts';
import { PairTable } from '../tables/pair-table.ts';
import { HandlerFailure, NonDeterminism, OrderMatters } from './errors.ts';
import { type HandlerCall, type HandlerResult, HandlerRunner } from './handler-runner.ts';
import { crashed, type NodeState, type PendingTimer, storeAfter } from './node-state.ts';
import { NodeStates, type StateOrder } from './node-states.ts';
import { PackedSteps } from './packed-steps.ts';
import type { InspectableNode, MakeNode, ScenarioEvent } from './setup.ts';
import type { EffectDetails, Event, Step } from './step.ts';

export interface StepTableOptions {
  readonly nodes: number;
  readonly make: MakeNode;
  readonly scenario: readonly ScenarioEvent[];
  readonly order: StateOrder;
  /** Further immutable objects that nodes can hold. */
  readonly constants?: Iterable<object>;
  /** Whether the order in which a handler sends matters: to an observer, in a crash, or on an ordered network. */
  readonly ordersSends: boolean;
  /** For a debugger: don't repeat handlers to find non-determinism or the places of effects. */
  readonly runsOnce?: boolean;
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

interface Variant {
  readonly state: number;
  readonly variant: number;
}

/** The first handler runs are all done twice to find non-determinism, later ones only one time in ten. */
const ALWAYS_TWICE = 1_000;

/** A state can have hundreds of insertion orders. Code that depends on them usually does so in the first few. */
const MAX_VARIANTS = 4;
/** Of one step in a trace. */
const MAX_PRINTS = 1_000;

/**
 * Maps the state of a node and an event to a step. Code of a node runs only when a pair is new. States, events, envelopes
 * and steps are given by their ids.
 */
export class StepTable {
  readonly runner: HandlerRunner;
  readonly states: NodeStates;
  readonly envelopes = new Envelopes();
  readonly packed = new PackedSteps();
  readonly #options: StepTableOptions;
  readonly #events = new Interner<Event>();
  readonly #start: number;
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
  /** Insertion orders that were not checked. */
  readonly #skipped: Variant[] = [];
  /** By step. */
  readonly #interrupted: (readonly number[] | undefined)[] = [];
  readonly #signatures: (number | undefined)[] = [];
  readonly #signatureIds = new Interner<undefined>();
  /** By state: the id of what the node shows. */
  readonly #views: (number | undefined)[] = [];
  readonly #viewValues = new Interner<unknown>();

  constructor(options: StepTableOptions) {
    this.#options = options;
    this.#start = this.#events.id('start', { type: 'start', again: false });
    this.#crash = this.#events.id('crash', { type: 'crash' });
    this.#restart = this.#events.id('restart', { type: 'start', again: true });
    const scenario = new Map<Event, (node: InspectableNode) => void>();
    this.#scenario = options.scenario.map((event, i) => {
      if ('request' in event) {
        const { client, request } = event;
        return this.#events.id(`scenario ${i}`, { type: 'request', client, request });
      }
      const named: Event = { type: 'scenario', name: event.name };
      scenario.set(named, (node) => event.run(node));
      return this.#events.id(`scenario ${i}`, named);
    });
    this.runner = new HandlerRunner({ ...options, scenario });
    this.states = new NodeStates(this.runner.constants, options.order);
  }

  start(node: NodeId): number {
    const none: NodeState = { node: undefined, store: new DurableStore(), timers: [] };
    return this.#step(this.states.classify(node, none).id, this.#start);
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
    const hasDelivery = [...used].some((event) => this.#events.get(event).type === 'deliver');
    return {
      deliveries: this.envelopes.size > 0 && !hasDelivery,
      scenario: this.#options.scenario.filter((_, i) => !used.has(this.#scenario[i] as number)),
    };
  }

  describe(step: number): Step {
    const { state, event, effects, undone } = this.#records[step] as StepRecord;
    const described = { node: this.states.nodeOf(state), event: this.#events.get(event), effects };
    return undone === undefined ? described : { ...described, undone };
  }

  /** Runs the handler again to find out what `describe` doesn't say. */
  detailsOf(step: number): EffectDetails {
    const { state, event } = this.#records[step] as StepRecord;
    const known = this.#events.get(event);
    const { node, store } = this.states.state(this.packed.next(step));
    const handler = known.type === 'drop' ? undefined : handlerFor(node, known);
    const prints: string[] = [];
    const repeat = (): readonly string[] => this.runner.effectStacks(this.#call(state, 0, event));
    const isRepeated = known.type !== 'crash' && this.#options.runsOnce !== true;
    const stacks = isRepeated ? withOutput((line) => void prints.push(line), repeat) : [];
    return {
      ...(handler === undefined ? {} : { handler }),
      stacks,
      ...(prints.length > 0 && { prints: prints.slice(0, MAX_PRINTS) }),
      state: stateOf(node, store, this.runner.constants),
    };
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
    const { node } = this.states.state(state);
    const value = node === undefined ? undefined : this.runner.inspect(this.states.nodeOf(state), node);
    const options = { order: 'sorted', frozen: 'values', where: 'inspect()' } as const;
    const key = node === undefined ? 'down' : encodeState(value, this.runner.constants, options);
    const view = this.#viewValues.id(key, value);
    this.#views[state] = view;
    return view;
  }

  viewValue(view: number): unknown {
    return this.#viewValues.get(view);
  }

  /**
   * Repeats old handler runs: all starts and one in ten others. The results differ if code keeps state outside of its node, such as in a
   * variable of its module. Throws `NonDeterminism`.
   */
  recheck(): void {
    for (let step = 0; step < this.#records.length; step++) {
      const { state, event, effects, undone } = this.#records[step] as StepRecord;
      const isStart = event === this.#start || event === this.#restart;
      if (event === this.#crash || undone !== undefined || (!isStart && step % 10 !== 0)) continue;
      const again = this.#run(state, 0, event);
      if (this.#isSame(step, this.#classify(state, event, again.state).id, again.effects)) continue;
      this.#expectSame(state, event, { effects, state: this.states.state(this.packed.next(step)) }, again);
    }
  }

  #step(state: number, event: number): number {
    const known = this.#steps.get(state, event);
    return known >= 0 ? known : this.#compute(state, event);
  }

  #compute(state: number, event: number): number {
    const outcome = this.#run(state, 0, event);
    const isSampled = this.runner.handlerRuns <= ALWAYS_TWICE || this.runner.handlerRuns % 10 === 0;
    if (isSampled && this.#options.runsOnce !== true) {
      this.#expectSame(state, event, outcome, this.#run(state, 0, event));
    }
    const newVariants: Variant[] = [];
    const next = this.#nextState(state, event, outcome, newVariants);
    const step = this.#add({ state, event, effects: outcome.effects, undone: undefined }, next);
    this.#steps.add(state, event, step);
    const steps = this.#stepsFrom[state];
    if (steps === undefined) this.#stepsFrom[state] = [step];
    else steps.push(step);
    const variants = Math.min(MAX_VARIANTS, this.states.variants(state).length);
    for (let variant = 1; variant < variants; variant++) {
      this.#checkVariant({ state, variant }, step, newVariants);
    }
    // `newVariants` grows in this loop.
    for (const found of newVariants) {
      for (const other of this.#stepsFrom[found.state] ?? []) this.#checkVariant(found, other, newVariants);
    }
    return step;
  }

  /** Checks the insertion orders that were skipped. Throws `OrderMatters`. */
  checkSkipped(): void {
    for (let variant = this.#skipped.pop(); variant !== undefined; variant = this.#skipped.pop()) {
      for (const step of this.#stepsFrom[variant.state] ?? [])
        this.#checkVariant(variant, step, this.#skipped);
    }
  }

  /** Throws `OrderMatters` if another insertion order of a state behaves differently in a step. */
  #checkVariant({ state, variant }: Variant, step: number, newVariants: Variant[]): void {
    const { event } = this.#records[step] as StepRecord;
    const outcome = this.#run(state, variant, event);
    const next = this.#nextState(state, event, outcome, newVariants);
    if (this.#isSame(step, next, outcome.effects)) return;
    throw new OrderMatters(this.states.nodeOf(state), this.#events.get(event));
  }

  /** Returns the state after an outcome. Adds it to `newVariants` if only its insertion order is new. */
  #nextState(state: number, event: number, outcome: HandlerResult, newVariants: Variant[]): number {
    const { id, variant, isNew } = this.#classify(state, event, outcome.state);
    if (isNew && variant > 0)
      (variant < MAX_VARIANTS ? newVariants : this.#skipped).push({ state: id, variant });
    return id;
  }

  #classify(state: number, event: number, after: NodeState) {
    const node = this.states.nodeOf(state);
    try {
      return this.states.classify(node, after);
    } catch (error) {
      throw new HandlerFailure(node, this.#events.get(event), error);
    }
  }

  /** Whether the rest of the world can't tell an outcome from that of a step. */
  #isSame(step: number, next: number, effects: readonly Effect[]): boolean {
    const before = (this.#records[step] as StepRecord).effects;
    return next === this.packed.next(step) && this.#outputKey(effects) === this.#outputKey(before);
  }

  #outputKey(effects: readonly Effect[]): string {
    const keys = effects.filter(({ type }) => type === 'send' || type === 'emit').map((one) => keyOf(one));
    return (this.#options.ordersSends ? keys : keys.sort()).join();
  }

  /** Throws `NonDeterminism` if two outcomes of the same handler run differ. */
  #expectSame(state: number, event: number, first: HandlerResult, second: HandlerResult): void {
    const node = this.states.nodeOf(state);
    const what = this.#events.get(event);
    const encode = (outcome: HandlerResult) =>
      encodeState(outcome.state.node, this.runner.constants, { order: 'kept', frozen: 'values' });
    try {
      if (encode(first) === encode(second) && keyOf(first.effects) === keyOf(second.effects)) return;
    } catch (error) {
      throw new HandlerFailure(node, what, error);
    }
    throw new NonDeterminism(node, what);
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

  #run(state: number, variant: number, event: number): HandlerResult {
    if (event === this.#crash) return { effects: [], state: crashed(this.states.state(state).store) };
    return this.runner.run(this.#call(state, variant, event));
  }

  #call(state: number, variant: number, event: number): HandlerCall {
    return {
      node: this.states.nodeOf(state),
      instance: this.states.instance(state, variant),
      before: this.states.variants(state)[variant] as NodeState,
      event: this.#events.get(event),
    };
  }
}

function survivesCrash(effect: Effect | undefined): boolean {
  return effect?.type === 'send' || effect?.type === 'emit' || effect?.type === 'sync';
}
