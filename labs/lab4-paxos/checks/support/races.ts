/** Races that reigns draw too rarely. In each of them, one missing rule lets a second value be chosen. */
import type { NodeId } from 'harness/author';
import { MS } from '../runs.ts';
import type { DirectedRun } from './directed-run.ts';

export type Race = (run: DirectedRun, a: NodeId, b: NodeId, c: NodeId) => void;

/** Each node comes first once: only node 0 has round 0, and the order of the values can matter. */
export const CASTS = [
  [0, 1, 2],
  [1, 2, 0],
  [2, 0, 1],
] as const;

const acceptAfterHigherVote: Race = (run, a, b, c) => {
  const low = run.round(a, [a, b], []);
  run.round(c, [c, b], [c, a]);
  run.accept(low, a);
  run.round(b, [b, a], [b, a]);
};

const replacedVote: Race = (run, a, b, c) => {
  const low = run.round(a, [a, b], [a]);
  run.round(c, [c, b], [c, a]);
  run.accept(low, a);
  run.round(b, [b, a], [b, a]);
};

/** Promises must neither erase a vote nor make it look newer. */
const staleVoteLast: Race = (run, a, b, c) => {
  run.round(a, [a, b], [a]);
  run.round(c, [c, b], [c, b]);
  run.prepare(run.begin(b), b);
  run.prepare(run.begin(a), a);
  run.round(b, [b, a], [b, a]);
};

const promiseForOldRound: Race = (run, a, b, c) => {
  const old = run.begin(a);
  run.prepare(old, b);
  run.promise(old, b);
  run.round(c, [c, b], [c, b]);
  const next = run.round(a, [a], []);
  run.promise(old, b);
  run.accept(next, a, b);
};

/** Nodes have time to ask each other for a decision that doesn't exist yet. */
const questionAfterOneVote: Race = (run, a, b, c) => {
  run.round(a, [a, b], [a]);
  run.keepUninformed(c);
  run.resign(a);
  run.wait(8 * MS);
  run.round(c, [c, b], [c, b]);
};

/** A majority accepts the same value in different rounds, and still another one is chosen. */
const votesInTwoRounds: Race = (run, a, b, c) => {
  const first = run.round(a, [a, b], [a]);
  run.round(c, [c, b], [c]);
  const third = run.round(b, [b, a], [b]);
  run.round(c, [c, a], [c, a]);
  for (const [round, from] of [
    [first, a],
    [third, b],
    [first, a],
  ] as const)
    run.learn(round, from, b);
};

/** Like `votesInTwoRounds`, but a proposer hears of the two votes. */
const reportsOfTwoRounds: Race = (run, a, b, c) => {
  run.round(a, [a, b], [a]);
  run.round(c, [c, b], [c]);
  run.round(b, [b, a], [b]);
  run.round(b, [b, a], []);
  run.round(c, [c, a], [c, a]);
};

export const RACES: readonly Race[] = [
  acceptAfterHigherVote,
  replacedVote,
  staleVoteLast,
  promiseForOldRound,
  questionAfterOneVote,
  votesInTwoRounds,
  reportsOfTwoRounds,
];

/** With three nodes, a leader that handles its own messages directly is half of each quorum, which hides these races. */
export const RACES_OF_FIVE: readonly ((run: DirectedRun) => void)[] = [
  function acceptAfterHigherVote(run) {
    const low = run.round(0, [0, 1, 2], [0]);
    run.round(4, [4, 3, 2], [4, 3, 1]);
    run.accept(low, 1);
    run.round(2, [2, 1, 0], [2, 1, 0]);
  },
  function twoStaleVotes(run) {
    const low = run.round(0, [0, 1, 2], [0, 1]);
    run.round(4, [4, 3, 2], [4, 3, 2]);
    for (const from of [0, 1, 1]) run.learn(low, from, 0);
    run.round(0, [0, 2, 1], [0, 2, 1]);
  },
];

function crashInPromise(afterEffects: number): Race {
  return (run, a, b, c) => {
    const low = run.round(a, [a, b], [a]);
    const high = run.round(c, [c], []);
    run.crashAfter(b, afterEffects);
    run.prepare(high, b);
    run.restart(b);
    run.promise(high, b);
    run.accept(low, b);
    run.accept(high, c, b);
  };
}

/** The crash may leave the new round with the old value. */
function crashInVote(afterEffects: number): Race {
  return (run, a, b, c) => {
    run.round(a, [a, b], [a]);
    run.round(c, [c, b], [c, b]);
    const round = run.round(c, [c, b], []);
    run.crashAfter(a, afterEffects);
    run.accept(round, a);
    run.restart(a);
    run.round(b, [b, a], [b, a]);
  };
}

const restartAfterVoteWithoutPromise: Race = (run, a, b, c) => {
  const low = run.round(a, [a, b], [a]);
  run.round(c, [c, b], [c, a]);
  run.restart(a);
  run.accept(low, a);
  run.round(b, [b, a], [b, a]);
};

const restartWithStaleVote: Race = (run, a, b, c) => {
  run.round(a, [a, b], [a]);
  run.round(c, [c, b], [c, b]);
  run.prepare(run.begin(b), a);
  run.restart(a);
  run.round(b, [b, a], [b, a]);
};

/** The leader's own acceptor never hears of the round, so only the proposer can remember it. */
function oldPromisesAgain(leadsAgain: boolean): Race {
  return (run, a, b, c) => {
    const round = run.round(a, [b, c], [b, c]);
    run.restart(a);
    if (leadsAgain) run.lead(a);
    else run.propose(a);
    run.promise(round, b, c);
    run.wait(MS / 5);
    run.accept(round, b, c);
  };
}

function otherQuorumAfterRestart(leadsAgain: boolean): Race {
  return (run, a, b, c) => {
    run.round(a, [a, b], [a]);
    const round = run.round(c, [c, b], [c, b]);
    run.prepare(round, a);
    run.restart(c);
    if (leadsAgain) run.lead(c);
    run.promise(round, a, b);
    run.wait(MS / 5);
    run.accept(round, a, b);
  };
}

/** The restarted leader's own promise, which has no vote, completes a second quorum for its old round. */
const ownPromiseAfterRestart: Race = (run, a, b, c) => {
  run.round(a, [a, b], [a]);
  const round = run.round(c, [a, b], [a, b]);
  run.restart(c);
  run.propose(c);
  run.prepare(round, c);
  run.promise(round, c, b);
  run.wait(MS / 5);
  run.accept(round, c, b);
};

export const CRASH_RACES: readonly Race[] = [
  restartAfterVoteWithoutPromise,
  restartWithStaleVote,
  ...[1, 2].map(crashInPromise),
  ...[2, 4].map(crashInVote),
  ...[true, false].flatMap((leadsAgain) => [
    oldPromisesAgain(leadsAgain),
    otherQuorumAfterRestart(leadsAgain),
  ]),
  ownPromiseAfterRestart,
];
