/** The guarantees, judged by what the nodes emit. Their time limits leave room for other designs than the handout's. */
import type { NodeId } from 'harness/author';
import { ACCURACY, AGREEMENT, COMPLETENESS, FAILOVER } from '../../guarantees.ts';
import { haveLeader } from '../rules/trust.ts';
import { DELTA, type Run } from '../runs.ts';

/** Ten times what the handout's algorithm needs to notice a crash, before its delay has grown. */
export const GENEROUS_MS = 20 * DELTA;

/** How long "eventually" may take now: nodes that have learned to wait longer also react later. */
export function timeLimit(run: Run): number {
  return 3 * GENEROUS_MS + 8 * Math.min(run.outputs.maxTimer, 100 * run.time);
}

/** Whether all the given nodes trust `leader` now. */
export function allTrust(run: Run, ids: readonly NodeId[], leader: NodeId): true | string {
  const announced = ids.flatMap((node) =>
    run.outputs
      .of(node)
      .trusts.slice(-1)
      .map((one) => ({ node, value: one.leader })),
  );
  return haveLeader(announced, ids, run.ids, leader);
}

/** Whether all running nodes trust the highest one. */
function allTrustHighest(run: Run): true | string {
  return run.holds(AGREEMENT);
}

/** `when` describes the situation, such as `after a partition`. */
export function expectAgreement(run: Run, when: string, stays = 2 * DELTA): void {
  run.expectEventually(AGREEMENT, () => during(when, allTrustHighest(run)), {
    within: timeLimit(run),
    stays,
  });
}

/** Crashes the leader. Returns how long the others took to replace it, in ms. */
export function expectReplacement(run: Run, within = timeLimit(run)): number {
  const leader = Math.max(...run.up);
  const crashedAt = run.time;
  run.crash(leader);
  run.expectEventually(FAILOVER, () => during(`after node ${leader} crashed`, allTrustHighest(run)), {
    within,
    stays: 3 * DELTA,
  });
  return Math.max(...run.up.map((id) => run.outputs.of(id).trusts.at(-1)?.time ?? crashedAt)) - crashedAt;
}

/** For failure detectors that run alone: in the end, each suspects exactly the nodes that are down. */
export function expectRightSuspicions(run: Run, stays = 3 * DELTA, limitOf = timeLimit): void {
  const areRight = (ids: readonly NodeId[], isDown: boolean): true | string => {
    for (const by of run.up) {
      const id = ids.find((other) => run.outputs.of(by).suspected.has(other) !== isDown);
      if (id === undefined) continue;
      return isDown
        ? `node ${by} does not suspect node ${id}, which is down`
        : `node ${by} suspects node ${id}, which is correct`;
    }
    return true;
  };
  const { up } = run;
  const down = run.ids.filter((id) => !up.includes(id));
  run.expectEventually(ACCURACY, () => areRight(up, false), { within: limitOf(run), stays });
  run.expectEventually(COMPLETENESS, () => areRight(down, true), { within: limitOf(run), stays });
}

/** Adds the situation to a mistake, which is also shown without its check. */
export function during(when: string, result: true | string): true | string {
  return result === true || `${when}, ${result}`;
}
