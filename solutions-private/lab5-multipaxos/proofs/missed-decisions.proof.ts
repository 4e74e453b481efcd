import {
  balance,
  deposit,
  expect,
  type Run,
  scenario,
  simulate,
} from '../../../labs/lab5-multipaxos/testing.ts';

const GIVEN = ['prepare', 'promise', 'accept', 'learn', 'heartbeat-request', 'heartbeat-reply'];

function dropNews(run: Run): void {
  run.drop('the news of decisions', (from, to, { type }) => from !== to && !GIVEN.includes(type));
}

function expectBalance(run: Run, account: string, expected: number): void {
  const client = run.client(account, balance);
  run.expectProgress();
  expect(client.results()[0]?.balance).toBe(expected);
}

scenario('the next request finds a slot that a crashed rival has decided (5.35)', () => {
  const run = simulate(3);
  run.runFor(150);
  run.isolate(2);
  run.runFor(1000);
  dropNews(run);
  run.client('a', deposit(5));
  run.expectProgress();
  run.crash(1);
  run.heal();
  run.dropNothing();
  expectBalance(run, 'a', 5);
});

scenario('a promise holds 300 votes that no replica knows to be decided', () => {
  const run = simulate(3);
  const account = 'a'.repeat(100);
  dropNews(run);
  run.client(account, ...Array.from({ length: 300 }, () => deposit(1)));
  run.expectProgress();
  run.crash(2);
  run.dropNothing();
  expectBalance(run, account, 300);
});

scenario('a deposit of NaN is refused, and breaks no guarantee', () => {
  const run = simulate(3);
  run.client('a', deposit(Number.NaN));
  run.expectProgress();
  expectBalance(run, 'a', 0);
});
