import { DurableStore } from '../../node/durable-store.ts';
import { handlerFor } from '../../node/handlers.ts';
import type { NodeId } from '../../node/node.ts';
import { withOutput } from '../../node/output.ts';
import { treeOf } from '../../node/state/read-tree.ts';
import { stateOf } from '../../sim/traces/step-details.ts';
import { keyOfEnvelope } from '../networks/envelopes.ts';
import { CRASH, DROP, FIRST_EVENT, TIMER } from '../worlds/event-budget.ts';
import { type HandlerResult, HandlerRunner } from '../worlds/handler-runner.ts';
import type { Model } from '../worlds/model.ts';
import { crashed, type History, isUp, type NodeState, storeAfter } from '../worlds/node-state.ts';
import { firstState, indexOfObserver, nextState } from '../worlds/observer.ts';
import type { WorldView } from '../worlds/property.ts';
import type { InspectableNode } from '../worlds/setup.ts';
import type { EffectDetails, Event, Step } from '../worlds/step.ts';
import type { SentEnvelope, World } from '../worlds/world.ts';
import { keepsDelivered, type Move } from './moves.ts';

/** A trace keeps so many printed lines of each step. */
const MAX_PRINTS = 1_000;

/**
 * Runs nodes without tables. Each node has its own modules, and has had exactly the events of its run. No states are compared, so what
 * happens here is what the code really does, in whatever style it is written.
 */
export class FreshNodes {
  readonly model: Model;
  readonly runner: HandlerRunner;
  readonly #ids: readonly NodeId[];
  readonly #runsOnce: boolean;
  /** By node: its latest step. A run that continues from there needs no new node. */
  readonly #latest = new Map<NodeId, HandlerResult | undefined>();
  readonly #views = new WeakMap<NodeState, unknown>();

  /** `runsOnce` is for a debugger: handlers aren't repeated to find the places of their effects. */
  constructor(model: Model, runsOnce = false) {
    this.model = model;
    this.runner = new HandlerRunner(model, 'own');
    this.#ids = Array.from({ length: model.nodes }, (_, id) => id);
    this.#runsOnce = runsOnce;
  }

  /** Starts the nodes one after the other. Throws `HandlerFailure`. */
  start(): World {
    let world: World = {
      nodes: this.#ids.map(() => crashed(new DurableStore())),
      inFlight: [],
      observed: this.model.observers.map(firstState),
      counts: Array.from({ length: FIRST_EVENT + this.model.events.length }, () => 0),
      steps: [],
    };
    for (const node of this.#ids) world = this.after(world, { node, event: { type: 'start', again: false } });
    return world;
  }

  /** Returns the world after a move, which must be possible. Throws `HandlerFailure`. */
  after(world: World, move: Move): World {
    const { step, state } = this.#step(world.nodes[move.node] as NodeState, move);
    return {
      nodes: world.nodes.with(move.node, state),
      inFlight: this.#inFlightAfter(world.inFlight, step),
      observed:
        move.event.type === 'drop'
          ? world.observed
          : this.model.observers.map((one, i) => nextState(one, world.observed[i], step)),
      counts: world.counts.map((count, kind) => (this.#isOfKind(step, kind) ? count + 1 : count)),
      steps: world.steps.concat([step]),
    };
  }

  /** Returns a world as properties see it. Its `view` throws `HandlerFailure`. */
  viewOf({ nodes, observed, inFlight }: World): WorldView {
    return {
      nodes: this.#ids,
      view: (node) => {
        const state = nodes[node] as NodeState;
        if (!this.#views.has(state)) this.#views.set(state, this.runner.inspect(node, state));
        return this.#views.get(state);
      },
      isUp: (node) => isUp(nodes[node] as NodeState),
      observed: (name) => observed[indexOfObserver(this.model.observers, name)],
      inFlight: () => inFlight.map(({ from, to, message }) => ({ from, to, message })),
    };
  }

  #step(
    before: NodeState,
    { node, event, crashAfter }: Move,
  ): { readonly step: Step; readonly state: NodeState } {
    if (event.type === 'drop') return { step: { node, event, effects: [] }, state: before };
    if (event.type === 'crash') {
      const state = crashed(before.store);
      return { step: { node, event, effects: [], details: this.#describe(undefined, event, state) }, state };
    }
    const result = this.#run(node, before, event);
    const effects = result.effects.slice(0, crashAfter);
    const undone = result.effects.slice(effects.length);
    const state = undone.length === 0 ? result.state : crashed(storeAfter(before.store, effects));
    const step = undone.length === 0 ? { node, event, effects } : { node, event, effects, undone };
    // Only reports need the details, and finding them takes long.
    let details = this.#runsOnce ? this.#describe(result.instance, event, state) : undefined;
    const get = (): EffectDetails => {
      details ??= this.#repeatForDetails(node, { before, event }, state);
      return details;
    };
    return {
      step: Object.defineProperty(step, 'details', { get, enumerable: true, configurable: true }),
      state,
    };
  }

  #run(node: NodeId, before: NodeState, event: Event): HandlerResult {
    const latest = this.#latest.get(node);
    // A handler that throws can leave the node half changed.
    this.#latest.set(node, undefined);
    const result = this.runner.run(
      node,
      before,
      event,
      latest?.state === before ? latest.instance : undefined,
    );
    this.#latest.set(node, result);
    return result;
  }

  #repeatForDetails(node: NodeId, step: History, after: NodeState): EffectDetails {
    const prints: string[] = [];
    const { instance, stacks } = withOutput(
      (line) => void prints.push(line),
      () => this.runner.repeatWithStacks(node, step),
    );
    return {
      ...this.#describe(instance, step.event, after),
      stacks,
      ...(prints.length > 0 && { prints: prints.slice(0, MAX_PRINTS) }),
    };
  }

  #describe(instance: InspectableNode | undefined, event: Event, after: NodeState): EffectDetails {
    const handler = event.type === 'drop' ? undefined : handlerFor(instance, event);
    // A field such as `members` is state, even while it holds `env.nodes`.
    const hidden = new Set([...this.runner.constants].filter((one) => !Array.isArray(one)));
    return {
      ...(handler !== undefined && { handler }),
      stacks: [],
      ...(instance && { fields: treeOf(instance, hidden) }),
      state: stateOf(isUp(after) ? instance : undefined, after.store, this.runner.constants),
    };
  }

  #inFlightAfter(before: readonly SentEnvelope[], { node, event, effects }: Step): readonly SentEnvelope[] {
    const isKept = keepsDelivered(this.model.network);
    const inFlight = before.slice();
    const indexOf = (key: string): number => inFlight.findIndex((one) => one.key === key);
    if (!isKept && (event.type === 'deliver' || event.type === 'drop'))
      inFlight.splice(indexOf(keyOfEnvelope(event.from, node, event.message)), 1);
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const { to, message } = effect;
      const key = keyOfEnvelope(node, to, message);
      if (!isKept || indexOf(key) < 0) inFlight.push({ from: node, to, message, key });
    }
    return inFlight;
  }

  #isOfKind({ event, undone }: Step, kind: number): boolean {
    if (kind === TIMER) return event.type === 'timer';
    if (kind === CRASH) return event.type === 'crash' || undone !== undefined;
    if (kind === DROP) return event.type === 'drop';
    return event === this.model.events[kind - FIRST_EVENT];
  }
}
