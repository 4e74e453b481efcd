import { balance, deposit, scenario, simulate } from '../../../labs/lab6-raft/testing.ts';

const request = (clientId: number, transaction = deposit(1)) =>
  ({ type: 'request', clientId, clientSeq: 1, account: 'a', transaction }) as const;

scenario('a follower gets a full batch of old entries, but not the no-op after it', () => {
  const run = simulate(3);
  run.fireTimer(0, 'election');
  run.runFor(90);
  // Node 0 alone gets 8 entries of term 1, which fill a message.
  run.isolate(0);
  for (let client = 200; client < 208; client++) run.request(client, 0, request(client));
  // Node 2 wins term 2, and its no-op stays with it.
  run.drop('the entries of node 2', (from, _to, message) => from === 2 && message.type === 'append-entries');
  run.fireTimer(2, 'election');
  run.runFor(70);
  // Node 0 wins term 3. Node 1 gets the old entries, but not the no-op.
  run.heal();
  run.isolate(2);
  run.drop('the no-op of term 3', (_from, _to, message) => {
    const entries = (message.entries ?? []) as readonly { term: number }[];
    return entries.some(({ term }) => term === 3);
  });
  run.runFor(100);
  run.fireTimer(0, 'election');
  run.runFor(300);
  // Node 2's log ends in a later term than node 1's, so it can win and replace the old entries.
  run.crash(0);
  run.heal();
  run.dropNothing();
  run.runFor(120);
  run.fireTimer(2, 'election');
  run.client('a', balance);
  run.expectProgress();
});
