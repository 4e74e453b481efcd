/** Steers elections by dropping messages and firing timers. A replica's design may prevent the outcome, so nothing here fails a check. */
import {
  type Dice,
  formatNodes,
  type Message,
  type NodeId,
  pickMessage,
  type SentMessage,
} from 'harness/author';
import { isFromLeader, MAX_DELAY, MAX_TIMEOUT } from '../interface.ts';
import type { Raft } from '../runs.ts';

const MAX_TRIES = 5;
const MAX_ANSWERS = 16;

/** Returns whether the candidate leads. The first attempt may only tell it the current term. */
export function campaign(
  raft: Raft,
  candidate: NodeId,
  voters: readonly NodeId[],
  late: readonly number[] = [],
): boolean {
  const { run, history } = raft;
  const node = history.of(candidate);
  const leads = (): boolean => node.isLeader && voters.every((id) => history.of(id).term <= node.term);
  if (leads()) return true;
  run.drop(`all but the election of node ${candidate} by ${formatNodes(voters)}`, (from, to, message) => {
    if (from === to) return false;
    if (from !== candidate) return to !== candidate || !voters.includes(from) || isRequest(message);
    // An old leader has to learn that it was replaced.
    return !voters.includes(to) || (isFromLeader(message) && Number(message.term) >= history.of(to).term);
  });
  for (let tries = 0, refusals = 0; !leads() && refusals < 2 && tries < MAX_TRIES; tries++) {
    const answerCount = node.answers.length;
    raft.hurry(candidate);
    if (tries === 0) redeliver(raft, late, [candidate]);
    drain(raft, [candidate, ...voters]);
    if (node.answers.length > answerCount) refusals++;
    // Voters may ignore candidates until their leader has been silent for a while.
    else if (tries > 0) for (const id of voters) outwait(raft, id);
  }
  return leads();
}

/**
 * Lets a node start an election, and holds back its requests for votes. Returns a function that delivers them. With `tellsTerm`, it
 * first rejects an old request of each voter, which so enters the term without a vote.
 */
export function holdCampaign(
  raft: Raft,
  rival: NodeId,
  voters: readonly NodeId[],
  tellsTerm = false,
): () => void {
  const { run } = raft;
  const since = raft.sent.length;
  const requests = (): readonly SentMessage[] =>
    raft.sent
      .slice(since)
      .filter(
        ({ from, to, message }) => from === rival && voters.includes(to) && message.type === 'request-vote',
      );
  const connect = (text: string, isHeld: (message: Message) => boolean): void =>
    run.drop(
      text,
      (from, to, message) =>
        from !== to && ((from !== rival && to !== rival) || isFromLeader(message) || isHeld(message)),
    );
  connect(`all but pre-votes for node ${rival}`, ({ type }) => type === 'request-vote');
  for (let tries = 0; tries < 2 && requests().length === 0; tries++) {
    if (tries > 0) for (const id of voters) outwait(raft, id);
    raft.hurry(rival);
    drain(raft, [rival, ...voters]);
  }
  const held = requests();
  const repeatRequest = (isChosen: (one: SentMessage) => boolean): void => {
    const old = raft.sent.slice(0, since).findLast((one) => isRequest(one.message) && isChosen(one));
    if (old === undefined) return;
    run.redeliver(old.from, old.to, old.message);
    drain(raft, [rival, ...voters]);
  };
  for (const id of tellsTerm ? voters : []) {
    repeatRequest(({ from, to }) => from === id && to === rival);
    // A node may store its term only when it answers.
    repeatRequest(({ to }) => to === id);
  }
  return () => {
    connect(`all but votes for node ${rival}`, ({ type }) => type !== 'vote');
    for (const { to, message } of held) run.redeliver(rival, to, message);
    drain(raft, [rival, ...voters]);
  };
}

/** A rival gets the votes of a minority, in the term in which the candidate will stand next. */
export function splitVote(raft: Raft, rival: NodeId, voters: readonly NodeId[], candidate: NodeId): void {
  evenOutTerms(raft, [rival, candidate]);
  const release = holdCampaign(raft, rival, voters);
  release();
}

/** Several nodes campaign at once, twice, because the first attempt may only even out their terms. Each time, those of `restarts` that didn't win restart, and get the requests for votes again. */
export function contest(
  raft: Raft,
  candidates: readonly NodeId[],
  restarts: readonly NodeId[],
  dice: Dice,
): void {
  const { run } = raft;
  const [loss, duplication] = [dice.pick(0, 0.2, 0.4), dice.pick(0.2, 0.6)];
  const hearsLeaders = dice.chance(0.5);
  const delay = (): number => 1 + dice.below(8);
  run.route(
    `${formatNodes(candidates.toSorted())} campaign, and messages get lost, delayed and duplicated`,
    (from, to, message) => {
      if (from === to) return undefined;
      if (dice.chance(loss) || (isFromLeader(message) && !hearsLeaders)) return [];
      const isOfElection = message.type === 'request-vote' || message.type === 'vote';
      return isOfElection && dice.chance(duplication) ? [delay(), delay() + dice.below(12)] : [delay()];
    },
  );
  for (const _ of [1, 2]) {
    const since = raft.sent.length;
    for (const id of candidates) raft.hurry(id);
    drain(raft, run.ids);
    const losers = restarts.filter((id) => run.ids.includes(id) && !raft.leaders.includes(id));
    for (const id of losers) run.crash(id);
    for (const id of losers) run.restart(id);
    for (const { from, to, message } of dice.shuffle(raft.sent.slice(since)))
      if (message.type === 'request-vote' && losers.includes(to)) run.redeliver(from, to, message);
    drain(raft, run.ids);
  }
}

/** These nodes get the last request for votes again, so that their next elections are in the same term. */
export function evenOutTerms(raft: Raft, ids: readonly NodeId[]): void {
  const { run, sent, history } = raft;
  run.drop('all messages', (from, to) => from !== to);
  for (const id of ids) {
    const last = sent.findLast(
      ({ to, message }) =>
        to === id && message.type === 'request-vote' && Number(message.term) > history.of(id).term,
    );
    if (last !== undefined) run.redeliver(last.from, id, last.message);
  }
}

/** All that a leader has sent in a term arrives now, and the answers are lost. Returns the nodes that accept some of it. */
export function redeliverTerm(raft: Raft, term: number): readonly NodeId[] {
  const { run, sent } = raft;
  const since = sent.length;
  run.drop('all messages', (from, to) => from !== to);
  for (const { from, to, message } of sent.slice(0, since))
    if (isFromLeader(message) && message.term === term) run.redeliver(from, to, message);
  drain(raft, run.ids);
  const answers = sent
    .slice(since)
    .filter(({ message }) => message.success === true && message.term === term);
  return answers.map(({ from }) => from);
}

function isRequest(message: Message): boolean {
  return isFromLeader(message) || message.type === 'request-vote';
}

/** The followers of a leader that has led before get its last requests of that time again. Returns whether there are any. */
export function redeliverRequests(
  { run, sent, history }: Raft,
  leader: NodeId,
  followers: readonly NodeId[],
): boolean {
  const { term } = history.of(leader);
  const old = followers.flatMap(
    (id) =>
      sent.findLast(
        ({ from, to, message }) =>
          from === leader && to === id && isFromLeader(message) && Number(message.term) < term,
      ) ?? [],
  );
  for (const { to, message } of old) run.redeliver(leader, to, message);
  return old.length > 0;
}

/** Each node that believes that it leads gets the last answers again that don't tell it of a newer term. */
export function redeliverAnswers({ run, sent, leaders, history }: Raft): void {
  for (const id of leaders) {
    const answers = sent.filter(
      ({ to, message }) =>
        to === id && !isFromLeader(message) && !(Number(message.term) > history.of(id).term),
    );
    for (const { from, message } of answers.slice(-MAX_ANSWERS)) run.redeliver(from, id, message);
  }
}

function outwait(raft: Raft, id: NodeId): void {
  raft.run.advanceClock(id, MAX_TIMEOUT);
  raft.hurry(id);
}

/** Each number picks an earlier message, which arrives again. */
export function redeliver(raft: Raft, picks: readonly number[], receivers: readonly NodeId[]): void {
  for (const pick of picks) {
    const sent = pickMessage(
      raft.sent.filter(({ to }) => receivers.includes(to)),
      pick,
    );
    if (sent !== undefined) raft.run.redeliver(sent.from, sent.to, sent.message);
  }
}

/** Runs until these nodes have nothing left to do before their next heartbeat or timeout, or until `isDone`. */
export function drain({ run }: Raft, ids: readonly NodeId[], isDone?: () => boolean): void {
  run.settle(ids, MAX_DELAY, isDone);
}
