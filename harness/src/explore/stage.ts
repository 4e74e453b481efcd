/** The options of an exploration, and the model and bounds that follow from them. */
import { type OptionNames, requireKnownOptions } from '../node/known-options.ts';
import type { NodeId } from '../node/node.ts';
import type { CheckedGuarantee } from './checked-guarantee.ts';
import type { WalkOptions } from './fresh/random-walks.ts';
import type { Links, NetworkKind } from './networks/network.ts';
import type { SearchOrder } from './search/search.ts';
import type { Bounds } from './worlds/event-budget.ts';
import { eventOf, type Model, type SearchHost } from './worlds/model.ts';
import type { Observer } from './worlds/observer.ts';
import type { Goal, Invariant, Predicate } from './worlds/property.ts';
import type { InspectableNode, MakeNode, ScenarioEvent } from './worlds/setup.ts';

export type { Goal, Invariant };

/** The part of an exploration that all stages share. */
export interface Setup<N extends InspectableNode = InspectableNode> {
  /** The number of nodes. Their ids are 0, 1, … */
  readonly nodes: number;
  readonly make: MakeNode<N>;
  readonly network: NetworkKind;
  /** Events from outside, each of which can happen at any time. */
  readonly events?: readonly ScenarioEvent<N>[];
  readonly observers?: readonly Observer[];
  /** Further immutable objects that nodes can hold. */
  readonly constants?: Iterable<object>;
}

/** A setup as a check runs it. */
export type HostedSetup = Setup & { readonly host?: SearchHost | undefined };

export interface CrashLimit {
  /** How many crashes there can be in a run. */
  readonly max: number;
}

/** Possible events, properties to check, and the extent of the search. */
export interface Stage {
  /** Those about safety must hold in every world. Their observers are added to the search. */
  readonly guarantees?: readonly CheckedGuarantee[];
  readonly invariants?: readonly Invariant[];
  /** Worlds in which this doesn't hold are neither counted nor explored further. */
  readonly within?: Predicate;
  /** The links that deliver messages. Default: all. */
  readonly links?: Links;
  /** How many timers can fire in a run. Default: any number. */
  readonly timers?: number;
  /** Crashes between steps, and between the effects of a handler. Default: none. */
  readonly crashes?: CrashLimit & {
    /** The nodes that can crash. Default: all. */
    readonly nodes?: readonly NodeId[];
    /** Whether crashed nodes can restart. Default: `true`. */
    readonly restarts?: boolean;
  };
  /** How many messages can be lost in a run, if the network loses messages. Default: any number. */
  readonly drops?: number;
  readonly search?: SearchOrder | WalkOptions;
  /** Searches only the worlds within `depth` steps. Default: all. */
  readonly bound?: { readonly depth?: number };
  /** After so many worlds, random walks take over. Default: 200,000, and 10,000,000 with `--deep`. */
  readonly limit?: { readonly worlds?: number };
  /**
   * A search fails if neither it nor random walks find so many worlds. Otherwise, nodes that do nothing would pass. Keep it far below the
   * count of the solution, because random walks find fewer.
   */
  readonly minWorlds?: number;
}

export type Exploration<N extends InspectableNode = InspectableNode> = Setup<N> & Stage;

const OPTIONS: OptionNames<Exploration> = {
  nodes: true,
  make: true,
  network: true,
  events: true,
  observers: true,
  constants: true,
  guarantees: true,
  invariants: true,
  within: true,
  links: true,
  timers: true,
  crashes: true,
  drops: true,
  search: true,
  bound: true,
  limit: true,
  minWorlds: true,
};
const CRASHES: OptionNames<NonNullable<Stage['crashes']>> = { max: true, nodes: true, restarts: true };

export function requireKnownStage(stage: Stage): void {
  // The first stage is the same object as the setup, to which the judge adds the host.
  const { host: _, ...options }: Stage & Pick<HostedSetup, 'host'> = stage;
  requireKnownOptions('an exploration', options, OPTIONS);
  requireKnownOptions('`crashes`', stage.crashes ?? {}, CRASHES);
}

/** A stage that searches for `goal`, or for violations only. */
export interface SearchStage {
  readonly goal?: Goal;
  readonly stage: Stage;
}

/** A guarantee as an invariant, or as the goal of `canReach`. The search must have the guarantee or its observer. */
export function invariantOf(guarantee: CheckedGuarantee, name: string = guarantee.title): Invariant {
  const holds: Predicate = ({ nodes, isUp, observed }) => {
    const facts = observed(guarantee.observer.name) as readonly unknown[];
    return guarantee.kind === 'safety'
      ? guarantee.holds(facts)
      : guarantee.holds(facts, nodes.filter(isUp), nodes);
  };
  return { name, holds, guarantee };
}

/** Guarantees with the same id are parts of one invariant. */
export function invariantsOf({ guarantees = [], invariants = [] }: Stage): readonly Invariant[] {
  const safety = guarantees.filter(({ kind }) => kind === 'safety');
  const joined = [...new Map(safety.map((one) => [one.id, one])).values()].map((guarantee): Invariant => {
    const parts = safety.filter(({ id }) => id === guarantee.id).map((part) => invariantOf(part).holds);
    const holds: Predicate = (world) => parts.map((part) => part(world)).find((one) => one !== true) ?? true;
    return { name: guarantee.title, holds, guarantee };
  });
  return [...joined, ...invariants];
}

/** A guarantee of a later stage also needs the facts of the earlier ones. */
function observersOf({ observers = [] }: Setup, stages: readonly Stage[]): readonly Observer[] {
  const all = [
    ...observers,
    ...stages.flatMap(({ guarantees = [] }) => guarantees.map((one) => one.observer)),
  ];
  return all.filter(({ name }, i) => all.findIndex((first) => first.name === name) === i);
}

export function modelOf(setup: HostedSetup, stages: readonly Stage[]): Model {
  const { nodes, make, network, events: scenario = [], constants = [], host } = setup;
  return {
    nodes,
    make,
    network,
    scenario,
    events: scenario.map(eventOf),
    observers: observersOf(setup, stages),
    crashes: hasCrashes(stages),
    constants: [...constants],
    host,
  };
}

export function hasCrashes(stages: readonly Stage[]): boolean {
  return stages.some(({ crashes }) => (crashes?.max ?? 0) > 0);
}

export function boundsOf(setup: Setup, { links, timers, crashes, drops }: Stage): Bounds {
  const maxCrashes = crashes?.max ?? 0;
  return {
    links: links ?? (() => true),
    maxTimers: timers ?? Number.POSITIVE_INFINITY,
    maxCrashes,
    crashing: maxCrashes === 0 ? [] : (crashes?.nodes ?? Array.from({ length: setup.nodes }, (_, id) => id)),
    restarts: crashes !== undefined && crashes.restarts !== false,
    maxDrops: drops ?? Number.POSITIVE_INFINITY,
    maxEvents: (setup.events ?? []).map(({ times }) => times ?? 1),
  };
}
