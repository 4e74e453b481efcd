/** Short stories in which a fault strikes at each possible point. They name no type of message, so they fit every design. */
import { type NodeId, sweepCrashes } from 'harness/author';
import { ACCOUNTS } from '../interface.ts';
import { Bank } from '../runs.ts';
import { transfer } from './requests.ts';

type Story = (bank: Bank) => void;

/** The coordinator owns neither shard, so each message crosses the network. */
export const annPaysBob: Story = (bank) => bank.ask(2, transfer('ann', 'bob', 30));

/** A run loses one message, all on its link from then on, or all between servers. */
type Loss = 'message' | 'link' | 'network';

const LOSS_TEXTS: Readonly<Record<Loss, string>> = {
  message: 'one message will be lost',
  link: 'one link will fail',
  network: 'all links will fail',
};
const MAX_POSITIONS = 20;

/** Plays `story` once for each of its messages between servers, and lets the loss begin there. `finish` goes on from that state. */
export function sweepLosses(loss: Loss, story: Story, finish: Story): void {
  for (let position = 0; position < MAX_POSITIONS; position++) {
    const bank = new Bank();
    let count = 0;
    let failedLink: string | undefined;
    bank.run.route(LOSS_TEXTS[loss], (from, to) => {
      if (from === to || count++ < position) return undefined;
      const isFirst = failedLink === undefined;
      failedLink ??= `${from} ${to}`;
      const isLost = isFirst || loss === 'network' || (loss === 'link' && failedLink === `${from} ${to}`);
      return isLost ? [] : undefined;
    });
    story(bank);
    const isLast = failedLink === undefined;
    finish(bank);
    if (isLast) return;
  }
}

/** Asks a server for a transfer within one shard. If the shard has dropped a lock too early, one of two transfers gets lost. */
export function tempt(bank: Bank, server: NodeId, shard: number = server): void {
  const [from = '', to = ''] = ACCOUNTS[shard] ?? [];
  bank.ask(server, transfer(from, to, server + 1));
}

/** Everything arrives once more, so that the servers need all that they should remember. */
export function finishWithCopies(bank: Bank): void {
  bank.expectProgress();
  bank.repeatMessages();
  bank.repeatRequests(1);
  bank.expectProgress();
}

/** Crashes each server at each point of `steps`. It restarts cut off, so that only its disk can tell it what to do in `whileAlone`. */
export function sweepRestarts(
  steps: readonly Story[],
  whileAlone: (bank: Bank, victim: NodeId) => void,
): void {
  sweepCrashes({
    start: () => new Bank(),
    steps,
    recover(bank, victim) {
      bank.run.isolate(victim);
      bank.run.restart(victim);
      whileAlone(bank, victim);
      bank.run.heal();
    },
    finish: finishWithCopies,
    crashesBeforeSends: true,
  });
}

export function restartAll({ run }: Bank): void {
  for (const id of run.ids) run.crash(id);
  for (const id of run.ids) run.restart(id);
}
