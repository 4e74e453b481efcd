/** Adaptive timeouts: the leader is slow again and again, until the others have stopped suspecting it. */

import type { NodeId } from 'harness/author';
import { formatCount } from 'harness/author';
import { ADAPTIVE_TIMEOUTS } from '../../guarantees.ts';
import { DELTA, type Run, runLeaders } from '../runs.ts';
import { expectAgreement, expectReplacement, GENEROUS_MS } from './properties.ts';

/** After so many slow phases in a row without a suspicion, the nodes have adapted. */
const QUIET_PHASES = 5;
/** The fewest suspicions that show that a node does not adapt. */
const MIN_SUSPICIONS = 30;
/** A wait counts as longer only by this factor, because message delays vary. */
const MIN_GROWTH = 1.1;

interface Slowness {
  /** How long the leader is slow at a time. */
  readonly ms: number;
  /** The time between two slow phases. */
  readonly restMs?: number;
  /** By default, the leader is paused. With this, its messages are delayed instead. */
  readonly isLate?: boolean;
  /** Nodes that are still adapting after so many steps of the run pass. */
  readonly maxSteps?: number;
  readonly minSuspicions?: number;
}

/** How long a node waited for the slow leader before each suspicion. */
class Patience {
  suspicionCount = 0;
  maxWait = 0;
  #record = { wait: 0, suspicionCount: 0 };

  add(wait: number): void {
    this.suspicionCount++;
    this.maxWait = Math.max(this.maxWait, wait);
    if (wait > MIN_GROWTH * this.#record.wait) this.#record = { wait, suspicionCount: this.suspicionCount };
  }

  /**
   * A wait lasts one to two periods, depending on when the phase starts. A period that grows by a constant has tripled after three
   * times as many suspicions, so it sets a new record by then.
   */
  isGrowing(minSuspicions = MIN_SUSPICIONS): boolean {
    return this.suspicionCount < minSuspicions + 3 * this.#record.suspicionCount;
  }
}

/**
 * Fails if a node goes on suspecting the slow leader without waiting longer. How much longer it waits is up to its design, so any
 * number of suspicions passes while the wait keeps growing.
 */
export function expectPatience(run: Run, ...levels: readonly Slowness[]): void {
  const leader = Math.max(...run.up);
  const observers = run.up.filter((id) => id !== leader).map((id) => ({ id, patience: new Patience() }));
  for (const level of levels) {
    const { ms, maxSteps = Number.POSITIVE_INFINITY } = level;
    for (let quietPhases = 0; quietPhases < QUIET_PHASES && run.outputs.stepCount < maxSteps; ) {
      const startedAt = run.time;
      runSlowPhase(run, leader, level);
      quietPhases++;
      for (const { id, patience } of observers) {
        const wait = waitBeforeSuspicion(run, id, leader, startedAt);
        if (wait === undefined) continue;
        quietPhases = 0;
        patience.add(wait);
        run.expectNow(
          ADAPTIVE_TIMEOUTS,
          () =>
            patience.isGrowing(level.minSuspicions) ||
            `node ${id} keeps suspecting node ${leader}, which is only slow, for ${ms} ms at a time: in ${formatCount(patience.suspicionCount, 'suspicion')}, it never waited longer than ${patience.maxWait} ms`,
        );
      }
    }
  }
  expectAgreement(run, 'after the leader was slow');
}

/** Designs with frequent heartbeats take many steps while the leader is slow. */
export const MAX_SLOW_STEPS = 300_000;

/** Finds an upper limit of the delay, up to about 100 × `delta` or 100 s. No finite run finds each limit. */
export function expectUnlimitedPatience(): void {
  const delta = 1000;
  const run = runLeaders({ nodes: [0, 1], delta, maxSteps: MAX_SLOW_STEPS });
  run.start();
  // A delay that grows by a few ms needs many suspicions to show it.
  const level = { restMs: 2 * delta, minSuspicions: 200, maxSteps: 25_000 };
  expectPatience(run, { ...level, ms: 25 * delta }, { ...level, ms: 150 * delta });
}

function runSlowPhase(run: Run, leader: NodeId, { ms, restMs = 2 * DELTA, isLate = false }: Slowness): void {
  if (isLate) for (const id of run.up.filter((other) => other !== leader)) run.slow(leader, id, ms);
  else run.pause(leader);
  run.runFor(ms);
  if (isLate) run.heal();
  else run.resume(leader);
  run.runFor(restMs);
}

/** If node `id` gave up on the leader after `since`: how long it had trusted it since then. */
function waitBeforeSuspicion(run: Run, id: NodeId, leader: NodeId, since: number): number | undefined {
  const { trusts } = run.outputs.of(id);
  const index = trusts.findLastIndex((_, i) => trusts[i - 1]?.leader === leader);
  const [trust, suspicion] = [trusts[index - 1], trusts[index]];
  if (trust === undefined || suspicion === undefined || suspicion.time <= since) return undefined;
  return suspicion.time - Math.max(trust.time, since);
}

/** At least `ms`, and too slow for a fixed timeout that replaced a crashed leader in `replacementMs`. */
export function tooSlowFor(replacementMs: number, ms: number): number {
  return Math.max(ms, Math.min(2 * replacementMs, 3 * GENEROUS_MS));
}

/**
 * For the end of a run with faults: all nodes restart, replace a crashed leader, and adapt to one that is slow for at least `ms`. A
 * fixed timeout can't do both.
 */
export function expectAdaptiveTimeouts(run: Run, ms: number): void {
  if (run.ids.length === 1) return;
  for (const id of run.up) run.crash(id);
  run.start();
  expectAgreement(run, 'after all nodes restarted');
  const replacementMs = expectReplacement(run);
  if (run.up.length === 1) {
    run.start();
    expectAgreement(run, 'after the leader restarted');
  }
  expectPatience(run, { ms: tooSlowFor(replacementMs, ms) });
}
