/** The correct runs that the handout shows. `rules.json` chooses their steps. */
import { labTest, type NodeId } from 'harness/author';
import { change, deposit } from '../../../labs/bank-common/transactions.ts';
import { request, type Value } from '../../../labs/lab5-multipaxos/checks/interface.ts';
import { fixed, MS, runBank, type Setting, send } from '../../../labs/lab5-multipaxos/checks/runs.ts';
import { expectOneBank } from '../../../labs/lab5-multipaxos/checks/support/expectations.ts';
import { Script } from '../../../labs/lab5-multipaxos/checks/support/script.ts';

const five = request(100, 1, 'a', deposit(5));
const seven = request(101, 1, 'a', deposit(7));
/** Enough for both phases. */
const ROUND_MS = 10;

/** A run in which node 0 leads first. */
function picture(stage: string, play: (script: Script) => void, setting: Setting = {}): void {
  labTest(`picture-${stage}`, () => {
    const script = new Script({ hasDisk: true, shownSteps: Number.POSITIVE_INFINITY, ...setting });
    lead(script, 0);
    play(script);
    expectOneBank(script.bank);
  });
}

function lead(script: Script, leader: NodeId): void {
  script.bank.run.dropNothing();
  script.trust(leader, script.bank.run.up);
  script.bank.run.runFor(ROUND_MS);
}

function submit({ bank }: Pick<Script, 'bank'>, to: NodeId, val: Value): void {
  send(bank, to, val);
  bank.run.runFor(ROUND_MS);
}

labTest('picture-one-leader', () => {
  const bank = runBank({ delay: 1, shownSteps: Number.POSITIVE_INFINITY }, fixed(0));
  bank.run.start();
  bank.run.runFor(ROUND_MS);
  submit({ bank }, 0, five);
  submit({ bank }, 0, seven);
});

picture('new-leader', (script) => {
  script.bank.run.drop(
    'every learn, and every message to node 2',
    (_from, to, { type }) => type === 'learn' || to === 2,
  );
  submit(script, 0, five);
  script.bank.run.crash(0);
  lead(script, 2);
  submit(script, 2, seven);
});

picture('repeated-requests', (script) => {
  submit(script, 0, five);
  script.bank.run.runFor(MS);
  script.bank.run.crash(0);
  lead(script, 2);
  submit(script, 2, five);
});

picture('disk', (script) => {
  script.propose(0, five, [1]);
  script.bank.run.crash(0);
  script.restart(1);
  lead(script, 2);
});

picture('catching-up', (script) => {
  const { run } = script.bank;
  run.isolate(2);
  submit(script, 0, five);
  run.heal();
  run.drop('the polls of followers', (from, _to, { type }) => type === 'poll' && from !== 0);
  run.runFor(MS);
});

picture(
  'reconfiguration',
  (script) => {
    submit(script, 0, five);
    // The replicas forget slot 1, so the new one needs a state.
    script.bank.run.runFor(3 * MS);
    submit(script, 0, change(1, 2, 3));
    script.bank.run.runFor(MS);
    submit(script, 3, seven);
  },
  { nodes: 4, replicas: [0, 1, 2] },
);
