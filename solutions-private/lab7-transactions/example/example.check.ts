/** The correct runs of `--example` and of the handout's pictures. `rules.json` chooses the pictures' steps. */
import { labTest } from 'harness/author';
import { MS } from '../../../labs/lab7-transactions/checks/interface.ts';
import { Bank } from '../../../labs/lab7-transactions/checks/runs.ts';
import { move, read, transfer } from '../../../labs/lab7-transactions/checks/support/requests.ts';

const PAYMENT = transfer('ann', 'bob', 30);

labTest('example', () => {
  const bank = new Bank();
  bank.ask(2, PAYMENT, 6);
  bank.ask(0, read('bob'), MS / 2);
  bank.run.request(101, 1, { clientId: 101, clientSeq: 1, ...read('bob') });
  bank.run.runFor(MS / 4);
});

labTest('picture-transactions', () => new Bank().ask(2, PAYMENT, MS / 2));

labTest('picture-transactions-conflict', () => {
  const bank = new Bank(2);
  bank.ask(0, PAYMENT, 0);
  bank.ask(1, transfer('bob', 'ann', 5), MS / 2);
});

/** The transfer has committed, but shard 0 doesn't know. */
function withLostCommit(): Bank {
  const bank = new Bank();
  bank.run.drop('the commit to node 0', (_from, to, { type }) => to === 0 && type === 'commit');
  bank.ask(2, PAYMENT, MS / 2);
  bank.run.dropNothing();
  return bank;
}

labTest('picture-network', () => withLostCommit().run.runFor(MS));

labTest('picture-crashes', () => {
  const { run } = withLostCommit();
  run.crash(2);
  run.restart(2);
  run.runFor(0.9 * MS);
});

labTest('picture-moves', () => withLostCommit().ask(0, move(0, 1, 1), MS));
