import { checksOf, expectFields, fc, property } from 'harness/author';
import { execute } from '../../bank-common/bank-model.ts';
import { balance, deposit, transfer, withdrawal } from '../../bank-common/transactions.ts';
import { withSetup } from '../../paxos-common/setup-calls.ts';
import type { Lab5, Transaction } from './interface.ts';

const check = checksOf<Lab5>('bank');

const done = (left: number) => ({ ok: true, balance: left, reason: '' });
const refused = (left: number, reason: string) => ({ reason, ok: false, balance: left });

check(
  'bk-transactions',
  {
    title: 'Deposit, withdrawal, transfer and balance give the right results',
    points: 1,
    stage: 'roles',
    requires: ['5.14', '5.16'],
  },
  withSetup((student, setup) => {
    const bank = new student.Bank();
    expectFields(bank.execute('a', balance), 'the balance of a new account').toEqual(done(0));
    expectFields(bank.execute('a', deposit(7)), 'a deposit of 7').toEqual(done(7));
    expectFields(bank.execute('a', withdrawal(8)), 'a withdrawal of 8 from 7').toEqual(
      refused(7, 'overdraft'),
    );
    expectFields(bank.execute('a', withdrawal(7)), 'a withdrawal of 7 from 7').toEqual(done(0));
    setup('5.14', bank.execute('a', deposit(10)), 'a deposit of 10', done(10));
    expectFields(bank.execute('a', transfer(4, 'b')), 'a transfer of 4 from 10').toEqual(done(6));
    expectFields(bank.execute('b', balance), 'the balance of "b" after a transfer of 4').toEqual(done(4));
    expectFields(bank.execute('b', transfer(5, 'a')), 'a transfer of 5 from 4').toEqual(
      refused(4, 'overdraft'),
    );
    expectFields(bank.execute('a', transfer(6, 'a')), 'a transfer of 6 to the same account').toEqual(done(6));
  }),
);

check(
  'bk-amounts',
  { title: 'Amounts are positive safe integers', points: 1, stage: 'roles', requires: ['5.15'] },
  withSetup((student, setup) => {
    const bank = new student.Bank();
    setup('5.14', bank.execute('a', deposit(6)), 'a deposit of 6', done(6));
    for (const amount of [0, -3, 1.5, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 53]) {
      for (const wrong of [deposit(amount), withdrawal(amount), transfer(amount, 'b')])
        expectFields(bank.execute('a', wrong), `a ${wrong.type} of ${amount}`).toEqual(refused(6, 'amount'));
    }
    expectFields(bank.execute('b', balance), 'the balance of "b" after refused transfers').toEqual(done(0));
  }),
);

const account = fc.constantFrom('a', 'b', 'c');
const amount = fc.integer({ min: -1, max: 9 });
const transaction: fc.Arbitrary<Transaction> = fc.oneof(
  { weight: 4, arbitrary: amount.map(deposit) },
  { weight: 2, arbitrary: amount.map(withdrawal) },
  { weight: 3, arbitrary: fc.tuple(amount, account).map(([many, to]) => transfer(many, to)) },
  { weight: 1, arbitrary: fc.constant(balance) },
);

check(
  'bk-sequence',
  {
    title: 'The balances are right after every sequence of transactions',
    points: 1,
    stage: 'roles',
    requires: ['5.14', '5.15', '5.16'],
    hint: 'This is the shortest sequence that fails.',
  },
  property(
    [fc.array(fc.tuple(account, transaction), { maxLength: 20, size: 'max' })],
    (student, orders) => {
      const bank = new student.Bank();
      const balances = new Map<string, number>();
      for (const [on, what] of orders) {
        const { result, changes } = execute(balances, on, what);
        for (const [name, left] of changes) balances.set(name, left);
        expectFields(
          bank.execute(on, Object.freeze({ ...what })),
          `a ${what.type} on account "${on}"`,
        ).toEqual(result);
      }
    },
    { runs: 100 },
  ),
);
