/** Steering by timers. Students choose their own timers, so nothing here knows their names, or whether they tick or sleep. */
import type { NodeId } from '../node/node.ts';
import type { Simulation } from './engine/simulation.ts';

/** A node that counts very short ticks gets less far, instead of using up the steps of the run. */
const MAX_TIMERS = 100;

/** Lets `ms` pass at one node only, or up to twice that if it reads the clock. Its timers fire in their order, until `isDone`. */
export function hurry(simulation: Simulation, id: NodeId, ms: number, isDone: () => boolean): void {
  const host = simulation.host(id);
  // A node that compares its clock with a deadline then needs one tick instead of many.
  if (host.hasReadClock && ms > 0) simulation.advanceClock(id, ms);
  const end = host.now + ms;
  for (let count = 0; count < MAX_TIMERS && !host.isPaused && !isDone(); count++) {
    const [next] = [...host.timers].sort(([, a], [, b]) => a.due - b.due);
    if (next === undefined || next[1].due > end) return;
    const [name, { due }] = next;
    if (due > host.now) simulation.advanceClock(id, Math.ceil(due - host.now), !host.hasReadClock);
    simulation.fireTimer(id, name);
  }
}

/** Nodes that answer each other forever must not hold up a check. */
const MAX_DELAYS = 20;

/** Runs until `isDone`, or until no message is sent or arrives anymore. These nodes may put off each step for `maxDelay` ms. */
export function settle(
  simulation: Simulation,
  ids: readonly NodeId[],
  maxDelay: number,
  isDone: () => boolean,
): void {
  const deadline = simulation.time + MAX_DELAYS * maxDelay;
  const hasShortTimer = (id: NodeId): boolean => {
    for (const { ms } of simulation.host(id).timers.values()) if (ms <= maxDelay) return true;
    return false;
  };
  for (let quietSince = simulation.time; simulation.time < deadline && !isDone(); ) {
    const wasBusy = simulation.inFlight > 0;
    const sent = simulation.sent();
    simulation.runUntil(simulation.time + 1);
    if (wasBusy || simulation.sent() > sent) quietSince = simulation.time;
    if (simulation.inFlight > 0) continue;
    if (!ids.some(hasShortTimer) || simulation.time - quietSince > maxDelay + 1) return;
  }
}
