/** For your own tests: see docs/for-students/own-tests.md. */
import { adversaryOf, type Scenario, type Schedule, scenariosOf } from 'harness/author';
import { OwnClients } from '../bank-common/own-clients.ts';
import { SteeredLeaders } from '../paxos-common/steered-leaders.ts';
import type { Lab5, Result, Transaction } from './checks/interface.ts';
import { MS, runBank } from './checks/runs.ts';

export { expect } from 'harness/author';
export { balance, deposit, reconfigure, transfer, withdrawal } from '../bank-common/transactions.ts';
export const scenario = scenariosOf<Lab5>('bank');
export const withAdversary = adversaryOf(MS);

export interface Client {
  /** The answers so far, in order. */
  results(): readonly Result[];
}

export interface Run extends Scenario {
  /** Starts a client that sends these transactions one after the other. It retries, and follows redirects. */
  client(account: string, ...transactions: readonly Transaction[]): Client;
  /** Runs until all clients have their answers, and checks that these are linearizable. */
  expectProgress(): void;
}

/**
 * Starts a `Replica` on each of so many nodes, or on those of an adversary's schedule. `replicas` is the first configuration, by default
 * all nodes. The test fails as soon as a step breaks a safety guarantee.
 */
export function simulate(nodes: number | Schedule = 3, replicas?: readonly number[]): Run {
  const leaders = new SteeredLeaders(replicas?.[0] ?? 0, MS);
  const setting = { hasDisk: true, ...(replicas && { replicas }) };
  const bank =
    typeof nodes === 'number'
      ? runBank({ ...setting, nodes })
      : runBank({ ...setting, schedule: nodes }, (env) => leaders.election(env));
  const { run, facts, outcomes } = bank;
  const play = run.play.bind(run);
  const clients = new OwnClients(bank);
  run.start();
  return Object.assign(run, {
    play: (): void => play({ lead: (node, choice) => leaders.change(run, node, choice) }),
    client: clients.start,
    expectProgress: (): void => {
      const up = facts.replicasOf(outcomes.last + 1).filter((id) => run.up.includes(id));
      if (typeof nodes !== 'number') leaders.settle(run, Math.max(...up));
      clients.expectServed();
    },
  });
}
