import { checksOf, expect, expectFields, fc, property, requirement } from 'harness/author';
import { formatNodeCount } from '../../paxos-common/node-count.ts';
import { type Lab5, type Learn, quorumOf, request } from './interface.ts';
import { type LearnerInput, learnerAnswer } from './support/oracle.ts';

const check = checksOf<Lab5>('roles');

const val = (slot: number, rnd: number) =>
  request(100 + rnd, slot, 'a', { type: 'deposit', amount: rnd + 1 });
const learn = (from: number, slot: number, rnd: number): Learn =>
  Object.freeze({ from, slot, rnd, val: val(slot, rnd) });

check(
  'le-quorum',
  { title: 'A quorum decides a slot, once', points: 1, stage: 'roles', requires: ['5.12'] },
  (student) => {
    for (const nodeCount of [1, 2, 3, 4, 5, 7]) {
      const learner = new student.Learner(0, nodeCount);
      const quorum = quorumOf(nodeCount);
      for (let from = 0; from < quorum; from++) {
        const decision = from + 1 === quorum ? { slot: 3, val: val(3, 2) } : undefined;
        const answer = learner.handleLearn(learn(from, 3, 2));
        expectFields(answer, `the answer to vote ${from + 1} of ${formatNodeCount(nodeCount)}`).toEqual(
          decision,
        );
      }
      expect(
        learner.handleLearn(learn(nodeCount - 1, 3, 2)),
        'the answer after the decision',
      ).toBeUndefined();
      expect(
        learner.handleLearn(learn(0, 3, 7)),
        'the answer after the decision, in a higher round',
      ).toBeUndefined();
    }
  },
);

check(
  'le-rounds',
  {
    title: 'The learner counts votes of one slot and one round',
    points: 1,
    stage: 'roles',
    requires: ['5.12'],
  },
  (student) => {
    const learner = new student.Learner(1, 3);
    const votes: readonly (readonly [from: number, slot: number, rnd: number, isDecided?: true])[] = [
      [0, 1, 1],
      [2, 2, 1],
      [0, 1, 1],
      [1, 1, 4],
      [2, 1, 1],
      [0, 2, 1, true],
      [2, 1, 4, true],
    ];
    for (const [from, slot, rnd, isDecided] of votes) {
      expectFields(
        learner.handleLearn(learn(from, slot, rnd)),
        `the answer to the vote of node ${from} for slot ${slot} in round ${rnd}`,
      ).toEqual(isDecided && { slot, val: val(slot, rnd) });
    }
  },
);

const input: fc.Arbitrary<LearnerInput> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc
      .tuple(fc.nat(8), fc.integer({ min: 1, max: 4 }), fc.constantFrom(0, 1, 2, 3, 1_000_000))
      .map(([from, slot, rnd]) => ({ learn: learn(from, slot, rnd) })),
  },
  { weight: 1, arbitrary: fc.nat(2).map((forget) => ({ forget })) },
);

check(
  'le-sequence',
  {
    title: 'The learner is right after every sequence of votes',
    points: 1,
    stage: 'roles',
    requires: ['5.12', '5.13'],
    hint: 'This is the shortest sequence that fails. Write down the votes of each slot.',
  },
  property(
    [fc.integer({ min: 1, max: 9 }), fc.array(input, { maxLength: 40, size: 'max' })],
    (student, nodeCount, drawn) => {
      const learner = new student.Learner(0, nodeCount);
      const inputs: LearnerInput[] = [];
      for (const one of drawn) {
        if ('forget' in one) {
          learner.forget(one.forget);
          inputs.push(one);
          continue;
        }
        const { from, slot, rnd } = one.learn;
        const vote = learn(from % nodeCount, slot, rnd);
        inputs.push({ learn: vote });
        requirement(inputs.some((given) => 'forget' in given && given.forget >= slot) ? '5.13' : '5.12', () =>
          expectFields(
            learner.handleLearn(vote),
            `the last answer of a learner of ${formatNodeCount(nodeCount)}`,
          ).toEqual(learnerAnswer(nodeCount, inputs)),
        );
      }
    },
    { runs: 400 },
  ),
);
