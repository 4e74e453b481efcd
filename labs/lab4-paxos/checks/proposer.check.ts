import { checksOf, expect, expectFields, fc, formatCount, property } from 'harness/author';
import { formatNodeCount } from '../../paxos-common/node-count.ts';
import { withSetup } from '../../paxos-common/setup-calls.ts';
import { type Lab4, NO_ROUND, NO_VALUE, type PromiseReport, quorumOf } from './interface.ts';
import { proposerAnswer } from './support/oracle.ts';
import { createProposer, increaseCrnd } from './support/role-answers.ts';

const check = checksOf<Lab4>('proposer');

/** A promise from an acceptor that has accepted `vval` in round `vrnd`, or nothing. */
function promise(to: number, from: number, rnd: number, vrnd = NO_ROUND, vval = NO_VALUE): PromiseReport {
  return Object.freeze({ to, from, rnd, vrnd, vval });
}

/** Round and value that a promise reports, or nothing. */
type Report = readonly [vrnd?: number, vval?: string];

check(
  'pr-rounds',
  { title: 'A proposer moves through its own rounds', points: 1, stage: 'roles', requires: ['4.4'] },
  (student) => {
    for (const [id, nodeCount] of [
      [0, 3],
      [1, 3],
      [2, 3],
      [0, 1],
    ] as const) {
      const proposer = new student.Proposer(id, nodeCount);
      for (let k = 0; k < 4; k++) {
        expect(
          proposer.crnd,
          `the crnd of node ${id} of ${nodeCount} after ${formatCount(k, 'call')} of increaseCrnd`,
        ).toBe(id + k * nodeCount);
        proposer.increaseCrnd();
      }
    }
  },
);

check(
  'pr-quorum',
  {
    title: 'The promise that completes a quorum returns the accept',
    points: 2,
    stage: 'roles',
    requires: ['4.5'],
  },
  (student) => {
    for (const nodeCount of [1, 2, 3, 4, 5, 6, 7]) {
      const proposer = createProposer(student, 0, nodeCount);
      proposer.clientValue = 'a';
      for (let from = 0; from < nodeCount; from++) {
        const isComplete = from + 1 === quorumOf(nodeCount);
        expectFields(
          proposer.handlePromise(promise(0, from, 0)),
          `the answer to promise ${from + 1} from ${formatNodeCount(nodeCount)}`,
        ).toEqual(isComplete ? { from: 0, rnd: 0, val: 'a' } : undefined);
      }
    }
  },
);

check(
  'pr-count',
  {
    title: 'A proposer counts each node once, and only in the current round',
    points: 2,
    stage: 'roles',
    requires: ['4.6'],
  },
  (student) => {
    const proposer = createProposer(student, 1, 5);
    proposer.clientValue = 'a';
    const handle = (from: number, rnd: number, ...report: Report) =>
      proposer.handlePromise(promise(1, from, rnd, ...report));
    for (const from of [2, 2, 2, 4, 2, 4])
      expect(handle(from, 1), 'the answer while only nodes 2 and 4 of 5 have promised').toBeUndefined();
    expect(handle(0, 6), 'the answer to a promise for round 6, in round 1').toBeUndefined();
    increaseCrnd(proposer, 5);
    expect(handle(0, 1), 'the answer to a promise for round 1, in round 6').toBeUndefined();
    expect(handle(0, 6), 'the answer to the first promise for round 6').toBeUndefined();
    expect(handle(1, 6, 4, 'old'), 'the answer to the second promise for round 6').toBeUndefined();
    increaseCrnd(proposer, 5);
    expect(handle(2, 11), 'the answer to the first promise for round 11').toBeUndefined();
    expect(handle(3, 11), 'the answer to the second promise for round 11').toBeUndefined();
    expectFields(handle(4, 11), 'the answer to the third promise for round 11').toEqual({
      from: 1,
      rnd: 11,
      val: 'a',
    });
  },
);

check(
  'pr-client-value',
  {
    title: 'Without a reported value, a proposer proposes the client value',
    points: 1,
    stage: 'roles',
    requires: ['4.7'],
  },
  withSetup((student, setup) => {
    const proposer = createProposer(student, 1, 3);
    increaseCrnd(proposer, 3);
    setup('4.5', proposer.handlePromise(promise(1, 0, 4)), 'the answer before a quorum', undefined);
    proposer.clientValue = 'new';
    expectFields(
      proposer.handlePromise(promise(1, 2, 4)),
      'the accept, after the client value arrived between the two promises',
    ).toEqual({ from: 1, rnd: 4, val: 'new' });
    increaseCrnd(proposer, 3);
    setup('4.5', proposer.handlePromise(promise(1, 0, 7, 5, 'old')), 'the answer before a quorum', undefined);
    setup('4.7', proposer.handlePromise(promise(1, 2, 7)), 'the accept after a report of old (5)', {
      rnd: 7,
      val: 'old',
    });
    increaseCrnd(proposer, 3);
    setup('4.5', proposer.handlePromise(promise(1, 1, 10)), 'the answer before a quorum', undefined);
    expectFields(
      proposer.handlePromise(promise(1, 2, 10)),
      'the accept without a reported value, after a round with one',
    ).toEqual({ from: 1, rnd: 10, val: 'new' });
  }),
);

check(
  'pr-value',
  {
    title: 'A proposer proposes the value with the highest vrnd',
    points: 3,
    stage: 'roles',
    requires: ['4.7'],
  },
  withSetup((student, setup) => {
    const high: Report = [3, 'b'];
    const low: Report = [2, 'c'];
    const cases: readonly (readonly [Report, Report, string])[] = [
      [[0, 'a'], [], 'a'],
      [low, high, 'b'],
      [high, low, 'b'],
      [high, [], 'b'],
      [[], low, 'c'],
    ];
    for (const [first, second, val] of cases) {
      const proposer = createProposer(student, 4, 5);
      setup('4.5', proposer.handlePromise(promise(4, 4, 4)), 'the answer before a quorum', undefined);
      setup(
        '4.5',
        proposer.handlePromise(promise(4, 0, 4, ...first)),
        'the answer before a quorum',
        undefined,
      );
      const reports = [first, second].map(([vrnd, vval]) =>
        vrnd === undefined ? 'nothing' : `${vval} (${vrnd})`,
      );
      expectFields(
        proposer.handlePromise(promise(4, 2, 4, ...second)),
        `the accept after reports of ${reports.join(' and ')}`,
      ).toEqual({ from: 4, rnd: 4, val });
    }
  }),
);

/** A promise for the current round or a neighboring one, or a new round. */
const step = fc.oneof(
  { weight: 8, arbitrary: fc.record({ from: fc.nat(4), offset: fc.constantFrom(0, 0, 0, 0, -1, 1) }) },
  { weight: 1, arbitrary: fc.constant('increase' as const) },
);

check(
  'pr-random',
  {
    title: 'A proposer answers random promises correctly',
    points: 1,
    stage: 'roles',
    requires: ['4.5', '4.6', '4.7'],
    hint: 'The report shows a shortest sequence. Write down the nodes that have promised crnd after each call.',
  },
  property(
    [
      fc.integer({ min: 1, max: 5 }),
      fc.nat(4),
      fc.array(fc.integer({ min: NO_ROUND, max: 9 }), { minLength: 5, maxLength: 5 }),
      fc.array(step, { maxLength: 20, size: 'max' }),
    ],
    (student, nodeCount, anyId, acceptedRounds, steps) => {
      const id = anyId % nodeCount;
      const proposer = createProposer(student, id, nodeCount);
      proposer.clientValue = 'client';
      let crnd = id;
      let promises: PromiseReport[] = [];
      for (const next of steps) {
        if (next === 'increase') {
          increaseCrnd(proposer, nodeCount);
          crnd += nodeCount;
          promises = [];
          continue;
        }
        const from = next.from % nodeCount;
        const rnd = crnd + next.offset * nodeCount;
        // As in Paxos, each round has one value, and a node reports only lower rounds.
        const vrnd = Math.max(NO_ROUND, Math.min(acceptedRounds[from] ?? NO_ROUND, rnd - 1));
        promises.push(promise(id, from, rnd, vrnd, vrnd === NO_ROUND ? NO_VALUE : `v${vrnd}`));
        expectFields(
          proposer.handlePromise(promises.at(-1) ?? promise(id, from, rnd)),
          `the answer of node ${id} of ${nodeCount} to the last promise`,
        ).toEqual(proposerAnswer(id, nodeCount, crnd, 'client', promises));
      }
    },
    { runs: 300 },
  ),
);
