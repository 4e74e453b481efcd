/**
 * A restarted replica stands by its word. Where a copy doesn't, the past is played again with that crash, and ends in a way that uses
 * what the replica forgot. An ending has only real messages and demands no progress, so a safe design passes it.
 */
import { diceOf, type NodeId, questionDisks } from 'harness/author';
import { NO_ROUND } from '../../interface.ts';
import { MS, SOON, send, waitFor } from '../../runs.ts';
import { expectOneBank } from '../expectations.ts';
import { Script } from '../script.ts';
import { Past, type PastReign, stepsOf } from './past.ts';
import { type Contradiction, Questions } from './questions.ts';

type Move = (past: Past, victim: NodeId, partner: NodeId) => void;

const ENDINGS: Readonly<Record<Contradiction['subject'], readonly Move[]>> = {
  promise: [letOldLeadersPropose, takeOverWithPartner],
  vote: [takeOverWithPartner],
  round: [leadWithOldPromises, takeOverWithPartner],
  state: [answerProbes],
};
/** So many doubts about each subject get their endings, besides the last one. */
const MAX_DOUBTS = 3;
/** A restarted leader gets so many attempts to reach the rounds that it had used. */
const MAX_ROUNDS = 6;

export function questionPast(all: readonly PastReign[]): void {
  // Silent replicas are safe, so they must first show that a new leader serves clients.
  new Script({ hasDisk: true }).finish(0);
  let isForged = false;
  const doubts = questionDisks({
    start: (monitor) => new Past(monitor, isForged),
    steps: all.flatMap(stepsOf),
    questioner: (past) => new Questions(past),
    // A replica can also lose its promise without a crash.
    finish: (past) => letOldLeadersPropose(past, past.voters[0] ?? 0),
  });
  const dice = diceOf(all[0]?.seed ?? 0, 'doubts');
  for (const [subject, moves] of Object.entries(ENDINGS)) {
    const own = doubts.filter(({ contradiction }) => (contradiction?.subject ?? subject) === subject);
    const first = own.find(({ contradiction }) => contradiction?.question !== undefined);
    const question = first?.contradiction?.question;
    // The rules see this answer, and charge it as a dangerous step if no ending shows harm. A made-up message breaks no guarantee.
    if (first !== undefined && question !== undefined) {
      isForged = true;
      const past = first.replay();
      isForged = false;
      past.restart(first.node);
      past.run.isolate(first.node);
      past.run.deliver(Number(question.from), first.node, question);
      past.run.runFor(MS);
    }
    // The last doubt has the most at stake.
    for (const { node, replay } of new Set([...own.slice(-1), ...dice.shuffle(own).slice(0, MAX_DOUBTS)])) {
      for (const index of subject === 'state' ? [0] : [0, 1]) {
        const past = replay();
        // A replica that leads from its start may choose its round in other code.
        past.trust(subject === 'round' && index === 1 ? node : -1, [node]);
        past.run.restart(node);
        for (const move of moves) move(past, node, past.others(node)[index] ?? 0);
        expectOneBank(past.bank);
      }
    }
  }
}

/** The others propose with the victim, the earlier leader first. Then the victim's own last accepts reach it late. */
function letOldLeadersPropose(past: Past, victim: NodeId): void {
  past.reachesItself = true;
  const late = past.messages('accept', victim, victim);
  const rivals = past.others(victim).toSorted((a, b) => past.rulers.indexOf(a) - past.rulers.indexOf(b));
  for (const id of rivals) {
    if (!past.leads(id)) past.elect(id, [victim]);
    for (const _ of [1, 2]) past.proposeFully(id, past.fresh(), [victim]);
    past.deliver(late);
  }
}

/** The victim leads again, and the promises of its earlier rounds arrive once more. */
function leadWithOldPromises(past: Past, victim: NodeId): void {
  const others = past.others(victim);
  const old = others.flatMap((id) => past.messages('promise', id, victim));
  const last = Math.max(...old.map(({ message }) => Number(message.rnd)));
  const { facts } = past.bank;
  past.reachesItself = true;
  for (let count = 0, round = NO_ROUND; count === 0 || (count < MAX_ROUNDS && round < last); count++) {
    if (count > 0 || !past.leads(victim)) past.elect(victim, []);
    waitFor(past.bank, () => facts.round(victim) > round);
    round = facts.round(victim);
    past.deliver(old);
    for (const _ of [1, 2]) past.proposeFully(victim, past.fresh(), others);
  }
}

/** The victim and its partner are the only quorum. The one that knows less leads, and fills the next slots. */
function takeOverWithPartner(past: Past, victim: NodeId, partner: NodeId): void {
  const { outcomes } = past.bank;
  const [leader, voter] =
    outcomes.executed(victim) < outcomes.executed(partner) ? [victim, partner] : [partner, victim];
  past.reachesItself = true;
  if (past.leads(partner)) past.proposeFully(partner, past.fresh(), []);
  // The first attempt may only find out the round.
  for (const _ of [1, 2]) past.elect(leader, [voter]);
  for (const _ of [1, 2]) past.proposeFully(leader, past.fresh(), [voter]);
}

/** The faults stop, and the victim leads. All replicas execute the probes, and must get the same results. */
function answerProbes(past: Past, victim: NodeId): void {
  const { bank, run, probes } = past;
  run.dropNothing();
  past.trust(victim);
  for (const val of probes) {
    send(bank, victim, val);
    if (!waitFor(bank, () => bank.outcomes.answerTo(val) !== undefined, SOON)) return;
  }
  run.runFor(3 * MS);
}
