/** The runs of `--example 7.2` and so on. Each fails only with its bug from `rules.json`. */
import { labTest } from 'harness/author';
import { MS } from '../../../labs/lab7-transactions/checks/interface.ts';
import { Bank } from '../../../labs/lab7-transactions/checks/runs.ts';
import { move, read, transfer } from '../../../labs/lab7-transactions/checks/support/requests.ts';

const PAYMENT = transfer('ann', 'bob', 30);
/** Enough for one transaction of the solution. */
const SHORT = 0.4 * MS;

function example(requirement: string, play: (bank: Bank) => void): void {
  labTest(`without-${requirement}`, () => {
    const bank = new Bank();
    play(bank);
    bank.ask(2, read('ann', 'bob'), SHORT);
  });
}

function payWithoutBob(bank: Bank, ms: number): void {
  bank.run.drop('commits to node 1', (_from, to, { type }) => to === 1 && type === 'commit');
  bank.ask(2, PAYMENT, ms);
  bank.run.dropNothing();
}

function repeatFirst({ run, tally }: Bank, type: string): void {
  const first = tally.sent.find(({ message }) => message.type === type);
  if (first === undefined) throw new Error(`the run has no ${type}`);
  run.redeliver(first.from, first.to, first.message);
  run.runFor(SHORT);
}

example('7-2', (bank) => payWithoutBob(bank, SHORT));

example('7-4', (bank) => {
  bank.ask(0, PAYMENT, 0);
  bank.ask(1, transfer('bob', 'ann', 5));
  bank.expectAnswers();
});

example('7-8', (bank) => payWithoutBob(bank, 4 * MS));

example('7-9', (bank) => {
  bank.ask(2, PAYMENT, SHORT);
  bank.ask(2, transfer('ann', 'bob', 5), SHORT);
  repeatFirst(bank, 'prepare');
});

example('7-11', (bank) => {
  for (const [input, clientSeq] of [
    [PAYMENT, 1],
    [read('ann', 'bob'), 2],
    [PAYMENT, 1],
  ] as const) {
    bank.run.request(200, 2, { clientId: 200, clientSeq, ...input });
    bank.run.runFor(SHORT);
  }
});

example('7-12', (bank) => {
  bank.run.crash(1, { afterEffects: 1 });
  bank.ask(2, PAYMENT, 6);
  bank.run.restart(1);
  bank.run.runFor(SHORT);
});

example('7-13', (bank) => {
  payWithoutBob(bank, SHORT);
  bank.run.crash(2);
  bank.run.restart(2);
  bank.run.runFor(0.9 * MS);
});

example('7-15', (bank) => {
  payWithoutBob(bank, SHORT);
  bank.ask(1, move(1, 0, 1), SHORT);
  bank.ask(2, read('ann', 'bob'), MS);
});

example('7-16', (bank) => {
  bank.ask(0, move(0, 1, 1), SHORT);
  bank.ask(2, PAYMENT, MS);
  repeatFirst(bank, 'install');
});
