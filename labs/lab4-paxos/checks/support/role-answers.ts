/**
 * Compares the answers of the roles with the oracle. A wrong answer is attributed to the requirement that it breaks, whichever check
 * sees it, so that one mistake is charged once. An answer may have further fields.
 */
import { expect, expectFields, requirement } from 'harness/author';
import { formatNodeCount } from '../../../paxos-common/node-count.ts';
import type { Lab4, Learn, Learner, Proposer } from '../interface.ts';
import { type AcceptorInput, acceptorAnswer, isLearnable, learnerAnswer } from './oracle.ts';

export function expectAcceptorAnswer(
  answer: unknown,
  note: string,
  id: number,
  inputs: readonly AcceptorInput[],
): void {
  const expected = acceptorAnswer(id, inputs);
  const ofPrepare = answer === undefined || expected === undefined ? '4.1' : '4.2';
  requirement('accept' in (inputs.at(-1) ?? {}) ? '4.3' : ofPrepare, () =>
    expectFields(answer, note).toEqual(expected),
  );
}

/** Passes `learns` to a learner. It may return a value early, for a quorum in a round that isn't the highest. */
export function expectLearnerAnswers(learner: Learner, nodeCount: number, learns: readonly Learn[]): void {
  let hasReturned = false;
  for (const [i, learn] of learns.entries()) {
    const soFar = learns.slice(0, i + 1);
    const answer = learner.handleLearn(learn);
    const note = `the answer to learn ${i + 1}, with ${formatNodeCount(nodeCount)}`;
    if (hasReturned) requirement('4.10', () => expect(answer, note).toBeUndefined());
    else if (answer !== learn.val || !isLearnable(nodeCount, soFar))
      expect(answer, note).toEqual(learnerAnswer(nodeCount, soFar));
    hasReturned ||= answer !== undefined;
  }
}

/** Creates a proposer for a check that relies on its rounds. */
export function createProposer(student: Lab4, id: number, nodeCount: number): Proposer {
  return expectRound(new student.Proposer(id, nodeCount), id, `the first crnd of node ${id}`);
}

export function increaseCrnd(proposer: Proposer, nodeCount: number): void {
  const { crnd } = proposer;
  proposer.increaseCrnd();
  expectRound(proposer, crnd + nodeCount, `the crnd after ${crnd}, with ${formatNodeCount(nodeCount)}`);
}

function expectRound(proposer: Proposer, expected: number, note: string): Proposer {
  requirement('4.4', () => expect(proposer.crnd, note).toBe(expected));
  return proposer;
}
