/** For your own tests: see docs/for-students/own-tests.md. */
import { adversaryOf, type NodeId, type Scenario, type Schedule, scenariosOf } from 'harness/author';
import { MS } from '../bank-common/clients.ts';
import { OwnClients } from '../bank-common/own-clients.ts';
import type { Result, Transaction } from '../bank-common/types.ts';
import type { Lab6 } from './checks/interface.ts';
import { NEVER, Raft } from './checks/runs.ts';
import { expectLeader } from './checks/support/expectations.ts';

export { expect } from 'harness/author';
export { balance, deposit, transfer, withdrawal } from '../bank-common/transactions.ts';
export const scenario = scenariosOf<Lab6>('raft');
export const withAdversary = adversaryOf(MS);

export interface Run extends Scenario {
  /** Runs until one of these nodes leads and the others follow it, and returns it. By default: all that are up. */
  leader(...among: readonly NodeId[]): NodeId;
  /** Starts a client that sends these transactions one after the other. It retries, and follows redirects. */
  client(account: string, ...transactions: readonly Transaction[]): { results(): readonly Result[] };
  /** Runs until all clients have their answers, and checks that these are linearizable. */
  expectProgress(): void;
}

/** Starts a `Replica` on each of so many nodes, or on those of an adversary's schedule. The test fails as soon as a step breaks a safety guarantee. */
export function simulate(nodes: number | Schedule = 3, snapshotEvery: number = NEVER): Run {
  const raft = new Raft({
    hasDisk: true,
    snapshotEvery,
    ...(typeof nodes === 'number' ? { nodes } : { schedule: nodes }),
  });
  const { run } = raft;
  const play = run.play.bind(run);
  const clients = new OwnClients(raft);
  return Object.assign(run, {
    play: (): void => {
      raft.hurry(0);
      play({ timeout: (node) => raft.hurry(node) });
    },
    leader: (...among: readonly NodeId[]): NodeId =>
      expectLeader(raft, 'In your scenario', among.length > 0 ? among : run.up),
    client: clients.start,
    expectProgress: (): void => clients.expectServed(),
  });
}
