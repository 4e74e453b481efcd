import {
  balance,
  deposit,
  type Run,
  reconfigure,
  scenario,
  simulate,
} from '../../../labs/lab5-multipaxos/testing.ts';

const isOwn = (type: string): boolean => !/^(prepare|promise|accept|learn|heartbeat)/.test(type);

function ask(run: Run, clientId: number, transaction: typeof balance): void {
  run.request(clientId, 2, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
}

scenario(
  'no accept is due for a reported slot of the next configuration',
  () => {
    const run = simulate(3);
    run.runFor(30);
    run.drop('the news after slot 1, and most accepts of slot 5', (_from, to, { type, first, slot }) => {
      if (type === 'accept') return slot === 5 && to !== 1;
      return isOwn(type) && !(['decided', 'chosen'].includes(type) && (first ?? slot) === 1);
    });
    ask(run, 200, reconfigure(0, 1, 2));
    run.runFor(100);
    ask(run, 201, deposit(1));
    run.runFor(30);
    run.crash(2);
    run.drop('every accept', (_from, _to, { type }) => type === 'accept');
    run.runFor(5000);
    run.dropNothing();
    run.client('a', balance);
    run.expectProgress();
  },
  { requires: ['5.30'] },
);

scenario('the new replicas tell their leader that it was added', () => {
  const run = simulate(6, [0, 1, 2]);
  run.runFor(30);
  run.drop('all news for node 5', (_from, to, { type }) => to === 5 && isOwn(type));
  ask(run, 200, reconfigure(3, 4, 5));
  run.runFor(3000);
  run.dropNothing();
  run.client('a', balance);
  run.expectProgress();
});
