import { withBudget } from '../../node/counter.ts';
import { DurableStore } from '../../node/durable-store.ts';
import type { Effect } from '../../node/effect.ts';
import { EffectRecorder } from '../../node/effect-recorder.ts';
import { dispatch } from '../../node/handlers.ts';
import type { NodeId } from '../../node/node.ts';
import { copyState } from '../../node/state/copy.ts';
import { HandlerFailure } from './errors.ts';
import { type NodeState, storeAfter, timersAfter } from './node-state.ts';
import type { InspectableNode, MakeNode } from './setup.ts';
import type { Event } from './step.ts';

/** What a handler did. */
export interface HandlerResult {
  readonly effects: readonly Effect[];
  readonly state: NodeState;
}

/** A call of a node's handler. `instance` is changed; without one, the node is created first. */
export interface HandlerCall {
  readonly node: NodeId;
  readonly instance: InspectableNode | undefined;
  readonly before: NodeState;
  readonly event: Event;
}

export interface HandlerRunnerOptions {
  readonly nodes: number;
  readonly make: MakeNode;
  /** What the events of type `scenario` do. */
  readonly scenario: ReadonlyMap<Event, (node: InspectableNode) => void>;
  /** Further immutable objects that nodes can hold. */
  readonly constants?: Iterable<object>;
}

/** What `env.now()` and `env.random()` always return. */
export const READINGS = { now: 0, random: 0.5 } as const;

/** Runs the code of nodes. */
export class HandlerRunner {
  handlerRuns = 0;
  /** Those of `READINGS` that a node has used. */
  readonly readings = new Set<keyof typeof READINGS>();
  readonly #options: HandlerRunnerOptions;
  readonly #constants: Set<object>;
  readonly #recorders: readonly EffectRecorder[];
  /** The storage of the node whose handler runs. */
  #store = new DurableStore();
  #onEffect: (() => void) | undefined;

  constructor(options: HandlerRunnerOptions) {
    this.#options = options;
    this.#constants = new Set(options.constants);
    const nodes = Array.from({ length: options.nodes }, (_, id) => id);
    this.#recorders = nodes.map((id) => this.#recorder(id, nodes));
  }

  /** Objects that stand for themselves in a node's state, such as its `Env`. */
  get constants(): ReadonlySet<object> {
    return this.#constants;
  }

  /** Throws `HandlerFailure`. */
  run(call: HandlerCall): HandlerResult {
    const { node, event } = call;
    this.handlerRuns++;
    try {
      return this.#invoke(call);
    } catch (error) {
      throw new HandlerFailure(node, event, error);
    }
  }

  /** Repeats a call and returns the stack of each effect. */
  effectStacks(call: HandlerCall): readonly string[] {
    const errors: Error[] = [];
    this.#onEffect = () => errors.push(new Error());
    try {
      this.#invoke(call);
    } catch {
      // The search reports a handler that fails when it is repeated.
    } finally {
      this.#onEffect = undefined;
    }
    return errors.map(({ stack }) => stack ?? '');
  }

  /** Returns what `inspect()` of the node returns. Throws `HandlerFailure`. */
  inspect(node: NodeId, instance: InspectableNode): unknown {
    try {
      // On a copy, so that inspect() can't change the node.
      const copy = copyState(instance, this.#constants);
      return copyState(
        withBudget(() => copy.inspect?.()),
        this.#constants,
        'inspect()',
      );
    } catch (error) {
      throw new HandlerFailure(node, 'inspect', error);
    }
  }

  #invoke({ node, instance: existing, before, event }: HandlerCall): HandlerResult {
    this.#store = before.store;
    const recorder = this.#recorders[node] as EffectRecorder;
    const instance = existing ?? withBudget(() => this.#options.make(recorder.env));
    const effects = recorder.invoke(() => this.#handle(instance, event));
    const fired = event.type === 'timer' ? event.name : undefined;
    const pending = before.timers.filter(({ name }) => name !== fired);
    const store = storeAfter(before.store, effects);
    return { effects, state: { node: instance, store, timers: timersAfter(pending, effects) } };
  }

  #handle(instance: InspectableNode, event: Event): void {
    if (event.type === 'scenario') this.#options.scenario.get(event)?.(instance);
    else if (event.type !== 'crash' && event.type !== 'drop') dispatch(instance, event);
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
