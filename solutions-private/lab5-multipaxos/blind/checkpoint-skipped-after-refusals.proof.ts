import { deposit, scenario, simulate, withdrawal } from '../../../labs/lab5-multipaxos/testing.ts';

const request = (clientId: number, transaction = deposit(1), clientSeq = 1) =>
  ({ type: 'request', clientId, clientSeq, account: 'a', transaction }) as const;

scenario('a refused withdrawal is repeated after a restart and a deposit', () => {
  const run = simulate(3);
  run.runFor(50);
  run.request(200, 2, request(200));
  run.runFor(300);
  run.request(201, 2, request(201, withdrawal(5)));
  run.runFor(600);
  run.crash(2);
  run.restart(2);
  run.runFor(300);
  run.request(202, 2, request(202, deposit(10)));
  run.runFor(300);
  run.request(201, 2, request(201, withdrawal(5)));
  run.runFor(300);
});
