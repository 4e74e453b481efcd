import { checksOf, expect, expectFields, fc, property, requirement } from 'harness/author';
import { formatNodeCount } from '../../paxos-common/node-count.ts';
import { withSetup } from '../../paxos-common/setup-calls.ts';
import {
  type Accept,
  ALPHA,
  type Lab5,
  NO_OP,
  type PromiseReport,
  type PromiseSlot,
  quorumOf,
  request,
} from './interface.ts';
import { type ProposerInput, proposerAnswer } from './support/oracle.ts';

const check = checksOf<Lab5>('roles');

const val = (slot: number, rnd: number) =>
  request(100 + rnd, slot, 'a', { type: 'deposit', amount: rnd + 1 });
const mine = (seq: number) => request(200, seq, 'b', { type: 'balance' });
const report = (slot: number, vrnd: number): PromiseSlot => ({ slot, vrnd, vval: val(slot, vrnd) });
const promise = (to: number, from: number, rnd: number, ...slots: readonly PromiseSlot[]): PromiseReport =>
  Object.freeze({ to, from, rnd, slots: Object.freeze([...slots]) });
const accept = (from: number, slot: number, rnd: number, value = val(slot, rnd)): Accept => ({
  from,
  slot,
  rnd,
  val: value,
});

check(
  'pr-quorum',
  { title: 'A quorum of promises starts phase 2, once', points: 1, stage: 'roles', requires: ['5.6', '5.7'] },
  (student) => {
    const proposer = new student.Proposer(1, 5, 0);
    for (const from of [3, 3, 4, 3, 4])
      requirement('5.7', () =>
        expect(
          proposer.handlePromise(promise(1, from, 1)),
          'the answer to promises of at most 2 of 5 nodes',
        ).toBeUndefined(),
      );
    proposer.increaseCrnd();
    requirement('5.6', () => expect(proposer.crnd, 'the second round of node 1 of 5').toBe(6));
    for (const [from, rnd] of [
      [0, 1],
      [3, 6],
      [2, 11],
      [4, 6],
    ] as const) {
      const answer = proposer.handlePromise(promise(1, from, rnd));
      requirement('5.7', () =>
        expect(answer, 'the answer when at most 2 of 5 nodes have promised round 6').toBeUndefined(),
      );
    }
    requirement('5.7', () =>
      expectFields(
        proposer.handlePromise(promise(1, 0, 6)),
        'the answer to the third promise of round 6',
      ).toEqual([]),
    );
    const spaced = new student.Proposer(1, 3, 0, 7);
    spaced.increaseCrnd();
    requirement('5.6', () => expect(spaced.crnd, 'the second round of node 1 with a step of 7').toBe(8));
    for (const nodeCount of [1, 2, 3, 4, 5]) {
      const id = nodeCount - 1;
      const one = new student.Proposer(id, nodeCount, 3);
      requirement('5.6', () => expect(one.crnd, 'the first round').toBe(id));
      for (let from = 0; from < nodeCount; from++) {
        const answer = one.handlePromise(promise(id, from, id));
        const isQuorum = from + 1 === quorumOf(nodeCount);
        requirement('5.7', () =>
          expectFields(answer, `the answer to promise ${from + 1} of ${formatNodeCount(nodeCount)}`).toEqual(
            isQuorum ? [] : undefined,
          ),
        );
      }
    }
  },
);

check(
  'pr-highest',
  {
    title: 'The proposer takes the value with the highest vrnd, slot by slot',
    points: 1,
    stage: 'roles',
    requires: ['5.8'],
  },
  withSetup((student, setup) => {
    const reports = [
      promise(2, 0, 8, report(1, 3), report(2, 1)),
      promise(2, 1, 8, report(1, 1), report(2, 4)),
    ] as const;
    for (const [first, second] of [reports, [reports[1], reports[0]]] as const) {
      const proposer = new student.Proposer(2, 3, 0);
      for (const crnd of [5, 8]) {
        proposer.increaseCrnd();
        setup('5.6', proposer.crnd, 'the next round of node 2 of 3', crnd);
      }
      setup('5.7', proposer.handlePromise(first), 'the answer before a quorum', undefined);
      expectFields(
        proposer.handlePromise(second),
        'the accepts after votes of rounds 3 and 1 in slot 1, and of rounds 1 and 4 in slot 2',
      ).toEqual([accept(2, 1, 8, val(1, 3)), accept(2, 2, 8, val(2, 4))]);
    }
    const proposer = new student.Proposer(1, 3, 0);
    setup(
      '5.7',
      proposer.handlePromise(promise(1, 0, 1, report(1, 0))),
      'the answer before a quorum',
      undefined,
    );
    const answer = proposer.handlePromise(promise(1, 2, 1));
    expectFields(answer, 'the accepts after one vote, of round 0').toEqual([accept(1, 1, 1, val(1, 0))]);
  }),
);

check(
  'pr-no-ops',
  { title: 'Slots without a report get a no-op', points: 1, stage: 'roles', requires: ['5.9'] },
  withSetup((student, setup) => {
    const proposer = new student.Proposer(0, 3, 0);
    for (const crnd of [3, 6]) {
      proposer.increaseCrnd();
      setup('5.6', proposer.crnd, 'the next round of node 0 of 3', crnd);
    }
    setup(
      '5.7',
      proposer.handlePromise(promise(0, 1, 6, report(1, 1), report(5, 1))),
      'the answer before a quorum',
      undefined,
    );
    proposer.adu = 1;
    expectFields(
      proposer.handlePromise(promise(0, 2, 6, report(3, 2))),
      'the accepts after reports of slots 3 and 5',
    ).toEqual([
      accept(0, 2, 6, NO_OP),
      accept(0, 3, 6, val(3, 2)),
      accept(0, 4, 6, NO_OP),
      accept(0, 5, 6, val(5, 1)),
    ]);
  }),
);

check(
  'pr-window',
  {
    title: 'New values get the next slots within the window',
    points: 1,
    stage: 'roles',
    requires: ['5.10', '5.11'],
  },
  withSetup((student, setup) => {
    const proposer = new student.Proposer(1, 3, 5);
    setup(
      '5.7',
      proposer.handlePromise(promise(1, 0, 1, report(6, 0))),
      'the answer before a quorum',
      undefined,
    );
    requirement('5.11', () =>
      expect(proposer.propose(mine(1)), 'the proposal after one promise of 3 nodes').toBeUndefined(),
    );
    setup('5.8', proposer.handlePromise(promise(1, 2, 1)), 'the accepts after a report of slot 6', [
      accept(1, 6, 1, val(6, 0)),
    ]);
    for (let slot = 7; slot <= 5 + ALPHA; slot++) {
      const proposal = proposer.propose(mine(slot));
      requirement('5.10', () =>
        expectFields(proposal, `a proposal when adu is 5 and slots 6 to ${slot - 1} are proposed`).toEqual(
          accept(1, slot, 1, mine(slot)),
        ),
      );
    }
    requirement('5.11', () =>
      expect(proposer.propose(mine(20)), `a proposal when ${ALPHA} slots are in flight`).toBeUndefined(),
    );
    proposer.adu = 6;
    requirement('5.10', () =>
      expectFields(proposer.propose(mine(20)), 'a proposal after slot 6 is decided').toEqual(
        accept(1, 6 + ALPHA, 1, mine(20)),
      ),
    );
    proposer.increaseCrnd();
    proposer.adu = 7;
    requirement('5.11', () =>
      expect(proposer.propose(mine(21)), 'a proposal without promises of the new round').toBeUndefined(),
    );
  }),
);

const step = fc.oneof(
  {
    weight: 10,
    arbitrary: fc.record({
      from: fc.nat(8),
      /** Promises of other rounds must not count. */
      roundsOff: fc.constantFrom(0, 0, 0, 0, 0, -1, 1),
      slots: fc.array(fc.record({ slot: fc.integer({ min: 1, max: 9 }), vrnd: fc.nat(20) }), {
        maxLength: 4,
      }),
    }),
  },
  { weight: 2, arbitrary: fc.integer({ min: 1, max: 5 }) },
  { weight: 5, arbitrary: fc.constant('propose' as const) },
  { weight: 1, arbitrary: fc.constant('increase' as const) },
);

/** The requirement that an answer breaks if it is wrong. */
function requirementOf(isProposal: boolean, answer: unknown, due: unknown): string {
  if (isProposal) return due === undefined ? '5.11' : '5.10';
  if (!Array.isArray(answer) || !Array.isArray(due)) return '5.7';
  return answer.length === due.length ? '5.8' : '5.9';
}

check(
  'pr-sequence',
  {
    title: 'The proposer is right after every sequence of calls',
    points: 1,
    stage: 'roles',
    requires: ['5.6', '5.7', '5.8', '5.9', '5.10', '5.11'],
    hint: 'This is the shortest sequence that fails. Write down the promises, adu and the next slot.',
  },
  property(
    [fc.integer({ min: 1, max: 9 }), fc.nat(8), fc.nat(9), fc.array(step, { maxLength: 30, size: 'max' })],
    (student, nodeCount, at, first, steps) => {
      const id = at % nodeCount;
      const proposer = new student.Proposer(id, nodeCount, first);
      let crnd = id;
      let adu = first;
      let inputs: ProposerInput[] = [];
      /** An acceptor makes only one promise in a round. */
      const promises = new Map<string, PromiseReport>();
      for (const [i, next] of steps.entries()) {
        let answer: unknown;
        if (next === 'increase') {
          proposer.increaseCrnd();
          crnd += nodeCount;
          inputs = [{ adu }];
          requirement('5.6', () =>
            expect(proposer.crnd, `the next round of node ${id} of ${nodeCount}`).toBe(crnd),
          );
          continue;
        }
        if (typeof next === 'number') {
          adu += next;
          proposer.adu = adu;
          inputs.push({ adu });
          continue;
        }
        if (next === 'propose') {
          inputs.push({ propose: mine(i) });
          answer = proposer.propose(mine(i));
        } else {
          const rnd = crnd + next.roundsOff * nodeCount;
          const slots = [...new Map(next.slots.map(({ slot, vrnd }) => [slot, Math.min(vrnd, rnd - 1)]))]
            .filter(([, vrnd]) => vrnd >= 0)
            .sort(([a], [b]) => a - b)
            .map(([slot, vrnd]) => report(slot, vrnd));
          const from = next.from % nodeCount;
          const made = promises.get(`${from} ${rnd}`) ?? promise(id, from, rnd, ...slots);
          promises.set(`${from} ${rnd}`, made);
          inputs.push({ promise: made });
          answer = proposer.handlePromise(made);
        }
        const due = proposerAnswer(id, nodeCount, crnd, first, inputs);
        requirement(requirementOf(next === 'propose', answer, due), () =>
          expectFields(answer, `the last answer of proposer ${id} of ${nodeCount}`).toEqual(due),
        );
      }
    },
    { runs: 400 },
  ),
);
