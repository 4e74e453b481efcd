import { balance, deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

const request = (clientId: number, transaction = deposit(1), clientSeq = 1) =>
  ({ type: 'request', clientId, clientSeq, account: 'a', transaction }) as const;

scenario(
  'a lagging leader prepares at a restarted replica whose state is ahead of the forgotten slots',
  () => {
    const run = simulate(3);
    run.runFor(50);
    run.request(200, 2, request(200));
    run.runFor(40);
    // Node 1 misses slot 2. Node 0 forgets slot 1, and stores the state after slot 2.
    run.drop(
      'slots to node 1',
      (from, to, { type }) => to === 1 && (type === 'log' || (from === 2 && type === 'accept')),
    );
    run.request(201, 2, request(201, deposit(2)));
    run.runFor(500);
    run.crash(2);
    run.crash(0);
    run.restart(0);
    run.runFor(1000);
    run.request(202, 1, request(202, deposit(4)));
    run.runFor(500);
    run.dropNothing();
    run.client('a', balance);
    run.expectProgress();
  },
);
