import { checksOf, expect, fc, property } from 'harness/author';
import { formatNodeCount } from '../../paxos-common/node-count.ts';
import { withSetup } from '../../paxos-common/setup-calls.ts';
import { type Lab4, type Learn, quorumOf } from './interface.ts';
import { expectLearnerAnswers } from './support/role-answers.ts';

const check = checksOf<Lab4>('learner');

const learn = (from: number, rnd: number, val: string): Learn => Object.freeze({ from, rnd, val });

check(
  'le-quorum',
  {
    title: 'A learner returns a value that a quorum has accepted',
    points: 2,
    stage: 'roles',
    requires: ['4.8'],
  },
  (student) => {
    for (const nodeCount of [1, 2, 3, 4, 5, 6, 7]) {
      const learner = new student.Learner(0, nodeCount);
      for (let count = 1; count <= quorumOf(nodeCount); count++) {
        expect(
          learner.handleLearn(learn(nodeCount - count, 2, 'a')),
          `the answer to learn ${count} from ${formatNodeCount(nodeCount)}`,
        ).toBe(count === quorumOf(nodeCount) ? 'a' : undefined);
      }
    }
  },
);

check(
  'le-count',
  {
    title: 'A learner counts each node once, and each round separately',
    points: 3,
    stage: 'roles',
    requires: ['4.9'],
  },
  (student) => {
    const repeated = new student.Learner(1, 5);
    for (const from of [3, 3, 3, 4, 3, 4])
      expect(
        repeated.handleLearn(learn(from, 1, 'a')),
        'the answer while only nodes 3 and 4 of 5 have accepted',
      ).toBeUndefined();
    expect(repeated.handleLearn(learn(1, 1, 'a')), 'the answer to the learn from a third node').toBe('a');

    const learner = new student.Learner(0, 3);
    for (const [from, rnd] of [
      [0, 1],
      [1, 2],
      [2, 0],
      [2, 5],
      [0, 3],
    ] as const) {
      expect(
        learner.handleLearn(learn(from, rnd, 'a')),
        `the answer to a learn from node ${from} for round ${rnd}, while no round has two`,
      ).toBeUndefined();
    }
    expect(learner.handleLearn(learn(1, 5, 'a')), 'the answer to the second learn for round 5').toBe('a');
  },
);

check(
  'le-once',
  { title: 'A learner returns a value only once', points: 1, stage: 'roles', requires: ['4.10'] },
  withSetup((student, setup) => {
    const learner = new student.Learner(2, 3);
    setup(
      '4.8',
      learner.handleLearn(learn(0, 1, 'a')),
      'the answer to the first learn from 3 nodes',
      undefined,
    );
    expect(learner.handleLearn(learn(1, 1, 'a')), 'the answer to the second learn').toBe('a');
    for (const [from, rnd] of [
      [2, 1],
      [0, 1],
      [0, 4],
      [1, 4],
      [2, 4],
    ] as const) {
      expect(
        learner.handleLearn(learn(from, rnd, 'a')),
        `the answer to a later learn from node ${from} for round ${rnd}`,
      ).toBeUndefined();
    }
  }),
);

const learns = fc.array(fc.record({ from: fc.nat(4), rnd: fc.nat(4) }), { maxLength: 16, size: 'max' });

check(
  'le-random',
  {
    title: 'A learner answers random learns correctly',
    points: 1,
    stage: 'roles',
    requires: ['4.8', '4.9', '4.10'],
    hint: 'The report shows a shortest sequence. Write down the highest round and its nodes after each call.',
  },
  property(
    [fc.integer({ min: 1, max: 5 }), fc.boolean(), learns],
    (student, nodeCount, hasOneValue, drawn) => {
      const learner = new student.Learner(0, nodeCount);
      const all = drawn.map(({ from, rnd }) => learn(from % nodeCount, rnd, hasOneValue ? 'a' : `v${rnd}`));
      expectLearnerAnswers(learner, nodeCount, all);
    },
    { runs: 300 },
  ),
);
