/** The runs that exam questions and `--quiz` are about. */
import { fc, labTest, type NodeId, property } from 'harness/author';
import { type Lab7, MS } from '../../../labs/lab7-transactions/checks/interface.ts';
import { Bank } from '../../../labs/lab7-transactions/checks/runs.ts';
import { read, transfer } from '../../../labs/lab7-transactions/checks/support/requests.ts';

/** A variation of a run: a node may crash after so many steps. */
interface Change {
  readonly crash?: { readonly node: NodeId; readonly afterSteps: number };
}

function scenario(id: string, play: (bank: Bank) => void): void {
  labTest<Lab7>(
    id,
    property([fc.constant<Change>({})], (_student, { crash }) => {
      const bank = new Bank(3, Number.POSITIVE_INFINITY);
      // All nodes have started.
      let steps = bank.run.ids.length;
      bank.run.expectAlways('The chosen node crashes', () => {
        // This is called once now, and then after each step.
        if (crash !== undefined && steps++ === crash.afterSteps) bank.run.crash(crash.node);
        return true;
      });
      play(bank);
    }),
  );
}

scenario('oral-conflict', (bank) => {
  bank.ask(2, transfer('ann', 'bob', 30), 6);
  bank.ask(0, transfer('bob', 'cat', 5));
});

scenario('oral-lost-commit', (bank) => {
  bank.run.drop('commits to node 1', (_from, to, { type }) => to === 1 && type === 'commit');
  bank.ask(2, transfer('ann', 'bob', 30), MS / 2);
  bank.run.dropNothing();
  bank.ask(0, read('bob'), MS);
  bank.repeatRequests(0);
});
