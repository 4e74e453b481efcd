import { checksOf, expectFields, fc, property } from 'harness/author';
import {
  type Lab4,
  type Learn,
  NO_ROUND,
  NO_VALUE,
  type PromiseReport,
} from '../../../labs/lab4-paxos/checks/interface.ts';
import { type AcceptorInput, proposerAnswer } from '../../../labs/lab4-paxos/checks/support/oracle.ts';
import {
  createProposer,
  expectAcceptorAnswer,
  expectLearnerAnswers,
  increaseCrnd,
} from '../../../labs/lab4-paxos/checks/support/role-answers.ts';

const acceptor = checksOf<Lab4>('acceptor');
const proposer = checksOf<Lab4>('proposer');
const learner = checksOf<Lab4>('learner');

/** Mostly small rounds, which often collide. */
const round = fc.oneof(
  { weight: 9, arbitrary: fc.nat(12) },
  { weight: 1, arbitrary: fc.integer({ min: 90, max: 1_000_000 }) },
);

const inputs = fc.array(
  fc.record({
    at: fc.nat(1),
    input: fc.oneof(
      fc.record({ from: fc.nat(4), crnd: round }).map((prepare): AcceptorInput => ({ prepare })),
      round.map((rnd): AcceptorInput => ({ accept: { from: rnd % 5, rnd, val: `v${rnd}` } })),
    ),
  }),
  { maxLength: 24, size: 'max' },
);

acceptor(
  'ac-large-rounds',
  {
    title: 'Two acceptors answer random sequences with large rounds',
    points: 2,
    stage: 'roles',
    requires: ['4.1', '4.2', '4.3'],
    hint: 'Keep all state in the fields of each acceptor. Rounds may skip any number of rounds.',
  },
  property(
    [inputs],
    (student, drawn) => {
      const acceptors = [3, 0].map((id) => ({
        id,
        role: new student.Acceptor(id),
        given: [] as AcceptorInput[],
      }));
      for (const { at, input } of drawn) {
        const chosen = acceptors[at];
        if (chosen === undefined) continue;
        const { id, role, given } = chosen;
        given.push(input);
        const answer =
          'accept' in input
            ? role.handleAccept(Object.freeze({ ...input.accept }))
            : role.handlePrepare(Object.freeze({ ...input.prepare }));
        expectAcceptorAnswer(answer, `the answer of acceptor ${id} to the last message`, id, given);
      }
    },
    { runs: 300 },
  ),
);

const promiseStep = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({ from: fc.nat(8), offset: fc.constantFrom(0, 0, 0, 0, 0, -1, 1, -2) }),
  },
  { weight: 1, arbitrary: fc.constant('increase' as const) },
  { weight: 1, arbitrary: fc.constantFrom('a', 'b', 'c').map((value) => ({ value })) },
);

proposer(
  'pr-new-values',
  {
    title: 'A proposer with up to nine nodes uses the client value at the time of the accept',
    points: 2,
    stage: 'roles',
    requires: ['4.4', '4.5', '4.6', '4.7'],
    hint: 'Read `clientValue` when the quorum is complete. It can change before that.',
  },
  property(
    [
      fc.integer({ min: 1, max: 9 }),
      fc.nat(8),
      fc.array(fc.integer({ min: NO_ROUND, max: 40 }), { minLength: 9, maxLength: 9 }),
      fc.array(promiseStep, { maxLength: 40, size: 'max' }),
    ],
    (student, nodeCount, anyId, acceptedRounds, steps) => {
      const id = anyId % nodeCount;
      const role = createProposer(student, id, nodeCount);
      let clientValue = 'client';
      role.clientValue = clientValue;
      let crnd = id;
      let promises: PromiseReport[] = [];
      for (const step of steps) {
        if (step === 'increase') {
          increaseCrnd(role, nodeCount);
          crnd += nodeCount;
          promises = [];
        } else if ('value' in step) {
          clientValue = step.value;
          role.clientValue = clientValue;
        } else {
          const from = step.from % nodeCount;
          const rnd = crnd + step.offset * nodeCount;
          // As in Paxos, each round has one value, and a node reports only lower rounds.
          const vrnd = Math.max(NO_ROUND, Math.min(acceptedRounds[from] ?? NO_ROUND, rnd - 1));
          const vval = vrnd === NO_ROUND ? NO_VALUE : `v${vrnd}`;
          const promise = Object.freeze({ to: id, from, rnd, vrnd, vval });
          promises.push(promise);
          expectFields(
            role.handlePromise(promise),
            `the answer of node ${id} of ${nodeCount} to the last promise`,
          ).toEqual(proposerAnswer(id, nodeCount, crnd, clientValue, promises));
        }
      }
    },
    { runs: 300 },
  ),
);

learner(
  'le-large-rounds',
  {
    title: 'A learner with up to nine nodes answers random learns with large rounds',
    points: 1,
    stage: 'roles',
    requires: ['4.8', '4.9', '4.10'],
    hint: 'Try even numbers of nodes, repeated learns, and rounds that skip numbers.',
  },
  property(
    [
      fc.integer({ min: 1, max: 9 }),
      fc.array(fc.record({ from: fc.nat(8), rnd: round }), { maxLength: 30, size: 'max' }),
      fc.boolean(),
      fc.nat(3),
    ],
    (student, nodeCount, drawn, hasOneValue, maxRound) => {
      const role = new student.Learner(nodeCount - 1, nodeCount);
      const given: Learn[] = [];
      for (const { from, rnd: drawnRound } of drawn) {
        const rnd = drawnRound > 12 ? drawnRound : drawnRound % (maxRound + 1);
        const learn = Object.freeze({ from: from % nodeCount, rnd, val: hasOneValue ? 'a' : `v${rnd}` });
        given.push(learn);
      }
      expectLearnerAnswers(role, nodeCount, given);
    },
    { runs: 300 },
  ),
);
