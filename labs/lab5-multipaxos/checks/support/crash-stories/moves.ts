/** What the stories share. Each has three replicas, and is played once for each point at which one of them can crash. */
import type { NodeId } from 'harness/author';
import { deposit } from '../../../../bank-common/transactions.ts';
import { request, type Value } from '../../interface.ts';
import { MS, type Setting } from '../../runs.ts';
import { expectAnswer } from '../expectations.ts';
import { Script } from '../script.ts';

/** The n-th deposit of a story. No slot or round is as high as its client's id. */
export function nthDeposit(n: number): Value {
  return request(700 + n, 1, 'a', deposit(n));
}

/** Whether a message has this request in any of its fields. */
export function carries(data: unknown, val: Value): boolean {
  if (typeof data !== 'object' || data === null) return data === val.clientId;
  return Object.values(data).some((part) => carries(part, val));
}

/** All nodes trust `leader`. */
export function ledBy(leader: NodeId, setting: Setting = { excusesTransfer: true }): Script {
  const script = new Script({ hasDisk: true, ...setting });
  script.trust(leader);
  return script;
}

/** Node 0 gets no accept. Its promises are lost too, because a leader may send accepts only to the nodes that promised. */
export function keepFromVoting({ run }: Script): void {
  run.drop(
    'every promise of node 0, and every accept to it',
    (from, to, { type }) => (from === 0 && type === 'promise') || (to === 0 && type === 'accept'),
  );
}

/** The leader answers a request, and its announcement has time to arrive. */
export function decide(script: Script, leader: NodeId, val: Value): void {
  expectAnswer(script.bank, 'While the leader reaches a quorum', leader, val);
  script.run.runFor(MS / 10);
}

/** Restarts the victim. Nodes 1 and 2 have seen the whole story, so one of them crashes: it could make up for what the victim lost. */
export function restartWithoutWitness(script: Script, victim: NodeId): void {
  script.restart(victim);
  script.run.crash(victim === 2 ? 1 : 2);
}
