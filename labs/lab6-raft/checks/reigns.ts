/**
 * Random runs that consist of short reigns. The worst bugs of Raft need several leaders in a row that each get only so far, and faults at
 * random times rarely cause that. No message is forged, and no sequence of reigns is written down.
 */
import { fc, formatNodes, type NodeId } from 'harness/author';
import { campaign, drain, holdCampaign, redeliver } from './campaigns.ts';
import { expectCommit, expectOneBank } from './expectations.ts';
import type { Position } from './interface.ts';
import { Raft } from './runs.ts';
import { isAhead, START } from './support/entries.ts';

export interface Reign {
  /** The first suitable node is the candidate. The next ones are its voters, and then its followers. */
  readonly order: readonly NodeId[];
  /** Choose the candidate and its voters without looking at their logs. Otherwise it is a new one that should win. */
  readonly isBlind: boolean;
  /** Another node times out first, but its requests for votes arrive only after this reign. */
  readonly hasRival: boolean;
  /** How many clients ask it after its election. */
  readonly requests: number;
  /** They ask only when a follower has confirmed something, and from then on its messages are lost. */
  readonly areRequestsLate: boolean;
  /** How many nodes get its entries, and in at most how many messages each. */
  readonly followers: number;
  readonly messages: number;
  /** Each number picks an earlier message, which arrives again. */
  readonly late: readonly number[];
  /** These nodes restart in the end. */
  readonly restarts: readonly NodeId[];
}

export interface ReignOptions {
  readonly nodes: number;
  readonly hasRestarts?: boolean;
  readonly maxRequests?: number;
}

const MAX_REIGNS = 14;
/** Enough to repair a log. */
const ENOUGH = 9;

/** For a run whose messages take 1 ms. */
export function reigns({
  nodes,
  hasRestarts = false,
  maxRequests = 2,
}: ReignOptions): fc.Arbitrary<readonly Reign[]> {
  const ids = Array.from({ length: nodes }, (_, id) => id);
  const sometimes = <T>(items: fc.Arbitrary<readonly T[]>): fc.Arbitrary<readonly T[]> =>
    fc.oneof(
      { withCrossShrink: true },
      { weight: 2, arbitrary: fc.constant([]) },
      { weight: 1, arbitrary: items },
    );
  // Bare majorities hide less than full ones.
  const bare = Math.floor(nodes / 2);
  const reign = fc.record<Reign>({
    restarts: hasRestarts ? sometimes(fc.subarray(ids, { minLength: 1 })) : fc.constant([]),
    order: fc.shuffledSubarray(ids, { minLength: nodes }),
    isBlind: fc.constantFrom(false, false, false, false, true),
    hasRival: fc.constantFrom(false, false, false, hasRestarts, true),
    requests: fc.constantFrom(0, 0, 1, 1, maxRequests).map((count) => Math.min(count, maxRequests)),
    areRequestsLate: fc.constantFrom(false, false, false, true),
    followers: fc.constantFrom(0, 0, 0, 1, bare, bare, bare, nodes - 1),
    messages: fc.constantFrom(ENOUGH, ENOUGH, ENOUGH, ENOUGH, 1, 2),
    late: sometimes(fc.array(fc.nat(999), { minLength: 1, maxLength: 3 })),
  });
  return fc.noBias(fc.array(reign, { maxLength: MAX_REIGNS, size: 'max' }));
}

/** Plays the reigns. Afterwards, the network is reliable. */
export function play(raft: Raft, all: readonly Reign[]): void {
  const { run, history } = raft;
  /** The logs of the leaders so far, which nobody may have confirmed. */
  const ownEnds = new Map<NodeId, Position>();
  const endOf = (id: NodeId): Position =>
    [ownEnds.get(id) ?? START, history.of(id).stored].reduce((a, b) => (isAhead(a, b) ? a : b));
  const bare = history.majority - 1;
  let last: NodeId | undefined;
  for (const reign of all) {
    const supportersOf = (id: NodeId): readonly NodeId[] =>
      reign.order.filter((other) => other !== id && (reign.isBlind || !isAhead(endOf(other), endOf(id))));
    const candidate = reign.order.find(
      (id) => reign.isBlind || (id !== last && supportersOf(id).length >= bare),
    );
    if (candidate === undefined) continue;
    const voters = supportersOf(candidate).slice(0, bare);
    const others = [...new Set([...voters, ...reign.order.filter((id) => id !== candidate)])];
    const rival = others.at(-1);
    const release = reign.hasRival && rival !== undefined ? holdCampaign(raft, rival, voters) : undefined;
    if (campaign(raft, candidate, voters, reign.late.slice(1))) {
      const { ledTerm: term } = history.of(candidate);
      const { index } = history.inTerm(term).end;
      lead(raft, candidate, others.slice(0, reign.followers), reign);
      // A leader that has no reply may never send its entries.
      ownEnds.set(
        candidate,
        reign.requests > 0 ? { index: index + reign.requests, term } : history.inTerm(term).end,
      );
      last = candidate;
    }
    for (const id of reign.restarts) run.crash(id);
    for (const id of reign.restarts) run.restart(id);
    release?.();
  }
  run.dropNothing();
}

/**
 * Plays the reigns for their safety alone: a check stops at its first failure, so a run without progress would hide an unsafe one.
 * A last leader reaches all nodes, which shows what the others have lost.
 */
export function playForSafety(raft: Raft, all: readonly Reign[]): void {
  const { ids } = raft.run;
  const order = all.at(-1)?.order.toReversed() ?? ids;
  play(raft, [
    ...all,
    {
      restarts: [],
      order,
      isBlind: false,
      hasRival: false,
      areRequestsLate: false,
      requests: 1,
      followers: ids.length,
      messages: ENOUGH,
      late: [],
    },
  ]);
  expectOneBank(raft);
  // Replicas that do nothing are safe.
  if (raft.outcomes.last === 0) expectCommit(new Raft({ isLossless: true }), 'In a reliable network');
}

function lead(
  raft: Raft,
  leader: NodeId,
  followers: readonly NodeId[],
  { requests, areRequestsLate, messages, late }: Reign,
): void {
  const { run } = raft;
  const counts = new Map<NodeId, number>();
  const allowed = messages === ENOUGH ? 'those' : `the first ${messages}`;
  const exception =
    followers.length === 0 ? '' : ` but ${allowed} between node ${leader} and ${formatNodes(followers)}`;
  run.drop(`all messages${exception}`, (from, to) => {
    if (from === to) return false;
    if (from !== leader) return to !== leader || !followers.includes(from);
    counts.set(to, (counts.get(to) ?? 0) + 1);
    return !followers.includes(to) || (counts.get(to) ?? 0) > messages;
  });
  const isCutShort = areRequestsLate && followers.length > 0;
  if (isCutShort) {
    const { confirmed } = raft.history.inTerm(raft.history.of(leader).ledTerm);
    raft.hurry(leader);
    drain(raft, [leader, ...followers], () => confirmed.size > 0);
    run.drop('all further messages', (from, to) => from !== to);
  }
  for (let i = 0; i < requests; i++) raft.submit(leader);
  drain(raft, [leader, ...followers]);
  if (followers.length > 0 && !isCutShort) {
    // The heartbeat repairs logs, and announces what is committed.
    raft.hurry(leader);
    drain(raft, [leader, ...followers]);
  }
  redeliver(raft, late, run.ids);
}
