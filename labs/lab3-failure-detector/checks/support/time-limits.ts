/**
 * The limits in the handout's "Times and sizes" are part of the guarantees, so a run that misses one breaks its guarantee. All other
 * runs wait much longer, and so code that is only slow still passes the basic scenarios.
 */
import type { Guarantee, NodeId } from 'harness/author';
import { AGREEMENT, FAILOVER } from '../../guarantees.ts';
import { DELTA, type Run, runDetectors, runLeaders } from '../runs.ts';
import { allTrust, during, expectRightSuspicions } from './properties.ts';

/** A cluster that runs without faults for `calmDeltas` × `delta`. */
interface CalmStart {
  readonly nodes: readonly NodeId[];
  readonly delta: number;
  readonly calmDeltas: number;
  /** For a long run: twenty times the steps that the handout's algorithm needs. */
  readonly maxSteps?: number;
}

/** The limits hold for each `delta`, however late the first fault comes. The shortest run is first, because it is the easiest to read. */
const CALM_STARTS: readonly CalmStart[] = [
  { nodes: [0, 1, 2], delta: DELTA, calmDeltas: 2 },
  { nodes: [0, 1, 2, 3, 4], delta: 50, calmDeltas: 20 },
  { nodes: [0, 1, 2], delta: 1000, calmDeltas: 20 },
  { nodes: [0, 1], delta: DELTA, calmDeltas: 1000, maxSteps: 200_000 },
];

const FIRST_FAILOVER: Guarantee = { ...FAILOVER, title: 'Failover within 3 × delta' };

/** A request and its reply take at most this long without faults. */
const ROUND_TRIP_MS = 20;

/** In each run, the leader crashes, restarts, is cut off, and comes back. */
export function expectTimeLimits(): void {
  for (const { calmDeltas, ...setting } of CALM_STARTS) {
    const { nodes, delta } = setting;
    const run = runLeaders(setting);
    const leader = Math.max(...nodes);
    const others = nodes.filter((id) => id !== leader);
    const expectLeader = (guarantee: Guarantee, when: string, ids: readonly NodeId[], within: number): void =>
      run.expectEventually(guarantee, () => during(when, allTrust(run, ids, Math.max(...ids))), {
        within,
        stays: 3 * delta,
      });

    run.start();
    run.runFor(calmDeltas * delta);
    runUntilReplies(run, Math.min(...nodes));
    run.crash(leader);
    expectLeader(FIRST_FAILOVER, `after node ${leader} crashed`, others, 3 * delta);
    run.restart(leader);
    expectLeader(AGREEMENT, `after node ${leader} restarted`, nodes, laterLimit(run, delta));
    run.isolate(leader);
    expectLeader(FAILOVER, 'in a partition', others, laterLimit(run, delta));
    run.heal();
    expectLeader(AGREEMENT, 'after a partition healed', nodes, laterLimit(run, delta));
  }
  expectTimelySuspicions();
}

/** The crash of a lower node changes no leader, so only the detectors show how soon it is noticed. */
function expectTimelySuspicions(): void {
  const run = runDetectors({ nodes: [0, 1, 2] });
  const limitOf = (): number => laterLimit(run, DELTA);
  run.start();
  run.runFor(20 * DELTA);
  run.crash(0);
  expectRightSuspicions(run, 0, limitOf);
  run.restart(0);
  expectRightSuspicions(run, 0, limitOf);
}

function laterLimit(run: Run, delta: number): number {
  return Math.max(20 * delta, 8 * run.outputs.maxTimer);
}

/** Runs until the requests of the node's next timeout are answered. A crash at that moment takes longest to notice. */
function runUntilReplies(run: Run, id: NodeId): void {
  const { timerAt = run.time } = run.outputs.of(id);
  run.runFor(Math.max(0, timerAt - run.time) + ROUND_TRIP_MS);
}
