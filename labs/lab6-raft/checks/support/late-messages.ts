/**
 * No old message may take a follower back, even just after a restart or an installed snapshot.
 *
 * A leader commits entries with the follower, and crashes. The follower gets old messages again. Then nodes that lack those entries
 * ask for its vote, and clients use the bank, so a step back breaks a safety guarantee. No message is forged, and no election has to
 * succeed, so it suits every design.
 */
import { formatNodes, type Message, type NodeId, requirement, type SentMessage } from 'harness/author';
import { toRaftMessage } from '../interface.ts';
import { Raft } from '../runs.ts';
import { campaign, drain, holdCampaign } from './campaigns.ts';
import { expectCommit, expectOneBank } from './expectations.ts';
import type { Kind, Past } from './pasts.ts';

const LEADER: NodeId = 0;
const FOLLOWER: NodeId = 1;
/** This node tries to lead when the leader has crashed. */
const HEIR: NodeId = 2;

/** The further roles, which depend on the number of nodes. */
interface Cast {
  readonly nodeCount: number;
  /** These complete the leader's majority, and crash with it. */
  readonly allies: readonly NodeId[];
  /** This node confirms the entries that the follower misses, and outlives the leader. */
  readonly standIn: NodeId;
}

const THREE_NODES: Cast = { nodeCount: 3, allies: [], standIn: HEIR };
/** With five nodes, the leader never needs the heir. So the heir can be an earlier leader that never learns of the new term. */
const FIVE_NODES: Cast = { nodeCount: 5, allies: [3], standIn: 4 };

/** The number of entries of an earlier leader that reach no other node. They go beyond the next leader's first snapshots. */
const STRANDED_COUNT = 5;
/** The number of requests that a follower misses when it falls behind. */
const MISSED_COUNT = 3;
/** `submit` takes the accounts in turn, so this many requests show all balances. */
const ACCOUNT_COUNT = 3;
const LONG_LOG_FACTOR = 10;

interface Options {
  readonly snapshotEvery: number;
  /** In the end, clients repeat their requests. */
  readonly hasSessions: boolean;
}

export function playLateMessages(past: Past, { snapshotEvery, hasSessions }: Options): Raft {
  const cast = past.opening === 'heir-led' ? FIVE_NODES : THREE_NODES;
  const distances = Array.from({ length: cast.nodeCount }, (_, id) =>
    id === FOLLOWER && past.keepsLongLog ? LONG_LOG_FACTOR * snapshotEvery : snapshotEvery,
  );
  const raft = new Raft({ nodes: cast.nodeCount, delay: 1, hasDisk: true, snapshotEvery: distances });
  const { run } = raft;
  if (past.opening === 'heir-stands') {
    winCloseElection(raft, past);
  } else {
    electLeader(raft, cast, past);
    commitEntries(raft, cast, past);
  }
  for (const id of [LEADER, ...cast.allies]) run.crash(id);
  run.dropNothing();

  if (past.installsBefore) repeatLastSnapshot(raft);
  if (past.restartsBefore) restartFollower(raft);
  const isSnapshotIgnored = repeatOldMessages(raft, past);
  if (past.restartsAfter) restartFollower(raft);

  takeOver(raft, past, hasSessions);
  expectOneBank(raft);
  requirement('6.33', () =>
    run.expectNow(
      'A follower also confirms an old snapshot',
      () => !isSnapshotIgnored || `node ${FOLLOWER} sent no answer`,
    ),
  );
  // Replicas that do nothing are safe.
  if (raft.outcomes.last === 0) expectCommit(new Raft({ isLossless: true }), 'In a reliable network');
  return raft;
}

/**
 * The heir leads, and then loses the next term by the follower's vote. The leader adds no entry, so the heir's log stays suitable. The
 * follower takes or installs a snapshot only after it has voted.
 */
function winCloseElection(raft: Raft, { catchesUp }: Past): void {
  const { run } = raft;
  campaign(raft, HEIR, [LEADER]);
  connect(raft, HEIR, catchesUp === 'never-behind' ? [LEADER, FOLLOWER] : [LEADER]);
  serve(raft, HEIR, 2);
  connect(raft, HEIR, [LEADER]);
  beat(raft, HEIR);
  run.crash(HEIR);
  run.restart(HEIR);
  holdCampaign(raft, HEIR, [FOLLOWER]);
  campaign(raft, LEADER, [FOLLOWER]);
  connect(raft, LEADER, [FOLLOWER]);
  // The follower may sync its own snapshot only before its next answer.
  beat(raft, LEADER);
  beat(raft, LEADER);
}

/** After an earlier leader, the follower enters the leader's term without voting in it. */
function electLeader(raft: Raft, { allies, standIn }: Cast, { opening }: Past): void {
  if (opening !== 'nothing') {
    const earlier = opening === 'follower-led' ? FOLLOWER : HEIR;
    campaign(raft, earlier, [LEADER, ...allies]);
    raft.run.drop('all messages', (from, to) => from !== to);
    for (let count = 0; count < STRANDED_COUNT; count++) raft.submit(earlier);
    beat(raft, earlier);
  }
  campaign(raft, LEADER, [opening === 'nothing' ? FOLLOWER : standIn, ...allies]);
}

/** The leader serves the early requests, those that the follower misses, and the last ones. */
function commitEntries(raft: Raft, cast: Cast, past: Past): void {
  const { allies, standIn } = cast;
  connect(raft, LEADER, [FOLLOWER, standIn, ...allies]);
  beat(raft, LEADER);
  serve(raft, LEADER, past.earlyCount);
  if (past.catchesUp === 'from-leader') catchUpFromLeader(raft, cast);
  if (past.catchesUp === 'from-late-entries') catchUpFromLateEntries(raft, cast);
  connect(raft, LEADER, [past.missesLast ? standIn : FOLLOWER, ...allies]);
  serve(raft, LEADER, past.lastCount);
  if (past.knowsCommit) beat(raft, LEADER);
}

/** The follower misses several heartbeats, each of which may have another snapshot. Then it gets the next one. */
function catchUpFromLeader(raft: Raft, { allies, standIn }: Cast): void {
  connect(raft, LEADER, [standIn, ...allies]);
  for (let count = 0; count < MISSED_COUNT; count++) {
    serve(raft, LEADER, 1);
    beat(raft, LEADER);
  }
  connect(raft, LEADER, [FOLLOWER, ...allies]);
  beat(raft, LEADER);
}

/**
 * The leader's entries are delayed. The stand-in gets all but the last, one by one, so the leader takes snapshots and sends them to the
 * follower. These are lost. Then the follower gets all entries, and confirms more than any of those snapshots covers.
 */
function catchUpFromLateEntries(raft: Raft, { allies, standIn }: Cast): void {
  const { run, sent } = raft;
  const deliver = (messages: readonly SentMessage[], ids: readonly NodeId[]): void => {
    for (const { from, to, message } of messages)
      if (from === LEADER && ids.includes(to)) run.redeliver(from, to, message);
    drain(raft, run.up);
  };
  run.drop(`all messages but those to node ${LEADER}`, (from, to) => from !== to && to !== LEADER);
  const delayedByRequest = Array.from({ length: MISSED_COUNT }, (): readonly SentMessage[] => {
    const since = sent.length;
    raft.submit(LEADER);
    beat(raft, LEADER);
    return sent.slice(since);
  });
  for (const delayed of delayedByRequest.slice(0, -1)) {
    deliver(delayed, [standIn, ...allies]);
    beat(raft, LEADER);
  }
  deliver(delayedByRequest.flat(), [FOLLOWER, ...allies]);
}

function repeatLastSnapshot(raft: Raft): void {
  const last = raft.sent.findLast(
    ({ to, message }) => to === FOLLOWER && message.type === 'install-snapshot',
  );
  if (last !== undefined) raft.run.redeliver(last.from, FOLLOWER, last.message);
  drain(raft, raft.run.up);
}

/**
 * Delivers the old messages of one kind. The leader's later messages could repair what an earlier one breaks, so only one of its own
 * arrives. Returns whether that is a snapshot which the follower should answer, and doesn't.
 */
function repeatOldMessages(raft: Raft, { kind, pick }: Past): boolean {
  const { run, sent } = raft;
  const { term } = raft.history.of(LEADER);
  const old = sent.filter(({ from, to }) => from !== FOLLOWER && to === FOLLOWER);
  const ofKind = (wanted: Kind): readonly SentMessage[] =>
    old.filter(({ message }) => kindOf(message, term) === wanted);
  // Every design sends entries, but not every run has a snapshot or an empty heartbeat.
  const choices = ofKind(kind).length > 0 ? ofKind(kind) : ofKind('entries');
  const index = pick % Math.max(1, choices.length);
  const chosen = kind === 'others' ? ofKind(kind) : choices.slice(index, index + 1);
  const hasLeftTerm = sent.some(({ from, message }) => from === FOLLOWER && Number(message.term) > term);
  const since = sent.length;
  for (const { from, message } of chosen) run.redeliver(from, FOLLOWER, message);
  drain(raft, run.up);

  if (hasLeftTerm || !chosen.some(({ message }) => kindOf(message, term) === 'snapshot')) return false;
  const hasAnswered = (): boolean =>
    sent.slice(since).some(({ from, to }) => from === FOLLOWER && to === LEADER);
  if (!hasAnswered()) raft.awaitReactions();
  return !hasAnswered();
}

/** `term` is the leader's. */
function kindOf(sent: Message, term: number): Kind {
  const message = toRaftMessage(sent);
  if (message?.term !== term) return 'others';
  if (message.type === 'install-snapshot') return 'snapshot';
  if (message.type !== 'append-entries') return 'others';
  return message.entries.length > 0 ? 'entries' : 'heartbeat';
}

/**
 * The nodes that are up campaign until one wins. Those that lack the last entries try first, and replace these entries if they
 * win. The requests to the winner show whether the follower has lost money or sessions.
 */
function takeOver(raft: Raft, { missesLast }: Past, hasSessions: boolean): void {
  const { run, outcomes } = raft;
  const others = run.up.filter((id) => id !== FOLLOWER);
  const candidates = missesLast ? [FOLLOWER, ...others] : [...others, FOLLOWER];
  const winner = candidates.find((candidate) =>
    campaign(
      raft,
      candidate,
      candidates.filter((id) => id !== candidate),
    ),
  );
  run.dropNothing();
  if (winner === undefined) return;
  const answered = raft.asked.filter(({ val }) => outcomes.answerTo(val) !== undefined);
  for (let count = 0; count < ACCOUNT_COUNT; count++) raft.submit(winner);
  for (const { val } of hasSessions ? answered : []) raft.send(winner, val);
  // The first heartbeat repairs the logs, and the second one announces the commit index.
  beat(raft, winner);
  beat(raft, winner);
}

/** Only messages between the leader and these nodes arrive. */
function connect({ run }: Raft, leader: NodeId, ids: readonly NodeId[]): void {
  run.drop(
    `all messages but those between node ${leader} and ${formatNodes(ids.toSorted())}`,
    (from, to) =>
      from !== to && !(from === leader && ids.includes(to)) && !(to === leader && ids.includes(from)),
  );
}

/** The leader gets so many requests, one after the other. */
function serve(raft: Raft, leader: NodeId, requestCount: number): void {
  for (let count = 0; count < requestCount; count++) {
    raft.submit(leader);
    drain(raft, raft.run.up);
  }
}

/** The node sends its heartbeats now, if it leads. */
function beat(raft: Raft, id: NodeId): void {
  if (raft.leaders.includes(id)) raft.hurry(id);
  drain(raft, raft.run.up);
}

function restartFollower({ run }: Raft): void {
  run.crash(FOLLOWER);
  run.restart(FOLLOWER);
}
