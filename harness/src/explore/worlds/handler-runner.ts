import { withBudget } from '../../node/counter.ts';
import { DurableStore } from '../../node/durable-store.ts';
import type { Effect } from '../../node/effect.ts';
import { EffectRecorder } from '../../node/effect-recorder.ts';
import { dispatch } from '../../node/handlers.ts';
import type { NodeId } from '../../node/node.ts';
import { DISCARD, withOutput } from '../../node/output.ts';
import { HandlerFailure } from './errors.ts';
import type { Model } from './model.ts';
import { type History, type NodeState, storeAfter, timersAfter } from './node-state.ts';
import type { InspectableNode } from './setup.ts';
import type { Event } from './step.ts';

/** What a handler did. */
export interface HandlerResult {
  readonly effects: readonly Effect[];
  readonly state: NodeState;
  /** The node, which is now in that state. */
  readonly instance: InspectableNode;
}

/** What `env.now()` and `env.random()` always return. */
export const READINGS = { now: 0, random: 0.5 } as const;

/**
 * Runs the code of nodes. It never copies a node, because no copy is faithful for all code. To get a node in some state, it makes a new
 * one and gives it the same events.
 */
export class HandlerRunner {
  /** The number of handler calls, including those that rebuild a node. */
  handlerRuns = 0;
  /** Those of `READINGS` that a node has used. */
  readonly readings = new Set<keyof typeof READINGS>();
  readonly #model: Model;
  readonly #modules: 'own' | 'shared';
  readonly #constants: Set<object>;
  readonly #recorders: readonly EffectRecorder[];
  /** The storage of the node whose handler runs. */
  #store = new DurableStore();
  #onEffect: (() => void) | undefined;

  /** Real nodes have their own modules. Shared ones are faster. */
  constructor(model: Model, modules: 'own' | 'shared') {
    this.#model = model;
    this.#modules = modules;
    this.#constants = new Set(model.constants);
    const nodes = Array.from({ length: model.nodes }, (_, id) => id);
    this.#recorders = nodes.map((id) => this.#recorder(id, nodes));
  }

  /** Objects that stand for themselves in a node's state, such as its `Env`. */
  get constants(): ReadonlySet<object> {
    return this.#constants;
  }

  /** Gives an event to a node in the state `before`. If the caller has such a node, that one is changed. Throws `HandlerFailure`. */
  run(node: NodeId, before: NodeState, event: Event, existing?: InspectableNode): HandlerResult {
    const history = { before, event };
    const { instance, effects } = this.#invoke(node, history, existing ?? this.rebuild(node, before));
    const fired = event.type === 'timer' ? event.name : undefined;
    const pending = before.timers.filter(({ name }) => name !== fired);
    const store = storeAfter(before.store, effects);
    return { effects, instance, state: { history, store, timers: timersAfter(pending, effects) } };
  }

  /** Makes a new node in this state, or returns `undefined` if the node is down. Throws `HandlerFailure`. */
  rebuild(node: NodeId, state: NodeState): InspectableNode | undefined {
    const steps: History[] = [];
    for (let step = state.history; step !== undefined; step = step.before.history) steps.push(step);
    return withOutput(DISCARD, () => {
      let instance: InspectableNode | undefined;
      for (const step of steps.reverse()) instance = this.#invoke(node, step, instance).instance;
      return instance;
    });
  }

  /** Repeats a step on a new node, and returns that node with the stack of each effect. */
  repeatWithStacks(
    node: NodeId,
    step: History,
  ): { readonly instance: InspectableNode | undefined; readonly stacks: readonly string[] } {
    const errors: Error[] = [];
    let instance: InspectableNode | undefined;
    try {
      const rebuilt = this.rebuild(node, step.before);
      this.#onEffect = () => errors.push(new Error());
      instance = this.#invoke(node, step, rebuilt).instance;
    } catch {
      // Known endless loops get a smaller budget, so the repetition can throw. Then the report has fewer details.
    } finally {
      this.#onEffect = undefined;
    }
    return { instance, stacks: errors.map(({ stack }) => stack ?? '') };
  }

  /** Returns what `inspect()` returns in this state. It runs on a new node, so it can't affect the search. Throws `HandlerFailure`. */
  inspect(node: NodeId, state: NodeState): unknown {
    const instance = this.rebuild(node, state);
    try {
      return withBudget(() => instance?.inspect?.());
    } catch (error) {
      throw new HandlerFailure(node, 'inspect', error);
    }
  }

  #invoke(
    node: NodeId,
    { before, event }: History,
    existing: InspectableNode | undefined,
  ): Omit<HandlerResult, 'state'> {
    this.handlerRuns++;
    this.#store = before.store;
    const recorder = this.#recorders[node] as EffectRecorder;
    try {
      const instance = existing ?? withBudget(() => this.#make(recorder));
      return { instance, effects: recorder.invoke(() => this.#handle(instance, event)) };
    } catch (error) {
      throw new HandlerFailure(node, event, error);
    }
  }

  #make({ env }: EffectRecorder): InspectableNode {
    const { make, host } = this.#model;
    return this.#modules === 'own' && host !== undefined ? host.withOwnModules(() => make(env)) : make(env);
  }

  #handle(instance: InspectableNode, event: Event): void {
    if (event.type === 'scenario') {
      const entry = this.#model.scenario[this.#model.events.indexOf(event)];
      if (entry !== undefined && 'run' in entry) entry.run(instance);
    } else if (event.type !== 'crash' && event.type !== 'drop') dispatch(instance, event);
  }

  #read(name: keyof typeof READINGS): number {
    this.readings.add(name);
    return READINGS[name];
  }

  #recorder(id: NodeId, nodes: readonly NodeId[]): EffectRecorder {
    const recorder = new EffectRecorder({
      id,
      nodes,
      now: () => this.#read('now'),
      random: () => this.#read('random'),
      stored: (key) => this.#store.get(key),
      onEffect: () => this.#onEffect?.(),
    });
    const { env } = recorder;
    for (const constant of [env, env.storage, env.nodes]) this.#constants.add(constant);
    return recorder;
  }
}
