import type { NodeId } from '../../node/node.ts';
import type { Simulation } from '../engine/simulation.ts';
import { cutLinks, mapNodes } from '../network/cut-links.ts';
import type { Conditions } from '../network/network.ts';
import type { LinkFault } from '../network/network-change.ts';
import type { AdversaryPlan } from './adversary-plan.ts';

/** One fault, as data. `at` and `for` are virtual ms; nodes are positions from 0. All faults end when the network becomes stable. */
export type Fault =
  /** `for` is `null` when the node never restarts; with `afterEffects` it crashes within its next handler. */
  | {
      readonly type: 'crash';
      readonly at: number;
      readonly for: number | null;
      readonly node: number;
      readonly afterEffects: number | null;
    }
  | { readonly type: 'pause'; readonly at: number; readonly for: number; readonly node: number }
  /** In a partition, a node that no group names belongs to the last one. */
  | (Readonly<LinkFault> & { readonly at: number; readonly for: number });

/**
 * All parameters of a random run, as plain data. Until `stableAt` (ms), the network follows `conditions` and faults happen. Then
 * all faults stop (global stabilization time, Dwork, Lynch and Stockmeyer 1988).
 */
export interface Schedule {
  readonly kind: 'schedule';
  /** How many nodes. */
  readonly nodes: number;
  /** Their ids, ascending. By default, these are their positions. */
  readonly ids?: readonly NodeId[];
  /** The seed of all random numbers of the network and the nodes. */
  readonly seed: number;
  readonly conditions: Conditions;
  readonly faults: readonly Fault[];
  /** How many ms each node's clock counts in 1000 ms. */
  readonly clockRates: readonly number[];
  readonly stableAt: number;
  /** Causes further faults during `play`. Then `stableAt` counts from that call. */
  readonly adversary?: AdversaryPlan;
}

/** A stable network: no message is lost, and each arrives within 10 ms. */
export const STABLE: Conditions = { delay: { min: 1, max: 10, shape: 'even' }, loss: 0, duplication: 0 };

/** Schedules the faults of a run. */
export function plan(schedule: Schedule, run: Simulation): void {
  for (const fault of schedule.faults) run.at(fault.at, () => begin(fault, run, schedule.stableAt));
}

/** Ends all faults: heals the network, resumes paused nodes, and restarts all nodes that don't stay down. */
export function stabilize(schedule: Schedule, run: Simulation): void {
  run.network.conditions = STABLE;
  run.network.heal();
  run.recordNetworkChange({ type: 'stable' });
  for (const [position, id] of run.ids.entries()) {
    run.resume(id);
    const crashes = schedule.faults.filter((fault) => fault.type === 'crash' && fault.node === position);
    if (run.isUp(id) || crashes.some((fault) => fault.for !== null)) run.start(id);
  }
}

function begin(fault: Fault, run: Simulation, stableAt: number): void {
  if (run.time >= stableAt) return;
  const end = (action: () => void) => {
    // `stabilize` ends all later faults.
    const time = fault.for === null ? stableAt : run.time + fault.for;
    if (time < stableAt) run.at(time, () => run.time < stableAt && action());
  };
  switch (fault.type) {
    case 'crash':
      run.crash(idAt(run, fault.node), fault.afterEffects ?? undefined);
      if (fault.for !== null) end(() => run.start(idAt(run, fault.node)));
      break;
    case 'pause':
      run.pause(idAt(run, fault.node));
      end(() => run.resume(idAt(run, fault.node)));
      break;
    default: {
      const { at: _at, for: _for, ...linkFault } = fault;
      beginLinkFault(linkFault, run, end);
    }
  }
}

function beginLinkFault(fault: LinkFault, run: Simulation, end: (action: () => void) => void): void {
  const { network } = run;
  const change = mapNodes(fault, (position) => idAt(run, position));
  run.recordNetworkChange(change);
  if (fault.type === 'slow') {
    const { from, to, ms } = fault;
    network.slow(from, to, ms);
    end(() => {
      network.slow(from, to, -ms);
      run.recordNetworkChange(change, true);
    });
    return;
  }
  const links = cutLinks(fault, run.ids.length);
  for (const [from, to] of links) network.cut(from, to);
  end(() => {
    for (const [from, to] of links) network.restore(from, to);
    run.recordNetworkChange(change, true);
  });
}

function idAt({ ids }: Simulation, position: number): NodeId {
  return ids[position] ?? position;
}
