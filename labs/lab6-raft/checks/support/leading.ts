/** What the leader of a reign does once it is elected: it serves requests, and reaches only some of its followers. */
import { diceOf, formatNodes, type NodeId } from 'harness/author';
import type { Workload } from '../../../bank-common/workload.ts';
import type { Raft } from '../runs.ts';
import { drain, redeliver, redeliverAnswers, redeliverRequests } from './campaigns.ts';
import { ENOUGH, type Reign } from './reigns.ts';

/** Serves the burst, and the requests of a calm phase. The last of `others` is the follower that loses messages. */
export function leadCalmly(
  raft: Raft,
  workload: Workload,
  leader: NodeId,
  others: readonly NodeId[],
  reign: Reign,
): void {
  const { run } = raft;
  const dice = diceOf(reign.seed, 'calm');
  const weak = others.at(-1);
  const lossTo = dice.pick(0, 0, 0.3, 0.7, 1, 1);
  const lossFrom = dice.pick(0, 0, 0.3, 0.7, 1);
  const percent = (share: number): string => `${100 * share} %`;
  run.drop(
    `${percent(lossTo)} of the messages to node ${weak}, and ${percent(lossFrom)} of those from it`,
    (from, to) => from !== to && dice.chance(to === weak ? lossTo : from === weak ? lossFrom : 0),
  );
  const beat = (): void => {
    raft.hurry(leader);
    drain(raft, run.ids);
  };
  const wait = (isAnswered: () => boolean): void => {
    drain(raft, run.ids, isAnswered);
    for (let count = 0; count < 2 && !isAnswered(); count++) beat();
  };
  workload.serve({ ...reign, requests: 0 }, leader, dice, wait);
  for (let count = 0; count < reign.calmBeats; count++) {
    workload.serve({ ...reign, requests: 1 }, leader, dice, wait);
    workload.probe({ ...reign, repeats: false }, [leader], dice, () => drain(raft, run.ids));
    beat();
  }
  drain(raft, run.ids);
}

/** Serves the reign's requests with these followers only. Then old messages arrive again. */
export function lead(
  raft: Raft,
  workload: Workload,
  leader: NodeId,
  followers: readonly NodeId[],
  reign: Reign,
): void {
  const { run } = raft;
  const { areRequestsLate, messages, late } = reign;
  const dice = diceOf(reign.seed, 'requests');
  const counts = new Map<NodeId, number>();
  const allowed = messages === ENOUGH ? 'those' : `the first ${messages}`;
  const exception =
    followers.length === 0 ? '' : ` but ${allowed} between node ${leader} and ${formatNodes(followers)}`;
  run.drop(
    `all messages${exception}${reign.losesAnswers ? `, and all to node ${leader}` : ''}`,
    (from, to) => {
      if (from === to) return false;
      if (from !== leader) return to !== leader || !followers.includes(from) || reign.losesAnswers;
      counts.set(to, (counts.get(to) ?? 0) + 1);
      return !followers.includes(to) || (messages !== ENOUGH && (counts.get(to) ?? 0) > messages);
    },
  );
  const wait = (): void => drain(raft, [leader, ...followers]);
  const isCutShort = areRequestsLate && followers.length > 0;
  if (isCutShort) {
    const { confirmed } = raft.history.inTerm(raft.history.of(leader).ledTerm);
    raft.hurry(leader);
    drain(raft, [leader, ...followers], () => confirmed.size > 0);
    run.drop('all further messages', (from, to) => from !== to);
  }
  // A new leader's commit index may still be too low.
  const probesFirst = dice.chance(0.3);
  if (probesFirst) workload.probe(reign, raft.leaders, dice, wait);
  workload.serve(reign, leader, dice, wait);
  wait();
  if (followers.length > 0 && !isCutShort) {
    // The heartbeat repairs logs, and announces the commit index.
    raft.hurry(leader);
    wait();
  }
  if (!probesFirst) workload.probe(reign, raft.leaders, dice, wait);
  if (dice.chance(0.7) && redeliverRequests(raft, leader, followers)) wait();
  if (reign.oldAnswers) {
    redeliverAnswers(raft);
    wait();
  }
  redeliver(raft, late, run.ids);
}
