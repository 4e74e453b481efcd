/** For your own tests: see docs/for-students/own-tests.md. */
import { adversaryOf, type Scenario, type Schedule, scenariosOf } from 'harness/author';
import { SteeredLeaders } from '../paxos-common/steered-leaders.ts';
import type { Lab4 } from './checks/interface.ts';
import { decisions, MS, runPaxos } from './checks/runs.ts';
import { expectTermination, MAX_LEADER_CHANGES } from './checks/support/fault-runs.ts';

export { expect } from 'harness/author';
export const scenario = scenariosOf<Lab4>('node');
export const withAdversary = adversaryOf(MS);

export interface Run extends Scenario {
  /** A client gives a node a value. A node that is down misses it. */
  propose(id: number, value: string): void;
  /** The value that a node has decided, if any. */
  decisionOf(id: number): unknown;
  /** Runs until all nodes that are up have decided. Propose a value to each of them first, also after a restart. */
  expectProgress(): void;
}

/**
 * Starts a `PaxosNode` on each of so many nodes, or on those of an adversary's schedule. The test fails as soon as a step breaks
 * agreement, validity or durability.
 */
export function simulate(nodes: number | Schedule = 3): Run {
  const draw = { seed: 0, values: [], crashAt: 0 };
  const leaders = new SteeredLeaders(0, MS);
  const run = runPaxos(draw, {
    stage: 'restarts',
    ...(typeof nodes === 'number'
      ? { nodes }
      : { schedule: nodes, elections: (env) => leaders.election(env) }),
  });
  const play = run.play.bind(run);
  let changeCount = 0;
  run.start();
  return Object.assign(run, {
    play: (): void =>
      play({
        lead: (node, choice) => {
          if (++changeCount <= MAX_LEADER_CHANGES) leaders.change(run, node, choice);
        },
      }),
    propose: (id: number, value: string): void => run.request(100 + id, id, { type: 'propose', value }),
    decisionOf: (id: number): unknown => decisions(run, id).at(-1),
    expectProgress: (): void => {
      if (typeof nodes !== 'number') leaders.settle(run, Math.max(...run.up));
      expectTermination(run);
    },
  });
}
