// https://github.com/eBay/NuRaft/pull/78
import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario(
  'two replicas join one after the other while a crashed one keeps the log from being forgotten',
  () => {
    const run = simulate(5, [0, 1, 2]);
    run.crash(0);
    run.client('', { type: 'reconfigure', replicas: [0, 1, 2, 3] });
    run.runFor(3000);
    run.client('', { type: 'reconfigure', replicas: [0, 1, 2, 3, 4] });
    run.runFor(3000);
    run.restart(0);
    run.runFor(1000);
    run.client('a', deposit(1));
    run.expectProgress();
  },
);
