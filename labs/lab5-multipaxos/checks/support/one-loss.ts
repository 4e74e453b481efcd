import { loseOnce } from '../../../bank-common/lose-once.ts';
import { type Bank, fixed, runBank } from '../runs.ts';

/** Plays a run for each type of message of the roles, in which the first such message is lost. */
export function withOneLoss(play: (bank: Bank, type: string) => void): void {
  for (const type of ['prepare', 'promise', 'accept', 'learn']) {
    const bank = runBank({ nodes: 3 }, fixed(2));
    // Without node 0, each quorum needs the messages between the other two.
    loseOnce(bank.run, [1, 2], type);
    bank.run.start(1, 2);
    play(bank, type);
  }
}
