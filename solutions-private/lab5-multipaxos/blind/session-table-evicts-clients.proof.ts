import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a request is repeated after many other clients were served', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  ask(200, 2, 5);
  run.runFor(30);
  // Many other clients make one deposit each.
  for (let clientId = 201; clientId <= 340; clientId++) ask(clientId, 2, 1);
  run.runFor(1500);
  // The first client repeats its request, which must not take effect again.
  ask(200, 2, 5);
  run.runFor(200);
});
