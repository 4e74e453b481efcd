import { formatNodes, type Guarantee, type NodeId } from 'harness/author';
import { MS } from '../../../bank-common/clients.ts';
import {
  expectReads as expectBankReads,
  expectOneBank,
  expectProgress,
  expectServed,
  restartAll,
} from '../../../bank-common/expectations.ts';
import { formatRequest } from '../../../bank-common/format-order.ts';
import { notBegun } from '../../../bank-common/not-begun.ts';
import type { Result, Value } from '../../../bank-common/types.ts';
import { DURABILITY, LINEARIZABILITY, PROGRESS } from '../../guarantees.ts';
import { LONG, NEVER, Raft } from '../runs.ts';
import { isAhead } from './entries.ts';

export { expectOneBank, expectProgress, expectServed, LONG, restartAll };

/** The one of these nodes that leads while the others follow it, or why there is none. */
export function leaderAmong({ history, leaders }: Raft, ids: readonly NodeId[]): NodeId | string {
  const term = Math.max(...ids.map((id) => history.of(id).term));
  const leader = leaders.find((id) => ids.includes(id) && history.of(id).term === term);
  if (leader === undefined) {
    const problem = ids.length === 1 ? `${formatNodes(ids)} doesn't act` : `none of ${formatNodes(ids)} acts`;
    const latest = term === 0 ? '' : ` of term ${term}`;
    return `${problem} as the leader${latest}. A leader emits “leader” or sends append-entries`;
  }
  const strays = ids.filter((id) => history.of(id).followedTerm !== term);
  return strays.length === 0
    ? leader
    : `node ${leader} leads term ${term}, but its append-entries didn't reach ${formatNodes(strays)}`;
}

/** Runs until one of these nodes leads, and the others follow it. */
export function expectLeader(raft: Raft, when: string, ids: readonly NodeId[] = raft.run.up): NodeId {
  expectProgress(raft, `${when}, the nodes follow a leader`, () => {
    const leader = leaderAmong(raft, ids);
    return typeof leader === 'number' || leader;
  });
  return leaderAmong(raft, ids) as NodeId;
}

/** Like `expectLeader`, with fewer steps: a node that can win times out at once. */
export function electSoon(raft: Raft, when: string, ids: readonly NodeId[] = raft.run.up): NodeId {
  const [latest, ...others] = ids
    .map((id) => raft.history.of(id))
    .sort((a, b) => b.term - a.term || Number(b.isLeader) - Number(a.isLeader));
  const best = latest?.isLeader
    ? latest
    : others.reduce((one, other) => (one && isAhead(other.stored, one.stored) ? other : one), latest);
  if (best !== undefined) raft.hurry(best.id);
  return expectLeader(raft, when, ids);
}

export function expectAnswer(raft: Raft, when: string, val: Value): Result {
  const answer = (): Result | undefined => raft.outcomes.answerTo(val);
  expectProgress(
    raft,
    `${when}, the leader answers`,
    () => answer() !== undefined || `request ${formatRequest(val)} has no answer`,
    20 * MS,
  );
  return answer() as Result;
}

/** The client sends its request to the leader until it gets an answer, even if it had one before. */
export function expectRepeatedAnswer(raft: Raft, when: string, val: Value): void {
  const { run } = raft;
  const replyCount = (): number =>
    run.ids
      .flatMap((id) => run.emitted(id, 'reply'))
      .filter((one) => one.clientId === val.clientId && one.clientSeq === val.clientSeq).length;
  const leader = electSoon(raft, when);
  const before = replyCount();
  let askedAt = run.time;
  raft.send(leader, val);
  expectProgress(raft, `${when}, the leader answers`, () => {
    if (replyCount() > before) return true;
    if (run.time >= askedAt + 10 * MS) {
      askedAt = run.time;
      for (const id of raft.leaders) raft.send(id, val);
    }
    return `request ${formatRequest(val)} has no answer`;
  });
}

/** These nodes commit and answer a new request, with any leader. */
export function expectCommit(raft: Raft, when: string, ids: readonly NodeId[] = raft.run.up): void {
  const asked = [raft.submit(electSoon(raft, when, ids))];
  let askedAt = raft.run.time;
  expectProgress(raft, `${when}, the leader answers`, () => {
    if (asked.some((val) => raft.outcomes.answerTo(val) !== undefined)) return true;
    if (raft.run.time >= askedAt + 20 * MS) {
      askedAt = raft.run.time;
      for (const id of raft.leaders) if (ids.includes(id)) asked.push(raft.submit(id));
    }
    return `request ${formatRequest(asked[0])} has no answer`;
  });
}

/** These nodes apply every request that any node has applied. A no-op needs no `apply`, and a read needs no entry. */
export function expectCaughtUp(raft: Raft, when: string, ids: readonly NodeId[] = raft.run.up): void {
  const { outcomes } = raft;
  const hasWritten = outcomes.history.some(
    ({ input, output }) => output !== undefined && input.transaction.type !== 'balance',
  );
  const lastRequest = (): number => outcomes.lastRequestUpTo(outcomes.last);
  if (hasWritten && lastRequest() === 0) raft.awaitReactions();
  const holds =
    hasWritten && lastRequest() === 0
      ? () => 'no node has emitted apply with a request’s command'
      : outcomes.caughtUp(() => ids, lastRequest());
  expectProgress(raft, `${when}, all replicas apply all entries`, holds);
}

/** The nodes that are up commit another request, all apply the whole log, and all answers so far fit one bank. */
export function expectAgreement(raft: Raft, when: string): void {
  expectCommit(raft, when);
  expectCaughtUp(raft, when);
  expectOneBank(raft);
}

/** The readers get new ids, so a check can read several times. */
export function expectReads(raft: Raft, when: string, guarantee: Guarantee = LINEARIZABILITY): void {
  const readers = { firstId: 900 + raft.outcomes.history.length, retryAfter: MS };
  expectBankReads(raft, when, raft.limits.clients, guarantee, readers);
}

/** All nodes crash, and all but `down` restart: their disks have every result that a client received. */
export function expectRecovery(raft: Raft, ...down: readonly NodeId[]): void {
  expectOneBank(raft);
  restartAll(raft, ...down);
  electSoon(raft, 'After a crash of all nodes');
  expectReads(raft, 'After a crash of all nodes', DURABILITY);
}

/** Replicas without snapshots lose nothing in one. So each check of that part also requires that a replica restarts from one. */
export function expectSnapshots(snapshotEvery: number = 1): void {
  if (snapshotEvery === NEVER) return;
  const raft = new Raft({ nodes: 2, delay: 1, hasDisk: true, snapshotEvery: 1, isLossless: true });
  const { run } = raft;
  const leader = electSoon(raft, 'In a reliable network');
  for (const _ of [1, 2, 3, 4]) {
    expectAnswer(raft, 'In a reliable network', raft.submit(leader));
    raft.awaitReactions();
  }
  run.crash(leader);
  run.restart(leader);
  run.runFor(MS);
  if (!raft.hasReadBalances && run.last(leader, 'restore') === undefined)
    throw notBegun('Snapshots (optional): no replica calls bank.balances() yet (6.31)');
  run.expectNow(
    { ...PROGRESS, title: 'A replica restarts from its snapshot' },
    () =>
      run.last(leader, 'restore') !== undefined ||
      `node ${leader} had applied 4 entries with snapshotEvery = 1, but emitted no restore after its crash`,
  );
}
