import { checksOf, type NodeId } from 'harness/author';
import { notBegun } from '../../bank-common/not-begun.ts';
import { change, deposits, overdrafts } from '../../bank-common/transactions.ts';
import { FixedElection } from '../../paxos-common/scripted-elections.ts';
import { ALPHA, type Lab5 } from './interface.ts';
import { type Bank, runBank, SOON, serve } from './runs.ts';
import { expectAnswer, expectCaughtUp, expectReads, expectServed } from './support/expectations.ts';
import { withOneLoss } from './support/one-loss.ts';

checksOf<Lab5>('bank')(
  'rp-lost-once',
  {
    title: 'One lost message doesn’t stop the bank',
    points: 1,
    requires: ['5.31'],
    hint: 'The leader stays, so no election helps. Set a timer, and try again if there was no progress.',
    stage: 'new-leader',
    isBasic: true,
  },
  () => {
    withOneLoss((bank, type) =>
      expectServed(bank, `After one ${type} was lost`, serve(bank.run, [overdrafts(2)]), 5 * SOON),
    );
  },
);

const CHANGE = change(2, 3);

checksOf<Lab5>('reconfiguration')(
  'rc-works',
  {
    title: 'New replicas take over',
    points: 0,
    requires: ['5.39', '5.42'],
    hint: 'Reconfiguration earns points once this works.',
    stage: 'reconfiguration',
    isBasic: true,
  },
  (student) => {
    let hasCalledAmong = false;
    class WatchedElection extends FixedElection {
      override among(nodes: readonly NodeId[]): void {
        hasCalledAmong = true;
        super.among(nodes);
      }
    }
    const bank = runBank({ nodes: 4, replicas: [0, 1, 2], hasDisk: true }, () => new WatchedElection(2));
    const { run } = bank;
    run.start();
    try {
      expectAnswer(bank, 'In a reliable network', 2, CHANGE);
      expectServed(bank, 'While the replicas change', serve(run, [deposits(2 * ALPHA)]), 5 * SOON);
      expectCaughtUp(bank, 'When the replicas are 2 and 3', () => [2, 3], 5 * SOON);
      run.crash(0);
      run.crash(1);
      expectReads(bank, 'With only the new replicas', 5 * SOON);
    } catch (error) {
      if (isBegun(student, bank, hasCalledAmong)) throw error;
      throw notBegun(
        hasCalledAmong
          ? "Reconfiguration (optional): handle 'reconfigure' in Replica (5.39)"
          : 'Reconfiguration (optional): call election.among (5.45)',
      );
    }
  },
);

/**
 * The stage is begun once the replicas handle `reconfigure` themselves, instead of passing it to the bank. If its result doesn't show
 * which of the two did, `among` decides, because only this stage needs it.
 */
function isBegun(student: Lab5, { run }: Bank, hasCalledAmong: boolean): boolean {
  const applied = run.ids
    .flatMap((id) => run.emitted(id, 'apply'))
    .find(({ val }) => Object(val).transaction?.type === 'reconfigure');
  const { ok, reason } = Object(applied?.result);
  // Only the bank refuses an amount.
  if (reason === 'amount') return false;
  return hasCalledAmong || (ok === true && !isGrantedByBank(student));
}

/** No requirement says what a bank does with `reconfigure`, so it may also throw. */
function isGrantedByBank(student: Lab5): boolean {
  try {
    return new student.Bank().execute(CHANGE.account, CHANGE.transaction).ok;
  } catch {
    return false;
  }
}
