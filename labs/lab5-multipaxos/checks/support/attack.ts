import type { NodeId } from 'harness/author';
import type { Order } from '../../../bank-common/bank-model.ts';
import { SteeredLeaders } from '../../../paxos-common/steered-leaders.ts';
import { type Bank, MS, runBank, type Setting, serve } from '../runs.ts';
import { expectCalm } from './calm.ts';
import { expectReads } from './expectations.ts';

/** Lets the adversary act on replicas and their clients. It also changes the leaders. After the calm ending, all nodes trust `leader`. */
export function attack(setting: Setting, wanted: readonly (readonly Order[])[], leader: NodeId): Bank {
  const leaders = new SteeredLeaders(2, MS);
  const bank = runBank({ ...setting, excusesTransfer: true }, (env) => leaders.election(env));
  const { run } = bank;
  run.start();
  serve(run, wanted, { retryAfter: MS / 2, giveUpAfter: 4 * MS, pause: MS / 2 });
  run.play({ lead: (node, choice) => leaders.change(run, node, choice) });
  leaders.stabilize(run);
  expectCalm(bank, { catchesUp: false });
  leaders.settle(run, run.up.includes(leader) ? leader : Math.max(...run.up));
  expectReads(bank, 'When faults have stopped', 200 * MS);
  return bank;
}
