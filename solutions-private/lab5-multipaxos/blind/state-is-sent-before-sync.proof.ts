import {
  balance,
  deposit,
  type Run,
  reconfigure,
  scenario,
  simulate,
} from '../../../labs/lab5-multipaxos/testing.ts';

type Transaction = ReturnType<typeof deposit>;

/** Returns a function that sends the next request of client 200 or 201 to the leader. */
function clientsOf(run: Run, leader: number) {
  const sent = new Map<number, number>();
  return (clientId: number, account: string, transaction: Transaction): void => {
    const clientSeq = (sent.get(clientId) ?? 0) + 1;
    sent.set(clientId, clientSeq);
    run.request(clientId, leader, { type: 'request', clientId, clientSeq, account, transaction });
  };
}

/** Opens so many accounts, and adds all nodes, but the new ones don't get the state yet. It ends just before the replicas poll. */
function grow(run: Run, accounts: number, old: readonly number[]) {
  const ask = clientsOf(run, Math.max(...old));
  run.drop('the polls of the new replicas', (_from, to, { type }) => type === 'poll' && !old.includes(to));
  run.runFor(50);
  for (let i = 0; i < accounts; i++) {
    ask(200, `account ${i}`, deposit(1));
    run.runFor(21);
  }
  run.runFor(500);
  ask(201, '', reconfigure(...run.ids));
  run.runFor(599 - (run.time % 100));
  return ask;
}

scenario('a new replica joins the parts of two states from one sender', () => {
  const run = simulate(5, [2, 3, 4]);
  // With two configurations and two sessions, ann is the last entry of part 0, and bob the first of part 1.
  const ask = grow(run, 395, [2, 3, 4]);
  run.route('the new replicas answer late, and node 0 misses part 1', (from, to, { type, index }) => {
    if (type === 'position' && from <= 1) return [50];
    return type === 'state' && to === 0 && index === 1 ? [] : [1];
  });
  run.runFor(15);
  ask(200, 'ann', deposit(5));
  ask(201, 'bob', deposit(7));
  run.runFor(60);
  // Node 4 loses these two slots. It gets them back in the state of node 1, with bob before ann.
  run.crash(4);
  run.partition([0, 1, 4], [2, 3]);
  run.route('part 1 overtakes part 0', (_from, _to, { type, index }) =>
    type === 'state' && index === 0 ? [5] : [1],
  );
  run.restart(4);
  run.runFor(150);
  run.heal();
  run.dropNothing();
  // Node 0 now has no account for bob. A client sees that as soon as node 0 leads.
  run.client('', reconfigure(0));
  run.runFor(2000);
  run.client('bob', balance);
  run.expectProgress();
});

scenario('a new replica waits for the rest of a state that its sender has lost', () => {
  const run = simulate(3, [1, 2]);
  const ask = grow(run, 400, [1, 2]);
  run.route('node 0 answers late, and misses part 1', (from, _to, { type, index }) => {
    if (type === 'position' && from === 0) return [50];
    return type === 'state' && index === 1 ? [] : [1];
  });
  run.runFor(15);
  ask(200, 'ann', deposit(5));
  run.runFor(60);
  run.crash(1);
  run.crash(2);
  run.restart(2);
  // The faults stop. Two of the three replicas are up, and node 2 has the state.
  run.dropNothing();
  run.client('ann', balance);
  run.expectProgress();
});
