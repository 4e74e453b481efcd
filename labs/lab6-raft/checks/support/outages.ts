/** Long outages of one replica, after which the bank depends on it. It has to catch up before an election can rescue it. */
import { diceOf, fc, type NodeId } from 'harness/author';
import { deposit, withdrawal } from '../../../bank-common/transactions.ts';
import { request, type Value } from '../../../bank-common/types.ts';
import { Raft } from '../runs.ts';
import { expectCalm } from './calm.ts';
import { campaign, drain, redeliver } from './campaigns.ts';
import {
  electSoon,
  expectCommit,
  expectOneBank,
  expectRecovery,
  expectRepeatedAnswer,
} from './expectations.ts';

export const outages = fc.noBias(fc.noShrink(fc.nat()));

export function playOutages(seed: number, snapshotEvery: number): Raft {
  const dice = diceOf(seed, 'outages');
  const nodes = dice.pick(3, 3, 3, 3, 4, 5);
  // With equal distances, a follower's snapshot is hardly ever ahead of the leader's.
  const distances = Array.from({ length: nodes }, () => snapshotEvery * dice.pick(1, 1, 5));
  const raft = new Raft({ nodes, delay: 1, hasDisk: true, snapshotEvery: distances });
  const { run, history, outcomes } = raft;
  const slow = dice.pick(electSoon(raft, 'In a reliable network'), ...run.ids);
  // The clients stay, so the follower's sessions get out of date.
  const latest = new Map<number, Value>();
  const serve = (leader: NodeId, count: number, beatChance: number): void => {
    for (let left = count; left > 0; left--) {
      const client = dice.pick(100, 101, 102);
      const last = latest.get(client);
      const transaction = dice.pick(deposit, deposit, withdrawal)(1 + dice.below(9));
      const val =
        last && !outcomes.answerTo(last)
          ? last
          : request(client, (last?.clientSeq ?? 0) + 1, dice.pick('a', 'b'), transaction);
      latest.set(client, val);
      raft.send(leader, val);
      if (dice.chance(beatChance)) raft.hurry(leader);
      drain(raft, run.ids);
    }
  };
  for (let count = dice.pick(1, 1, 2); count > 0; count--) {
    const leader = electSoon(raft, 'In a reliable network');
    serve(leader, dice.pick(1, 4), 0.5);
    const way = slow === leader ? 'to and from' : dice.pick('to', 'to', 'from', 'from', 'to and from');
    run.drop(
      `all messages ${way} node ${slow}`,
      (from, to) => from !== to && ((to === slow && way !== 'from') || (from === slow && way !== 'to')),
    );
    // Only once: each request without an answer slows down the search for a linearization.
    if (slow === leader && raft.submittedCount === 0)
      for (let left = dice.pick(2, 12); left > 0; left--) raft.submit(slow);
    const next = electSoon(raft, `Without node ${slow}`, raft.others(slow));
    serve(next, dice.pick(3, 5, 7, 12, 50), dice.pick(0, 0.2, 1));
    if (dice.chance(0.3)) run.crash(slow);
    run.restart(slow);
    run.dropNothing();
  }
  const spare = raft.others(slow, ...raft.leaders).slice(0, run.ids.length - history.majority);
  for (const id of spare) run.crash(id);
  expectCalm(raft);
  for (const _ of [1, 2, 3, 4]) redeliver(raft, [dice.below(1000)], run.up);
  if (dice.chance(0.5)) expectCommit(raft, 'With a bare majority');
  if (dice.chance(0.5)) expectRecovery(raft, ...dice.pick(spare, raft.leaders.slice(0, 1)));
  campaign(
    raft,
    slow,
    run.up.filter((id) => id !== slow),
  );
  run.dropNothing();
  for (const val of latest.values()) expectRepeatedAnswer(raft, 'When the clients ask again', val);
  expectOneBank(raft);
  return raft;
}
