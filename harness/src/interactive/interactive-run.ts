import { type Choice, choicesOfStep, formatChoice, jsonOf } from '../explore/choice.ts';
import { type Move, makeMove } from '../explore/moves.ts';
import {
  boundsOf,
  hasCrashes,
  invariantsOf,
  type Setup,
  type Stage,
  systemOptionsOf,
} from '../explore/stage.ts';
import { NodeSystem } from '../explore/worlds/node-system.ts';
import { Property } from '../explore/worlds/property.ts';
import type { NetworkStep, Step } from '../explore/worlds/step.ts';
import type { Snapshot } from '../node/state/snapshot.ts';
import { stateOf } from '../sim/traces/step-details.ts';
import { type JsonValue, toJson } from '../sim/traces/trace.ts';
import { type SearchReport, ViolationSearch } from './violation-search.ts';

/** An immutable position in an interactive run. */
export interface Position {
  readonly world: Int32Array;
  readonly steps: readonly (Step | NetworkStep)[];
}

/** What the page shows of a position. */
export interface PositionView {
  readonly nodes: readonly {
    readonly id: number;
    readonly isUp: boolean;
    readonly state: Snapshot;
    readonly timers: readonly { readonly name: string; readonly ms: number }[];
  }[];
  readonly inFlight: readonly {
    readonly from: number;
    readonly to: number;
    readonly message: JsonValue;
    readonly count: number;
  }[];
  /** Requests and events of the scenario that can still happen. */
  readonly events: readonly Extract<Choice, { type: 'request' | 'scenario' }>[];
  /** Whether the nodes are meant to survive crashes. */
  readonly canCrash: boolean;
  /** The invariants. `outcome` is `true`, or says what is wrong. */
  readonly properties: readonly { readonly name: string; readonly outcome: true | string }[];
}

export class ImpossibleChoice extends Error {
  override readonly name = 'ImpossibleChoice';
}

/** Steps through the nodes of an exploration. Its invariants apply, but not its limits of timers, crashes and losses. */
export class InteractiveRun {
  readonly #setup: Setup;
  readonly #stages: readonly Stage[];
  readonly #system: NodeSystem;
  readonly #properties: readonly { readonly name: string; readonly property: Property }[];

  constructor(setup: Setup, stages: readonly Stage[], runsOnce = false) {
    this.#setup = setup;
    this.#stages = stages;
    // Losing and duplicating messages are choices.
    const network = setup.network.kind === 'ordered' ? ORDERED : UNORDERED;
    const options = {
      ...systemOptionsOf(setup, stages),
      network,
      order: 'kept',
      crashes: true,
      runsOnce,
    } as const;
    this.#system = new NodeSystem(options, boundsOf(setup, FREE));
    const invariants = new Map(stages.flatMap(invariantsOf).map((one) => [one.name, one]));
    this.#properties = [...invariants.values()].map(({ name, holds }) => ({
      name,
      property: new Property(holds, this.#system),
    }));
  }

  get nodeCount(): number {
    return this.#setup.nodes;
  }

  /** Starts all nodes. */
  start(): Position {
    const steps = this.#system.startNodes();
    const [world] = this.#system.starts;
    if (world === undefined) throw new Error('the started nodes have no world');
    return { world: world.slice(), steps };
  }

  /** Returns the position after a choice. Throws `ImpossibleChoice`, or `HandlerFailure` if a handler throws. */
  after({ world, steps }: Position, choice: Choice): Position {
    const move = this.#moveOf(world, choice);
    const cut = 'crashAfter' in choice ? choice.crashAfter : undefined;
    const moved = move === undefined ? undefined : makeMove(this.#system, world, move, cut);
    if (moved === undefined) {
      const crash = cut === undefined ? '' : ` with a crash after ${cut} effects`;
      throw new ImpossibleChoice(`${formatChoice(choice)} is not possible here${crash}`);
    }
    return { world: moved.world, steps: [...steps, moved.step] };
  }

  view({ world, steps }: Position): PositionView {
    const left = this.#eventsLeft(steps);
    const { states, envelopes, runner } = this.#system.steps;
    const counts = new Map<number, number>();
    for (const envelope of this.#system.envelopesIn(world))
      counts.set(envelope, (counts.get(envelope) ?? 0) + 1);
    return {
      nodes: this.#system.nodes.map((id) => {
        const { node, store, timers } = states.state(world[id] ?? 0);
        return {
          id,
          isUp: node !== undefined,
          state: stateOf(node, store, runner.constants),
          timers: timers.map(({ name, ms }) => ({ name, ms })),
        };
      }),
      inFlight: [...counts].map(([envelope, count]) => {
        const { from, to, message } = envelopes.get(envelope);
        return { from, to, message: toJson(message), count };
      }),
      events: this.#events.filter(({ node }, i) => left[i] !== 0 && this.#system.isUp(world, node)),
      canCrash: hasCrashes(this.#stages),
      properties: this.#properties.map(({ name, property }) => {
        const outcome = property.evaluate(world);
        return { name, outcome: outcome === false ? `${name} does not hold` : outcome };
      }),
    };
  }

  /** Starts a search for the nearest violation, with the faults of the exploration. Making a choice invalidates it. */
  search(
    { world, steps }: Position,
    breaksRule: (steps: readonly (Step | NetworkStep)[]) => boolean,
  ): { readonly search: ViolationSearch; readonly limits: Pick<SearchReport, 'maxTimers' | 'maxCrashes'> } {
    const bounds = boundsOf(this.#setup, Object.assign({}, ...this.#stages));
    const { maxTimers, maxCrashes } = bounds;
    this.#system.restartFrom([world], {
      ...bounds,
      links: () => true,
      // A message that never arrives is as good as lost, unless messages arrive in order.
      maxDrops: this.#setup.network.kind === 'ordered' ? bounds.maxDrops : 0,
      maxEvents: this.#eventsLeft(steps),
    });
    const search = new ViolationSearch(this.#system, {
      inWorld: (next) => this.#properties.some(({ property }) => property.evaluate(next) !== true),
      inSteps: (more) => breaksRule([...steps, ...more]),
    });
    return {
      search,
      limits: {
        ...(maxTimers === Number.POSITIVE_INFINITY ? {} : { maxTimers }),
        ...(maxCrashes === Number.POSITIVE_INFINITY ? {} : { maxCrashes }),
      },
    };
  }

  /** How often each event of the scenario can still happen. Its properties may not hold if one happens more often. */
  #eventsLeft(steps: Position['steps']): readonly number[] {
    const made = steps.flatMap((step) => ('network' in step ? [] : choicesOfStep(step)));
    return (this.#setup.events ?? []).map(({ times = 1 }, i) =>
      Math.max(0, times - made.filter((choice) => isSame(choice, this.#events[i])).length),
    );
  }

  /** The events of the scenario, in its order. */
  get #events(): PositionView['events'] {
    return (this.#setup.events ?? []).map((event) =>
      'request' in event
        ? { type: 'request', node: event.node, client: event.client, request: jsonOf(event.request) }
        : { type: 'scenario', node: event.node, name: event.name },
    );
  }

  #moveOf(world: Int32Array, choice: Choice): Move | undefined {
    switch (choice.type) {
      case 'deliver':
      case 'duplicate':
      case 'drop': {
        const wanted = JSON.stringify(choice.message);
        const envelope = this.#system.envelopesIn(world).find((one) => {
          const { from, to, message } = this.#system.steps.envelopes.get(one);
          return from === choice.from && to === choice.to && JSON.stringify(toJson(message)) === wanted;
        });
        return envelope === undefined ? undefined : { type: choice.type, envelope };
      }
      case 'scenario':
      case 'request': {
        const event = this.#events.findIndex((one) => isSame(choice, one));
        return event < 0 ? undefined : { type: 'scenario', node: choice.node, event };
      }
      case 'timer':
        return { type: 'timer', node: choice.node, name: choice.name };
      case 'crash':
      case 'restart':
        return { type: choice.type, node: choice.node };
    }
  }
}

const ORDERED = { kind: 'ordered', loses: true } as const;
const UNORDERED = { kind: 'unordered', duplicates: false, loses: true } as const;
const FREE: Stage = { crashes: { max: Number.POSITIVE_INFINITY } };

/** Whether a choice is this event, with or without a crash. */
function isSame(choice: Choice, event: Choice | undefined): boolean {
  return JSON.stringify({ ...choice, crashAfter: undefined }) === JSON.stringify(event);
}
