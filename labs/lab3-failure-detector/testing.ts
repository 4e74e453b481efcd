/** For your own tests: see docs/for-students/own-tests.md. */
import { adversaryOf, type Scenario, type Schedule, scenariosOf } from 'harness/author';
import type { Lab3 } from './checks/interface.ts';
import { DELTA, runLeaders } from './checks/runs.ts';
import { expectAgreement } from './checks/support/properties.ts';

export { expect } from 'harness/author';
export const scenario = scenariosOf<Lab3>('leader-node');
export const withAdversary = adversaryOf(DELTA);

export interface Run extends Scenario {
  /** The leader that a node announced last, if any. */
  leaderOf(id: number): unknown;
  /** Runs until all nodes that are up trust the highest of them, and keep doing so. */
  expectProgress(): void;
}

/** Starts a `LeaderNode` on each of so many nodes, or on those of an adversary's schedule. */
export function simulate(nodes: number | Schedule = 3): Run {
  const run = runLeaders(
    typeof nodes === 'number' ? { nodes: Array.from({ length: nodes }, (_, id) => id) } : { schedule: nodes },
  );
  run.start();
  return Object.assign(run, {
    leaderOf: (id: number): unknown => run.last(id, 'trust')?.leader,
    expectProgress: (): void => expectAgreement(run, 'in the end'),
  });
}
