import { checksOf, expect, expectFields, fc, property, requirement } from 'harness/author';
import { withSetup } from '../../paxos-common/setup-calls.ts';
import { type Accept, type Lab5, type Prepare, request } from './interface.ts';
import { type AcceptorInput, acceptorAnswer } from './support/oracle.ts';

const check = checksOf<Lab5>('roles');

/** A round has one value for each slot. */
const val = (slot: number, rnd: number) =>
  request(100 + rnd, slot, 'a', { type: 'deposit', amount: rnd + 1 });
const prepare = (from: number, slot: number, crnd: number): Prepare => Object.freeze({ from, slot, crnd });
const accept = (from: number, slot: number, rnd: number): Accept =>
  Object.freeze({ from, slot, rnd, val: val(slot, rnd) });
const vote = (slot: number, rnd: number) => ({ slot, rnd, val: val(slot, rnd) });

check(
  'ac-promise',
  { title: 'The acceptor promises a higher round', points: 1, stage: 'roles', requires: ['5.1', '5.4'] },
  (student) => {
    const acceptor = new student.Acceptor(1);
    expectFields(
      acceptor.handlePrepare(prepare(2, 1, 5)),
      'the answer to the first prepare, of round 5',
    ).toEqual({
      to: 2,
      from: 1,
      rnd: 5,
      slots: [],
    });
    requirement('5.1', () =>
      expect(acceptor.handlePrepare(prepare(2, 1, 5)), 'the answer to round 5 after round 5').toBeUndefined(),
    );
    expect(acceptor.handlePrepare(prepare(0, 7, 3)), 'the answer to round 3 after round 5').toBeUndefined();
    expect(acceptor.handlePrepare(prepare(0, 7, 6))?.to, 'the receiver of the promise of round 6').toBe(0);
  },
);

check(
  'ac-accept',
  {
    title: 'The acceptor accepts the promised round and higher ones',
    points: 1,
    stage: 'roles',
    requires: ['5.3'],
  },
  withSetup((student, setup) => {
    const acceptor = new student.Acceptor(0);
    setup('5.1', acceptor.handlePrepare(prepare(1, 1, 4)), 'the promise of round 4', { rnd: 4 });
    for (const slot of [2, 1, 7]) {
      const answer = { from: 0, slot, rnd: 4, val: val(slot, 4) };
      expectFields(acceptor.handleAccept(accept(1, slot, 4)), `the vote in slot ${slot}`).toEqual(answer);
    }
    expect(acceptor.handleAccept(accept(2, 2, 5))?.rnd, 'the round of the vote for a higher round').toBe(5);
    expect(acceptor.handleAccept(accept(2, 2, 5))?.slot, 'the slot of the vote for a repeated accept').toBe(
      2,
    );
  }),
);

check(
  'ac-one-round',
  { title: 'One promise holds for all slots', points: 1, stage: 'roles', requires: ['5.1', '5.3'] },
  withSetup((student, setup) => {
    const acceptor = new student.Acceptor(0);
    setup('5.1', acceptor.handlePrepare(prepare(2, 5, 8)), 'the promise of round 8', { rnd: 8 });
    for (const slot of [1, 5, 9]) {
      requirement('5.3', () =>
        expect(
          acceptor.handleAccept(accept(1, slot, 7)),
          `the answer to an accept of slot ${slot} in round 7, after a promise of round 8`,
        ).toBeUndefined(),
      );
    }
    setup('5.3', acceptor.handleAccept(accept(1, 3, 10)), 'the vote in slot 3', vote(3, 10));
    requirement('5.3', () =>
      expect(
        acceptor.handleAccept(accept(2, 4, 8)),
        'the answer to an accept of slot 4 in round 8, after a vote in slot 3 and round 10',
      ).toBeUndefined(),
    );
    requirement('5.1', () =>
      expect(
        acceptor.handlePrepare(prepare(0, 9, 9)),
        'the answer to a prepare of round 9, after a vote in round 10',
      ).toBeUndefined(),
    );
  }),
);

check(
  'ac-reports',
  {
    title: 'A promise reports all votes from the requested slot on',
    points: 1,
    stage: 'roles',
    requires: ['5.2'],
  },
  withSetup((student, setup) => {
    const acceptor = new student.Acceptor(0);
    for (const [slot, rnd] of [
      [4, 1],
      [2, 1],
      [6, 1],
      [2, 4],
      [3, 4],
    ] as const) {
      setup('5.3', acceptor.handleAccept(accept(1, slot, rnd)), `the vote in slot ${slot}`, vote(slot, rnd));
    }
    const report = (slot: number, vrnd: number) => ({ slot, vrnd, vval: val(slot, vrnd) });
    const promise = acceptor.handlePrepare(prepare(2, 3, 5));
    expectFields(promise?.slots, 'the reported votes from slot 3 on').toEqual([
      report(3, 4),
      report(4, 1),
      report(6, 1),
    ]);
    const before = JSON.stringify(promise);
    setup('5.3', acceptor.handleAccept(accept(2, 4, 5)), 'the vote in slot 4', vote(4, 5));
    setup('5.2', JSON.stringify(promise), 'the first promise, after a later vote', before);
    expectFields(
      acceptor.handlePrepare(prepare(1, 1, 7))?.slots,
      'the reported votes from slot 1 on, after another vote in slot 4',
    ).toEqual([report(2, 4), report(3, 4), report(4, 5), report(6, 1)]);
    expectFields(
      acceptor.handlePrepare(prepare(1, 7, 10))?.slots,
      'the reported votes from slot 7 on',
    ).toEqual([]);
    expect(JSON.stringify(promise), 'the first promise, after later calls').toBe(before);
  }),
);

check(
  'ac-forgets',
  { title: 'Forgotten slots don’t come back', points: 1, stage: 'roles', requires: ['5.5'] },
  withSetup((student, setup) => {
    const acceptor = new student.Acceptor(0);
    for (const slot of [1, 2, 3, 4])
      setup('5.3', acceptor.handleAccept(accept(1, slot, 1)), `the vote in slot ${slot}`, vote(slot, 1));
    acceptor.forget(2);
    expect(
      acceptor.handleAccept(accept(1, 2, 1)),
      'the answer to an accept of the forgotten slot 2',
    ).toBeUndefined();
    expect(
      acceptor.handlePrepare(prepare(2, 2, 5)),
      'the answer to a prepare from slot 2 on',
    ).toBeUndefined();
    expect(
      acceptor.handlePrepare(prepare(2, 3, 5))?.slots.map(({ slot }) => slot),
      'the reported slots from slot 3 on',
    ).toEqual([3, 4]);
    acceptor.forget(1);
    expect(
      acceptor.handleAccept(accept(2, 2, 5)),
      'the answer for slot 2 after forget(2) and forget(1)',
    ).toBeUndefined();
    expect(
      acceptor.handleAccept(accept(1, 5, 1)),
      'the answer to round 1 after a promise of round 5',
    ).toBeUndefined();
  }),
);

const round = fc.oneof(
  { weight: 9, arbitrary: fc.nat(12) },
  { weight: 1, arbitrary: fc.integer({ min: 90, max: 1_000_000 }) },
);
const slot = fc.oneof(
  { weight: 9, arbitrary: fc.integer({ min: 1, max: 5 }) },
  { weight: 1, arbitrary: fc.integer({ min: 90, max: 120 }) },
);
const input: fc.Arbitrary<AcceptorInput> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({ from: fc.nat(2), slot, crnd: round }).map((one) => ({ prepare: { ...one } })),
  },
  {
    weight: 7,
    arbitrary: fc.tuple(slot, round).map(([on, rnd]) => ({ accept: accept(rnd % 3, on, rnd) })),
  },
  { weight: 1, arbitrary: fc.nat(3).map((forget) => ({ forget })) },
);

/** The requirement that a wrong last answer breaks. */
function requirementOf(inputs: readonly AcceptorInput[], isContentWrong: boolean): string {
  const withoutForgetting = acceptorAnswer(
    0,
    inputs.filter((one) => !('forget' in one)),
  );
  if (!isContentWrong && (withoutForgetting === undefined) !== (acceptorAnswer(0, inputs) === undefined))
    return '5.5';
  if ('accept' in (inputs.at(-1) ?? {})) return '5.3';
  return isContentWrong ? '5.2' : '5.1';
}

check(
  'ac-sequence',
  {
    title: 'The acceptor is right after every sequence of messages',
    points: 1,
    stage: 'roles',
    requires: ['5.1', '5.2', '5.3', '5.4', '5.5'],
    hint: 'This is the shortest sequence that fails. Follow rnd and the votes on paper.',
  },
  property(
    [fc.array(fc.tuple(fc.boolean(), input), { maxLength: 20, size: 'max' })],
    (student, drawn) => {
      // Two acceptors, which must not share memory.
      const acceptors = [3, 0].map((id) => ({
        id,
        role: new student.Acceptor(id),
        inputs: [] as AcceptorInput[],
      }));
      for (const [isFirst, next] of drawn) {
        const acceptor = acceptors[isFirst ? 0 : 1];
        if (acceptor === undefined) continue;
        const { id, role, inputs } = acceptor;
        inputs.push(next);
        if ('forget' in next) {
          role.forget(next.forget);
          continue;
        }
        const answer =
          'accept' in next
            ? role.handleAccept(next.accept)
            : role.handlePrepare(Object.freeze({ ...next.prepare }));
        const due = acceptorAnswer(id, inputs);
        requirement(requirementOf(inputs, answer !== undefined && due !== undefined), () =>
          expectFields(answer, `the last answer of acceptor ${id}`).toEqual(due),
        );
      }
    },
    { runs: 400 },
  ),
);
