import { checksOf, expect, expectFields, fc, property, requirement } from 'harness/author';
import { withSetup } from '../../paxos-common/setup-calls.ts';
import { type Lab4, NO_ROUND, NO_VALUE } from './interface.ts';
import type { AcceptorInput } from './support/oracle.ts';
import { expectAcceptorAnswer } from './support/role-answers.ts';

const check = checksOf<Lab4>('acceptor');

const prepare = (crnd: number, from = crnd % 3) => Object.freeze({ from, crnd });
const accept = (rnd: number, val: string, from = rnd % 3) => Object.freeze({ from, rnd, val });

check(
  'ac-promise',
  { title: 'An acceptor promises only higher rounds', points: 3, stage: 'roles', requires: ['4.1'] },
  (student) => {
    const acceptor = new student.Acceptor(0);
    const promised = (crnd: number) => acceptor.handlePrepare(prepare(crnd))?.rnd;
    expect(promised(0), 'the first promise, for round 0').toBe(0);
    expect(promised(4), 'the promise for round 4').toBe(4);
    expect(promised(3), 'the promise for round 3, after one for round 4').toBeUndefined();
    expect(promised(4), 'the second promise for round 4').toBeUndefined();
    expect(promised(5), 'the promise for round 5, after a prepare for round 3').toBe(5);
    requirement('4.3', () =>
      expect(
        acceptor.handleAccept(accept(8, 'a'))?.rnd,
        'the learn for round 8, after a promise for round 5',
      ).toBe(8),
    );
    expect(promised(7), 'the promise for round 7, after round 8 was accepted').toBeUndefined();
    expect(promised(8), 'the promise for round 8, after round 8 was accepted').toBeUndefined();
    expect(promised(9), 'the promise for round 9, after round 8 was accepted').toBe(9);
  },
);

check(
  'ac-report',
  { title: 'A promise reports the last accepted value', points: 3, stage: 'roles', requires: ['4.2'] },
  withSetup((student, setup) => {
    const acceptor = new student.Acceptor(1);
    const promise = (crnd: number) => acceptor.handlePrepare(prepare(crnd, 2));
    const expected = { to: 2, from: 1 };
    expectFields(promise(2), 'the promise of a new acceptor').toEqual({
      ...expected,
      rnd: 2,
      vrnd: NO_ROUND,
      vval: NO_VALUE,
    });
    setup('4.1', acceptor.handlePrepare(prepare(4)), 'the promise for round 4', { rnd: 4 });
    setup('4.3', acceptor.handleAccept(accept(4, 'a')), 'the learn for round 4', { rnd: 4, val: 'a' });
    const reported = { vrnd: 4, vval: 'a' };
    expectFields(promise(5), "the promise after 'a' was accepted in round 4").toEqual({
      ...expected,
      rnd: 5,
      ...reported,
    });
    expectFields(promise(8), 'the next promise').toEqual({ ...expected, rnd: 8, ...reported });
    setup('4.3', acceptor.handleAccept(accept(8, 'b')), 'the learn for round 8', { rnd: 8, val: 'b' });
    setup('4.3', acceptor.handleAccept(accept(7, 'c')), 'the learn for round 7, after round 8', undefined);
    expectFields(
      promise(11),
      "the promise after 'b' was accepted in round 8, and round 7 was ignored",
    ).toEqual({
      ...expected,
      rnd: 11,
      vrnd: 8,
      vval: 'b',
    });
  }),
);

check(
  'ac-accept',
  {
    title: 'An acceptor accepts no round that is lower than a promised one',
    points: 3,
    stage: 'roles',
    requires: ['4.3'],
  },
  withSetup((student, setup) => {
    const acceptor = new student.Acceptor(2);
    const learn = (rnd: number, val: string) => acceptor.handleAccept(accept(rnd, val));
    expectFields(learn(1, 'a'), 'the learn for round 1, without any promise').toEqual({
      from: 2,
      rnd: 1,
      val: 'a',
    });
    setup('4.1', acceptor.handlePrepare(prepare(5)), 'the promise for round 5', { rnd: 5 });
    expect(learn(4, 'b'), 'the learn for round 4, after a promise for round 5').toBeUndefined();
    expectFields(learn(5, 'c'), 'the learn for the promised round 5').toEqual({ from: 2, rnd: 5, val: 'c' });
    expectFields(learn(5, 'c'), 'the learn for a repeated accept').toEqual({ from: 2, rnd: 5, val: 'c' });
    expectFields(learn(7, 'd'), 'the learn for round 7, after a promise for round 5').toEqual({
      from: 2,
      rnd: 7,
      val: 'd',
    });
    expect(learn(6, 'e'), 'the learn for round 6, after round 7 was accepted').toBeUndefined();
    setup('4.1', acceptor.handlePrepare(prepare(12)), 'the promise for round 12', { rnd: 12 });
    setup('4.1', acceptor.handlePrepare(prepare(9)), 'the promise for round 9, after round 12', undefined);
    expect(learn(10, 'f'), 'the learn for round 10, after promises for round 12 and not 9').toBeUndefined();
  }),
);

const inputs = fc.array(
  fc.oneof(
    fc.nat(9).map((crnd): AcceptorInput => ({ prepare: prepare(crnd) })),
    // Each round has one value. Acceptors may rely on it.
    fc.nat(9).map((rnd): AcceptorInput => ({ accept: accept(rnd, `v${rnd}`) })),
  ),
  { maxLength: 14, size: 'max' },
);

check(
  'ac-random',
  {
    title: 'An acceptor answers random sequences correctly',
    points: 1,
    stage: 'roles',
    requires: ['4.1', '4.2', '4.3'],
    hint: 'The report shows a shortest sequence. Write down rnd, vrnd and vval after each call.',
  },
  property(
    [fc.nat(2), inputs],
    (student, id, all) => {
      const acceptor = new student.Acceptor(id);
      for (const [i, input] of all.entries()) {
        const answer =
          'accept' in input ? acceptor.handleAccept(input.accept) : acceptor.handlePrepare(input.prepare);
        expectAcceptorAnswer(
          answer,
          `the answer to the last ${'accept' in input ? 'accept' : 'prepare'}`,
          id,
          all.slice(0, i + 1),
        );
      }
    },
    { runs: 300 },
  ),
);
