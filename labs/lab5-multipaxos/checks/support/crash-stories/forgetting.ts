/**
 * The replicas forget slot 1 while node 0 lags. Nodes 1 and 2 have voted in slots 2 and 3, and only node 2 knows that slot 3 is decided.
 * So the states that they store are ahead of what they may forget.
 */
import { type CrashStory, sweepCrashes } from 'harness/author';
import { isOfRoles } from '../../../../paxos-common/messages.ts';
import { MAX_TIME_TO_STORE, MS, send, waitFor } from '../../runs.ts';
import { expectAnswer, expectCaughtUp, expectOneBank } from '../expectations.ts';
import type { Script } from '../script.ts';
import { carries, decide, keepFromVoting, ledBy, nthDeposit, restartWithoutWitness } from './moves.ts';

const [FIRST, SECOND, THIRD] = [nthDeposit(1), nthDeposit(2), nthDeposit(3)];

const FORGETTING: Omit<CrashStory<Script>, 'finish'> = {
  start: () => {
    const script = ledBy(2);
    keepFromVoting(script);
    decide(script, 2, FIRST);
    script.run.drop(
      'all about slots 2 and 3 to node 0, and the decision of slot 3 to node 1',
      (_from, to, message) => {
        if (to === 0) return carries(message, SECOND) || carries(message, THIRD);
        return to === 1 && !isOfRoles(message) && carries(message, THIRD);
      },
    );
    decide(script, 2, SECOND);
    decide(script, 2, THIRD);
    return script;
  },
  steps: [
    ({ bank, run }) => {
      const isOver = (): boolean => run.up.length < 3 || bank.outcomes.forgetters.size === 3;
      waitFor(bank, isOver, MAX_TIME_TO_STORE + 10 * MS);
      run.runFor(MS);
    },
  ],
  recover: restartWithoutWitness,
};

/** Node 0 takes over, and has only the victim's votes to go by. */
export function sweepKeptVotes(): void {
  sweepCrashes({
    ...FORGETTING,
    finish: (script, victim) => {
      const partner = victim === 2 ? 2 : 1;
      script.elect(0, [partner]);
      script.propose(0, nthDeposit(4), [partner]);
      script.finish(0);
    },
  });
}

/** The victim leads. It must send node 0 the missing slots, and recognize the request of the forgotten one. */
export function sweepKeptDecisions(): void {
  sweepCrashes({
    ...FORGETTING,
    victims: [1, 2],
    finish: (script, leader = 2) => {
      const { bank, run } = script;
      script.finish(leader);
      expectCaughtUp(bank, 'When faults have stopped', () => run.up);
      send(bank, leader, FIRST);
      expectAnswer(bank, 'When faults have stopped', leader, nthDeposit(4));
      expectOneBank(bank);
    },
  });
}
