import { isDeepStrictEqual } from '#host/values';
import { type Choice, formatChoice, jsonOf } from '../explore/choice.ts';
import { FreshNodes } from '../explore/fresh/fresh-nodes.ts';
import type { Move } from '../explore/fresh/moves.ts';
import {
  boundsOf,
  hasCrashes,
  type Invariant,
  invariantsOf,
  modelOf,
  type Setup,
  type Stage,
} from '../explore/stage.ts';
import { FIRST_EVENT } from '../explore/worlds/event-budget.ts';
import { isUp } from '../explore/worlds/node-state.ts';
import type { NetworkStep, Step } from '../explore/worlds/step.ts';
import { forNextStage, type SentEnvelope, type World } from '../explore/worlds/world.ts';
import { formatCount } from '../node/format-count.ts';
import type { Snapshot } from '../node/state/snapshot.ts';
import { type JsonValue, toJson } from '../sim/traces/trace.ts';
import { type SearchReport, ViolationSearch } from './violation-search.ts';

/** An immutable position in an interactive run. */
export interface Position {
  readonly world: World;
  /** The steps of the world, and the duplications between them. */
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
  readonly #nodes: FreshNodes;
  readonly #invariants: readonly Invariant[];

  constructor(setup: Setup, stages: readonly Stage[], runsOnce = false) {
    this.#setup = setup;
    this.#stages = stages;
    // Losing and duplicating messages are choices.
    const network = setup.network.kind === 'ordered' ? ORDERED : UNORDERED;
    this.#nodes = new FreshNodes({ ...modelOf(setup, stages), network, crashes: true }, runsOnce);
    this.#invariants = [...new Map(stages.flatMap(invariantsOf).map((one) => [one.name, one])).values()];
  }

  get nodeCount(): number {
    return this.#setup.nodes;
  }

  /** Starts all nodes. */
  start(): Position {
    const world = this.#nodes.start();
    return { world, steps: world.steps };
  }

  /** Returns the position after a choice. Throws `ImpossibleChoice`, or `HandlerFailure` if a handler throws. */
  after({ world, steps }: Position, choice: Choice): Position {
    const crashAfter = 'crashAfter' in choice ? choice.crashAfter : undefined;
    const impossible = (): never => {
      const crash =
        crashAfter === undefined ? '' : ` with a crash after ${formatCount(crashAfter, 'effect')}`;
      throw new ImpossibleChoice(`${formatChoice(choice)} is not possible here${crash}`);
    };
    if (choice.type === 'duplicate') {
      const { type, from, to } = choice;
      const inFlight = [...world.inFlight, findEnvelope(world, choice) ?? impossible()];
      return { world: { ...world, inFlight }, steps: [...steps, { network: { type, from, to } }] };
    }
    const { node, event } = this.#moveOf(world, choice) ?? impossible();
    const isRunning = isUp(world.nodes[node] ?? impossible());
    if (choice.type !== 'drop' && isRunning === (choice.type === 'restart')) impossible();
    const next = this.#nodes.after(world, { node, event, crashAfter });
    const step = next.steps.at(-1) as Step;
    if (crashAfter !== undefined && step.undone === undefined) impossible();
    return { world: next, steps: [...steps, step] };
  }

  view({ world }: Position): PositionView {
    const view = this.#nodes.viewOf(world);
    const { maxEvents } = boundsOf(this.#setup, {});
    // The properties may not hold if an event happens more often than the scenario says.
    const isLeft = (i: number): boolean => (world.counts[FIRST_EVENT + i] ?? 0) < (maxEvents[i] ?? 0);
    const distinct = new Map(world.inFlight.map((one) => [one.key, one]));
    return {
      nodes: world.nodes.map(({ timers }, id) => ({
        id,
        isUp: view.isUp(id),
        state:
          world.steps.findLast(({ node, event }) => node === id && event.type !== 'drop')?.details?.state ??
          {},
        timers,
      })),
      inFlight: [...distinct.values()].map(({ from, to, message, key }) => {
        const count = world.inFlight.filter((one) => one.key === key).length;
        return { from, to, message: toJson(message), count };
      }),
      events: this.#events.filter(({ node }, i) => isLeft(i) && view.isUp(node)),
      canCrash: hasCrashes(this.#stages),
      properties: this.#invariants.map(({ name, holds }) => {
        const outcome = holds(view);
        return { name, outcome: outcome === false ? `${name} does not hold` : outcome };
      }),
    };
  }

  /** Starts a search for the nearest violation, with the faults of the exploration. */
  search(
    { world, steps }: Position,
    breaksRule: (steps: readonly (Step | NetworkStep)[]) => boolean,
  ): { readonly search: ViolationSearch; readonly limits: Pick<SearchReport, 'maxTimers' | 'maxCrashes'> } {
    const bounds = boundsOf(this.#setup, Object.assign({}, ...this.#stages));
    const { maxTimers, maxCrashes } = bounds;
    // A message that never arrives is as good as lost, unless messages arrive in order.
    const maxDrops = this.#setup.network.kind === 'ordered' ? bounds.maxDrops : 0;
    const task = {
      nodes: this.#nodes,
      start: forNextStage(world),
      bounds: { ...bounds, links: () => true, maxDrops },
      invariants: this.#invariants,
    };
    const search = new ViolationSearch(task, (more) => breaksRule([...steps, ...more]));
    return {
      search,
      limits: {
        ...(maxTimers === Number.POSITIVE_INFINITY ? {} : { maxTimers }),
        ...(maxCrashes === Number.POSITIVE_INFINITY ? {} : { maxCrashes }),
      },
    };
  }

  /** The events of the scenario, in its order. */
  get #events(): PositionView['events'] {
    return (this.#setup.events ?? []).map((event) =>
      'request' in event
        ? { type: 'request', node: event.node, client: event.client, request: jsonOf(event.request) }
        : { type: 'scenario', node: event.node, name: event.name },
    );
  }

  #moveOf(world: World, choice: Exclude<Choice, { type: 'duplicate' }>): Move | undefined {
    switch (choice.type) {
      case 'deliver':
      case 'drop': {
        const sent = findEnvelope(world, choice);
        return (
          sent && { node: sent.to, event: { type: choice.type, from: sent.from, message: sent.message } }
        );
      }
      case 'scenario':
      case 'request': {
        const event = this.#nodes.model.events[this.#events.findIndex((one) => isSame(choice, one))];
        return event && { node: choice.node, event };
      }
      case 'timer': {
        const timer = world.nodes[choice.node]?.timers.find(({ name }) => name === choice.name);
        return timer && { node: choice.node, event: { type: 'timer', name: timer.name } };
      }
      case 'crash':
        return { node: choice.node, event: { type: 'crash' } };
      case 'restart':
        return { node: choice.node, event: { type: 'start', again: true } };
    }
  }
}

/** The order of a message's fields doesn't matter. */
function findEnvelope(
  { inFlight }: World,
  choice: Extract<Choice, { to: number }>,
): SentEnvelope | undefined {
  return inFlight.find(
    ({ from, to, message }) =>
      from === choice.from && to === choice.to && isDeepStrictEqual(toJson(message), choice.message),
  );
}

const ORDERED = { kind: 'ordered', loses: true } as const;
const UNORDERED = { kind: 'unordered', duplicates: false, loses: true } as const;

/** Whether a choice is this event, with or without a crash. */
function isSame(choice: Choice, event: Choice | undefined): boolean {
  return JSON.stringify({ ...choice, crashAfter: undefined }) === JSON.stringify(event);
}
