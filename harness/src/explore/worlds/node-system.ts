import type { NodeId } from '../../node/node.ts';
import type { Envelope } from '../networks/envelopes.ts';
import type { Network } from '../networks/network.ts';
import { OrderedNetwork } from '../networks/ordered-network.ts';
import { UnorderedNetwork } from '../networks/unordered-network.ts';
import type { TransitionSystem } from '../search/transition-system.ts';
import { doubled } from '../tables/doubled.ts';
import { type Bounds, CRASH, DROP, EventBudget, FIRST_EVENT, TIMER } from './event-budget.ts';
import type { Model } from './model.ts';
import { isUp, nextTimers, type PendingTimer } from './node-state.ts';
import { indexOfObserver, type ObserverStates, statesOf } from './observer.ts';
import type { PackedSteps } from './packed-steps.ts';
import type { WorldReader } from './property.ts';
import type { Step } from './step.ts';
import { StepTable, type TableMode } from './step-table.ts';
import type { World } from './world.ts';

/** Integers of a transition: step, removed envelope, kind of event that has a limit, node. */
const STRIDE = 4;
const NONE = -1;

const UNKNOWN = 0;
const UP = 1;
const DOWN = 2;

/**
 * Nodes with a network, as a transition system. A world consists of ids: the state of each node, the event budget, the state
 * of each observer, and the network.
 */
export class NodeSystem implements TransitionSystem, WorldReader {
  readonly nodes: readonly NodeId[];
  readonly steps: StepTable;
  readonly starts: readonly Int32Array[];
  readonly #model: Model;
  readonly #packed: PackedSteps;
  readonly #network: Network;
  readonly #observers: readonly ObserverStates[];
  /** Indices in a world. */
  readonly #budgetAt: number;
  readonly #observersAt: number;
  readonly #bounds: Bounds;
  readonly #budget: EventBudget;
  /** How many envelopes the network knows. */
  #registered = 0;
  /** By state of a node: `UP`, `DOWN` or `UNKNOWN`. */
  #isUp: Uint8Array = new Uint8Array(1024);
  /** By state of a node: the timers that can fire. */
  readonly #timers: (readonly PendingTimer[] | undefined)[] = [];
  /** By node: its events of the scenario. */
  readonly #eventsOf: readonly (readonly number[])[];
  /** The world of the last call of `enabled`, and its transitions. */
  #world: Int32Array = new Int32Array(0);
  #transitions = new Int32Array(STRIDE * 64);
  #count = 0;
  /** The world that `next` returns. */
  #next: Int32Array;

  constructor(model: Model, bounds: Bounds, start: World, mode: TableMode) {
    this.#model = model;
    const { nodes: count, network, observers, scenario } = model;
    this.nodes = Array.from({ length: count }, (_, id) => id);
    this.#eventsOf = this.nodes.map((id) => scenario.flatMap(({ node }, i) => (node === id ? [i] : [])));
    this.#observers = observers.map((one, i) => statesOf(one, start.observed[i]));
    this.#budgetAt = count;
    this.#observersAt = count + 1;
    const networkAt = this.#observersAt + observers.length;
    this.steps = new StepTable(model, mode);
    this.#packed = this.steps.packed;
    const { envelopes } = this.steps;
    this.#network =
      network.kind === 'ordered'
        ? new OrderedNetwork(envelopes, count, networkAt)
        : new UnorderedNetwork(envelopes, count, networkAt, network.duplicates);
    this.#next = new Int32Array(networkAt + this.#network.length);
    this.#bounds = bounds;
    this.#budget = new EventBudget(bounds);
    this.#network.setLinks(bounds.links);
    this.starts = [this.#pack(start)];
  }

  enabled(world: Int32Array): number {
    this.#world = world;
    this.#count = 0;
    this.#addDeliveries();
    if (this.#hasLocalSteps) {
      for (let node = 0; node < this.nodes.length; node++) this.#addLocalSteps(node, world[node] as number);
    }
    if (this.#model.network.loses === true && this.#isAllowed(DROP)) this.#addDrops();
    return this.#count;
  }

  next(k: number): Int32Array {
    const world = this.#world;
    const next = this.#next;
    for (let i = 0; i < world.length; i++) next[i] = world[i] as number;
    for (let i = world.length; i < next.length; i++) next[i] = 0;
    const index = k * STRIDE;
    const step = this.#transitions[index] as number;
    const envelope = this.#transitions[index + 1] as number;
    const kind = this.#transitions[index + 2] as number;
    if (envelope !== NONE) this.#network.remove(next, envelope);
    if (kind !== NONE) this.#countEvent(kind);
    if (step === NONE) return next;
    if (this.#packed.isInterrupted(step)) this.#countEvent(CRASH);
    this.#apply(this.#transitions[index + 3] as number, step);
    return this.#next;
  }

  /** Describes the `k`-th transition. */
  describe(k: number): Step {
    const step = this.#transitions[k * STRIDE] as number;
    return step === NONE
      ? this.#describeDrop(this.#transitions[k * STRIDE + 1] as number)
      : this.steps.describe(step);
  }

  #describeDrop(envelope: number): Step {
    const { from, to, message } = this.steps.envelopes.get(envelope);
    return { node: to, event: { type: 'drop', from, message }, effects: [] };
  }

  valueId(world: Int32Array, variable: number): number {
    if (variable < this.nodes.length) return this.steps.view(world[variable] as number);
    return world[variable + 1] as number;
  }

  value(world: Int32Array, variable: number): unknown {
    const id = this.valueId(world, variable);
    if (variable < this.nodes.length) return this.steps.viewValue(id);
    return this.#observers[variable - this.nodes.length]?.state(id);
  }

  isUp(world: Int32Array, node: NodeId): boolean {
    return this.#isUpIn(world[node] as number);
  }

  variableOf(observer: string): number {
    return this.nodes.length + indexOfObserver(this.#model.observers, observer);
  }

  inFlight(world: Int32Array): readonly Envelope[] {
    return this.#network.inFlight(world).map((id) => this.steps.envelopes.get(id));
  }

  /** Writes the first world as ids. */
  #pack({ nodes, counts, inFlight }: World): Int32Array {
    this.#next.set([
      ...nodes.map((state, node) => this.steps.addState(node, state)),
      this.#budget.id(counts),
      ...this.#observers.map(({ start }) => start),
    ]);
    for (const { from, to, message } of inFlight) {
      const envelope = this.steps.envelopes.id(from, to, message);
      this.#registerEnvelopes();
      this.#next = this.#network.add(this.#next, envelope);
    }
    return this.#next.slice();
  }

  /** Whether anything but deliveries and losses can happen. */
  get #hasLocalSteps(): boolean {
    const { maxTimers, maxEvents, crashing, restarts } = this.#bounds;
    return maxTimers > 0 || maxEvents.length > 0 || crashing.length > 0 || restarts;
  }

  /** Whether a node is up in a state. Cached in a typed array, because it is read for each node of each world. */
  #isUpIn(state: number): boolean {
    if (state >= this.#isUp.length) {
      const larger = new Uint8Array(Math.max(state + 1, this.#isUp.length * 2));
      larger.set(this.#isUp);
      this.#isUp = larger;
    }
    if (this.#isUp[state] === UNKNOWN) {
      this.#isUp[state] = isUp(this.steps.states.state(state)) ? UP : DOWN;
    }
    return this.#isUp[state] === UP;
  }

  #addDeliveries(): void {
    const network = this.#network;
    const { to } = this.steps.envelopes;
    const world = this.#world;
    const count = network.findDeliverable(world);
    for (let i = 0; i < count; i++) {
      const envelope = network.found[i] as number;
      const node = to[envelope] as number;
      const state = world[node] as number;
      // Messages wait until the node restarts. Losing them is a separate transition.
      if (this.#model.crashes && !this.#isUpIn(state)) continue;
      const step = this.steps.deliver(state, envelope);
      if (this.#packed.hasEffect(step)) {
        this.#addWithCrashes(node, step, network.removesDelivered ? envelope : NONE, NONE);
      } else if (network.isOrdered) {
        this.#add(node, step, envelope, NONE);
      } else {
        network.ignore(state, envelope);
      }
    }
  }

  /** Adds restarts, timers, events of the scenario, and crashes. */
  #addLocalSteps(node: NodeId, state: number): void {
    if (!this.#isUpIn(state)) {
      if (this.#bounds.restarts) this.#addWithCrashes(node, this.steps.restart(state), NONE, NONE);
      return;
    }
    const timers = this.#timersOf(state);
    for (let i = 0; i < timers.length && this.#isAllowed(TIMER); i++) {
      this.#addIfEffective(node, this.steps.fire(state, timers[i] as PendingTimer), TIMER);
    }
    const events = this.#eventsOf[node] as readonly number[];
    for (let i = 0; i < events.length; i++) {
      const event = events[i] as number;
      if (!this.#isAllowed(FIRST_EVENT + event)) continue;
      this.#addIfEffective(node, this.steps.scenario(state, event), FIRST_EVENT + event);
    }
    if (this.#canCrash(node)) this.#add(node, this.steps.crash(state), NONE, CRASH);
  }

  #addDrops(): void {
    const network = this.#network;
    // With duplication, a lost message is one that is never delivered again.
    if (!network.removesDelivered) return;
    const count = network.findDroppable(this.#world);
    for (let i = 0; i < count; i++) this.#add(0, NONE, network.found[i] as number, DROP);
  }

  #addIfEffective(node: NodeId, step: number, kind: number): void {
    if (this.#packed.hasEffect(step)) this.#addWithCrashes(node, step, NONE, kind);
  }

  /** Adds a step, and its variants with a crash between two effects. */
  #addWithCrashes(node: NodeId, step: number, envelope: number, kind: number): void {
    this.#add(node, step, envelope, kind);
    if (!this.#canCrash(node)) return;
    const losesMessage = this.#network.isOrdered && envelope !== NONE;
    for (const variant of this.steps.interrupted(step, losesMessage))
      this.#add(node, variant, envelope, kind);
  }

  #add(node: NodeId, step: number, envelope: number, kind: number): void {
    this.#registerEnvelopes();
    const index = this.#count++ * STRIDE;
    if (index === this.#transitions.length) this.#transitions = doubled(this.#transitions);
    this.#transitions[index] = step;
    this.#transitions[index + 1] = envelope;
    this.#transitions[index + 2] = kind;
    this.#transitions[index + 3] = node;
  }

  #canCrash(node: NodeId): boolean {
    return this.#model.crashes && this.#bounds.crashing.includes(node) && this.#isAllowed(CRASH);
  }

  #isAllowed(kind: number): boolean {
    return this.#budget.next(this.#world[this.#budgetAt] as number, kind) >= 0;
  }

  #countEvent(kind: number): void {
    const next = this.#next;
    next[this.#budgetAt] = this.#budget.next(next[this.#budgetAt] as number, kind);
  }

  #timersOf(state: number): readonly PendingTimer[] {
    let timers = this.#timers[state];
    if (timers === undefined) {
      timers = nextTimers(this.steps.states.state(state).timers);
      this.#timers[state] = timers;
    }
    return timers;
  }

  /** Registers the envelopes that handlers sent for the first time. */
  #registerEnvelopes(): void {
    const { envelopes } = this.steps;
    while (this.#registered < envelopes.size) this.#network.register(this.#registered++);
  }

  /** Applies a step of `node` to the next world. */
  #apply(node: NodeId, step: number): void {
    const packed = this.#packed;
    let next = this.#next;
    next[node] = packed.next(step);
    const sendCount = packed.sendCount(step);
    for (let i = 0; i < sendCount; i++) next = this.#network.add(next, packed.send(step, i));
    this.#next = next;
    const observers = this.#observers;
    if (observers.length === 0) return;
    const signature = this.steps.signature(step);
    for (let i = 0; i < observers.length; i++) {
      const index = this.#observersAt + i;
      next[index] = (observers[i] as ObserverStates).next(next[index] as number, signature, () =>
        this.steps.describe(step),
      );
    }
  }
}
