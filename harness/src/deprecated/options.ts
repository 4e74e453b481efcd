/** Today's functions of `harness/author`, which here also accept the options of earlier releases. */
import fc, { type Arbitrary } from 'fast-check';
import * as search from '../checks/exploration.ts';
import * as properties from '../checks/property.ts';
import * as simulator from '../checks/simulate.ts';
import type { Stages as CurrentStages } from '../explore/explore.ts';
import { factsFor } from '../explore/fact-forms.ts';
import type { Result } from '../explore/result.ts';
import type { Goal, Setup, Stage } from '../explore/stage.ts';
import type { Predicate, WorldView } from '../explore/worlds/property.ts';
import type { InspectableNode } from '../explore/worlds/setup.ts';
import * as random from '../sim/faults/random-schedules.ts';
import type { Fault, Schedule } from '../sim/faults/schedule.ts';
import { isSchedule } from '../sim/faults/shrink.ts';
import type { Scenario } from '../sim/scenario.ts';
import * as network from '../sockets/conditions.ts';
import { renamed, type WithOldNames, withAliases } from './rename.ts';

const SCENARIO = { mostSteps: 'maxSteps', tellsLast: 'shownSteps', losesNothing: 'isLossless' } as const;
const SCHEDULES = { calmWithin: 'stableWithin' } as const;
const SCHEDULE = { calmAt: 'stableAt' } as const;
const FAULT = { way: 'direction', by: 'ms' } as const;
const CRASHES = { most: 'max' } as const;

export type ScheduleOptions = WithOldNames<random.ScheduleOptions, typeof SCHEDULES>;

/** Runs nodes of the submission in the simulator. See {@link simulator.simulate}. */
export function simulate<S>(options: simulator.ScenarioOptions<S>): Scenario {
  const current = renamed<simulator.ScenarioOptions<S>>(options, SCENARIO);
  if (current.schedule === undefined) return simulator.simulate(current);
  const schedule = renamed<Schedule>(current.schedule, SCHEDULE);
  const faults = schedule.faults.map((fault) => renamed<Fault>(fault, FAULT));
  return simulator.simulate({ ...current, schedule: { ...schedule, faults } });
}

/** Generates random network conditions and faults. See {@link random.schedules}. */
export function schedules(options: ScheduleOptions): Arbitrary<Schedule> {
  const drawn = random.schedules(renamed(options, SCHEDULES));
  return 'calmWithin' in options ? drawn.map((schedule) => withAliases(schedule, SCHEDULE)) : drawn;
}

/** Creates the body of a check with random values. See {@link properties.property}. */
export const property: typeof properties.property = (arbitraries, run, options) => {
  const body = properties.property(arbitraries, run, options);
  // Shrunk and replayed schedules don't come from `schedules`.
  const readable = (value: unknown): unknown => (isSchedule(value) ? withAliases(value, SCHEDULE) : value);
  return { ...body, run: (student, ...values) => body.run(student, ...values.map(readable)) };
};

interface Stages {
  reach(goal: Goal, stage: Stage): Stages;
  explore(stage: Stage): Result;
  canReach(goal: Goal, stage: Stage): Result;
}

/** A predicate of release 10 reads events from the observer of `linearizability()`. */
function currentPredicate(holds: Predicate): Predicate {
  return (world) => {
    const { nodes, view, isUp, inFlight } = world;
    const run = (observed: WorldView['observed']): boolean | string =>
      holds({ nodes, view, isUp, inFlight, observed });
    return run((name) =>
      factsFor(world.observed(name), (facts) =>
        run((other) => (other === name ? facts : world.observed(other))),
      ),
    );
  };
}

function currentGoal<T extends Goal>(goal: T): T {
  return { ...goal, holds: currentPredicate((world) => goal.holds(world)) };
}

function currentStage<T extends Stage>(stage: T): T {
  const crashes = stage.crashes && { crashes: renamed(stage.crashes, CRASHES) };
  const invariants = stage.invariants && { invariants: stage.invariants.map(currentGoal) };
  const within = stage.within && { within: currentPredicate(stage.within) };
  return renamed({ ...stage, ...crashes, ...invariants, ...within }, { fewest: 'minWorlds' });
}

function withOldStages(stages: CurrentStages): Stages {
  return {
    reach: (goal, stage) => withOldStages(stages.reach(currentGoal(goal), currentStage(stage))),
    explore: (stage) => stages.explore(currentStage(stage)),
    canReach: (goal, stage) => stages.canReach(currentGoal(goal), currentStage(stage)),
  };
}

/** Searches all runs within bounds for a violation. */
export function explore<N extends InspectableNode>(setup: Setup<N> & Stage): Result {
  return search.explore<N>(currentStage(setup));
}

/** Searches for a run that reaches `goal`. */
export function canReach<N extends InspectableNode>(goal: Goal, setup: Setup<N> & Stage): Result {
  return search.canReach<N>(currentGoal(goal), currentStage(setup));
}

/** Begins a staged search, whose first stage ends at `goal`. */
export function reach<N extends InspectableNode>(goal: Goal, setup: Setup<N> & Stage): Stages {
  return withOldStages(search.reach<N>(currentGoal(goal), currentStage(setup)));
}

export interface TcpOptions {
  readonly maxPiece?: number;
  readonly maxLatency?: number;
  /** @deprecated Use `maxPiece`. */
  readonly piece?: number;
  /** @deprecated Use `maxLatency`. */
  readonly latency?: number;
  /** @deprecated Set `breaks` in the conditions. */
  readonly breaks?: {
    readonly kinds: readonly network.Break['kind'][];
    readonly bytes: number;
    readonly most: number;
  };
}

/** Generates random pieces and latencies. Shrinks toward `RELIABLE`. */
export function tcpConditions({ breaks, ...options }: TcpOptions = {}): Arbitrary<network.TcpConditions> {
  const drawn = network.tcpConditions(renamed(options, { piece: 'maxPiece', latency: 'maxLatency' }));
  if (breaks === undefined) return drawn;
  const one = fc.record({
    connection: fc.nat(3),
    direction: fc.constantFrom<network.Direction>('to-server', 'to-client'),
    afterBytes: fc.nat(breaks.bytes),
    kind: fc.constantFrom(...breaks.kinds),
  });
  return fc
    .tuple(drawn, fc.array(one, { maxLength: breaks.most }))
    .map(([conditions, list]) => ({ ...conditions, breaks: list }));
}

/** Generates random fates. Shrinks toward delivering every datagram. The options are deprecated. */
export function datagramConditions(options?: {
  readonly fates?: readonly network.Fate[];
  readonly datagrams?: number;
}): Arbitrary<network.DatagramConditions> {
  if (options === undefined) return network.datagramConditions();
  const { fates = ['lose', 'twice', 'later'], datagrams = 8 } = options;
  const list = fc.array(fc.constantFrom<network.Fate>('pass', ...fates), { maxLength: datagrams });
  return fc.record({ toServer: list, toClient: list, latency: fc.constant(0) });
}
