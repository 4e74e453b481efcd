// https://github.com/jamespmccor/dsKeyValueStore/commit/d6db0bc48736afc006f1ad7d10a9540740e59d79
// There, a second mistake hid this one: the loop never found a gap. The commit fixes both.
import { deposit, scenario, simulate } from '../../../labs/lab5-multipaxos/testing.ts';

scenario('a leader fills a gap and crashes, and the only vote in that slot returns', () => {
  const run = simulate(3);
  const ask = (clientId: number, to: number, amount: number): void => {
    const transaction = deposit(amount);
    run.request(clientId, to, { type: 'request', clientId, clientSeq: 1, account: 'a', transaction });
  };
  run.runFor(50);
  run.drop(
    'accepts for slot 1 to followers',
    (_from, to, { type, slot }) => type === 'accept' && slot === 1 && to !== 2,
  );
  ask(200, 2, 5);
  ask(201, 2, 7);
  run.runFor(40);
  run.crash(2);
  run.drop('accepts and decisions', (_from, _to, { type }) => type === 'accept' || type === 'decided');
  run.runFor(1000);
  run.crash(1);
  run.dropNothing();
  run.restart(2);
  run.runFor(3000);
});
