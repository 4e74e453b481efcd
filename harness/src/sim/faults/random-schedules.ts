/** Draws the network conditions and faults of random runs. */

import fc, { type Arbitrary } from 'fast-check';
import { type OptionNames, requireKnownOptions } from '../../node/known-options.ts';
import type { Conditions, Delay } from '../network/network.ts';
import type { Fault, Schedule } from './schedule.ts';

/** A kind of fault. After a `crash`, the node stays down; `restart` is a crash followed by a restart. */
export type FaultKind =
  | 'loss'
  | 'duplication'
  | 'delay'
  | 'crash'
  | 'restart'
  | 'pause'
  | 'partition'
  | 'one-way'
  | 'isolate'
  | 'bridge'
  | 'ring'
  | 'slow'
  | 'drift';

export interface ScheduleOptions {
  /** The minimum and maximum number of nodes. */
  readonly nodes: readonly [number, number];
  /** The possible faults. Each run has a random subset of them. */
  readonly faults: readonly FaultKind[];
  /** The latest time at which the network becomes stable, in virtual ms. */
  readonly stableWithin: number;
  /** How many nodes must be up at the end: `one`, or a `majority`. */
  readonly correct?: 'one' | 'majority';
  /** The longest delay of a message on a link that isn't slow, in ms. */
  readonly longestDelay?: number;
}

const OPTIONS: OptionNames<ScheduleOptions> = {
  nodes: true,
  faults: true,
  stableWithin: true,
  correct: true,
  longestDelay: true,
};

const MAX_OF_A_KIND = 3;
const NORMAL: Delay = { min: 1, max: 10, shape: 'even' };

/**
 * Random schedules. A run first selects the kinds of faults that it has at all (swarm testing, Groce et al. 2012), then their
 * times and nodes. Shrinks toward fewer nodes, kinds and faults, shorter times and a stable network.
 */
export function schedules(options: ScheduleOptions): Arbitrary<Schedule> {
  requireKnownOptions('`schedules`', options, OPTIONS);
  const { stableWithin, longestDelay = 100 } = options;
  const [minNodes, maxNodes] = options.nodes;
  const at = fc.integer({ min: 0, max: stableWithin });
  const duration = fc.integer({ min: 1, max: Math.max(1, stableWithin >> 1) });
  const node = fc.integer({ min: 0, max: maxNodes - 1 });
  const temporary = <T extends object>(type: string, more: { readonly [K in keyof T]: Arbitrary<T[K]> }) =>
    fc.record({ type: fc.constant(type), at, for: duration, ...more }) as unknown as Arbitrary<Fault>;
  const afterEffects = fc.option(fc.nat(6), { freq: 1 });
  const crash = (forMs: Arbitrary<number | null>) =>
    fc.record({ type: fc.constant('crash' as const), at, for: forMs, node, afterEffects });
  const direction = fc.constantFrom('both', 'in', 'out');
  const kinds: Partial<Record<FaultKind, Arbitrary<Fault>>> = {
    crash: crash(fc.constant(null)),
    restart: crash(duration),
    pause: temporary('pause', { node }),
    partition: temporary('partition', { groups: fc.subarray(range(maxNodes)).map((group) => [group]) }),
    'one-way': temporary('cut', { from: node, to: node }),
    isolate: temporary('isolate', { node, direction }),
    bridge: temporary('bridge', { node }),
    ring: temporary('ring', {}),
    slow: temporary('slow', { from: node, to: node, ms: fc.integer({ min: 1, max: 3 * longestDelay }) }),
  };
  const has = (kind: FaultKind) => options.faults.includes(kind);
  const sometimes = <T>(kind: FaultKind, otherwise: T, drawn: Arbitrary<T>): Arbitrary<T> =>
    has(kind) ? fc.oneof({ withCrossShrink: true }, fc.constant(otherwise), drawn) : fc.constant(otherwise);
  const faults = (Object.entries(kinds) as [FaultKind, Arbitrary<Fault>][]).map(([kind, fault]) =>
    sometimes(kind, [], fc.array(fault, { minLength: 1, maxLength: MAX_OF_A_KIND })),
  );
  const chance = fc.constantFrom(20, 50, 100, 200, 400);
  return fc
    .record({
      nodes: fc.integer({ min: minNodes, max: maxNodes }),
      stableAt: fc.integer({ min: 0, max: stableWithin }),
      faults: fc.tuple(...faults),
      loss: sometimes('loss', 0, chance),
      duplication: sometimes('duplication', 0, chance),
      delay: sometimes(
        'delay',
        NORMAL,
        fc.record({
          min: fc.constant(1),
          max: fc.integer({ min: 1, max: longestDelay }),
          shape: fc.constantFrom('even' as const, 'tail' as const),
        }),
      ),
      clockRates: sometimes(
        'drift',
        [],
        fc.array(fc.integer({ min: 900, max: 1100 }), { minLength: maxNodes, maxLength: maxNodes }),
      ),
      // Without bias, because a node could guess its run among the small numbers that fast-check prefers.
      seed: fc.noBias(fc.noShrink(fc.maxSafeNat())),
    })
    .map((drawn) => toSchedule(drawn, options));
}

interface Drawn {
  readonly nodes: number;
  readonly stableAt: number;
  readonly faults: readonly (readonly Fault[])[];
  readonly loss: number;
  readonly duplication: number;
  readonly delay: Delay;
  readonly clockRates: readonly number[];
  readonly seed: number;
}

/** Turns random values into a valid schedule: existing nodes, enough correct ones, and no fault after the stabilization time. */
function toSchedule(drawn: Drawn, options: ScheduleOptions): Schedule {
  const { nodes, stableAt, seed, loss, duplication, delay } = drawn;
  // Some records of fast-check have no prototype. A copy equals its JSON, so the schedule can be replayed.
  const conditions: Conditions = { delay: { ...delay }, loss, duplication };
  const mayCrash = nodes - (options.correct === 'majority' ? Math.floor(nodes / 2) + 1 : 1);
  const down = new Set<number>();
  const faults = drawn.faults
    .flat()
    // Scale the times, which were drawn for the longest possible run.
    .map((fault) => ({ ...fault, at: Math.trunc((fault.at * stableAt) / (options.stableWithin + 1)) }))
    .filter((fault) => fault.at < stableAt)
    .map((fault) => withValidNodes(fault, nodes))
    .sort((a, b) => a.at - b.at)
    .filter((fault) => {
      if (fault.type === 'partition') return fault.groups.every((group) => group.length > 0);
      if (fault.type !== 'crash' || fault.for !== null) return !('from' in fault) || fault.from !== fault.to;
      if (!down.has(fault.node) && down.size >= mayCrash) return false;
      down.add(fault.node);
      return true;
    })
    // Another crash must not restart a node that stays down.
    .map((fault) => (fault.type === 'crash' && down.has(fault.node) ? { ...fault, for: null } : fault));
  return {
    kind: 'schedule',
    nodes,
    seed,
    conditions,
    faults,
    clockRates: drawn.clockRates.slice(0, nodes),
    stableAt,
  };
}

function withValidNodes(fault: Fault, nodes: number): Fault {
  switch (fault.type) {
    case 'crash':
    case 'pause':
    case 'isolate':
    case 'bridge':
      return { ...fault, node: fault.node % nodes };
    case 'cut':
    case 'slow': {
      const from = fault.from % nodes;
      // Select another node, if there is one.
      return { ...fault, from, to: nodes === 1 ? from : (from + 1 + (fault.to % (nodes - 1))) % nodes };
    }
    case 'partition': {
      const group = (fault.groups[0] ?? []).filter((node) => node < nodes);
      return { ...fault, groups: [group, range(nodes).filter((node) => !group.includes(node))] };
    }
    case 'ring':
      return { ...fault };
  }
}

function range(count: number): number[] {
  return Array.from({ length: count }, (_, i) => i);
}
