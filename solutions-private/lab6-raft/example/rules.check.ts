/** The runs of `rules.json`. Each does harm with its bug, and none with the reference solution. */
import { labTest } from 'harness/author';
import { MS } from '../../../labs/bank-common/clients.ts';
import { formatRequest } from '../../../labs/bank-common/format-order.ts';
import { deposit, withdrawal } from '../../../labs/bank-common/transactions.ts';
import { request, type Value } from '../../../labs/bank-common/types.ts';
import { type Lab6, MAX_TIMEOUT } from '../../../labs/lab6-raft/checks/interface.ts';
import { Raft, type Setting } from '../../../labs/lab6-raft/checks/runs.ts';
import { expectProgress } from '../../../labs/lab6-raft/checks/support/expectations.ts';
import { Script } from './script.ts';

function example(name: string, play: (raft: Script) => void, setting?: Setting): void {
  labTest<Lab6>(`why-${name}`, () => play(new Script(setting)));
}

/** Waits for two heartbeats, which is enough to see that a run repeats itself. */
function expectAnswer(raft: Raft, val: Value): void {
  const holds = (): true | string =>
    raft.outcomes.answerTo(val) !== undefined || `request ${formatRequest(val)} has no answer`;
  expectProgress(raft, 'Progress', holds, 2 * MS);
}

labTest<Lab6>('why-split-votes', () => {
  const raft = new Raft({ delay: 1 });
  raft.run.crash(2);
  expectProgress(raft, 'Progress', () => raft.leaders.length > 0 || 'there is no leader', 13 * MS);
});

example('two-candidates', (raft) => {
  raft.elect(0, [1]);
  raft.elect(2, [1]);
});

example(
  'two-halves',
  (raft) => {
    raft.elect(0, [1]);
    raft.elect(3, [2]);
  },
  { nodes: 4 },
);

labTest<Lab6>('why-silent-leader', () => {
  const raft = new Raft({ delay: 1 });
  const { run } = raft;
  run.fireTimer(0, 'election');
  while (run.time < MAX_TIMEOUT && run.ids.every((id) => raft.history.of(id).term <= 1)) run.runFor(1);
  raft.submit(0);
  run.expectAlways('A working leader should stay', () => {
    const rival = raft.leaders.find((id) => id !== 0);
    return rival === undefined || `node ${rival} has replaced node 0 in a run without faults`;
  });
  run.runFor(MS);
});

example('higher-term', (raft) => {
  raft.elect(0, [1]);
  raft.elect(1, [0]);
  raft.heartbeat(0, [2]);
});

example('old-leader', (raft) => {
  raft.elect(0, [2]);
  raft.elect(2, [1]);
  raft.deposit(2, [1], 1);
  raft.deposit(0, [1], 2);
  raft.run.crash(2);
  raft.elect(1, [0]);
  raft.read(1, [0]);
});

example('late-vote', (raft) => {
  raft.hold('vote', 0);
  raft.elect(0, [1]);
  raft.elect(1, [2]);
  raft.elect(0, []);
  raft.release();
});

example('only-copy', (raft) => {
  raft.elect(0, [1]);
  raft.deposit(0, [], 5);
  raft.run.crash(0);
  raft.elect(1, [2]);
  raft.read(1, [2]);
});

for (const [name, followers] of [
  ['equal-logs', [1, 2]],
  ['short-log', [1]],
] as const)
  example(name, (raft) => {
    raft.elect(0, [1]);
    raft.deposit(0, followers, 1);
    raft.run.crash(0);
    raft.elect(1, [2]);
    expectAnswer(raft, raft.deposit(1, [2], 2));
  });

example('different-logs', (raft) => {
  raft.elect(0, [1]);
  raft.deposit(0, [], 1);
  raft.elect(1, [2]);
  raft.deposit(1, [2], 2);
  raft.heartbeat(1, [2]);
  raft.run.crash(1);
  raft.elect(2, [0]);
  raft.heartbeat(2, [0]);
});

example('late-heartbeat', (raft) => {
  raft.hold('append-entries', 1);
  raft.elect(0, [1]);
  raft.deposit(0, [1], 1);
  raft.release();
  raft.run.crash(0);
  raft.elect(1, [2]);
  raft.deposit(1, [2], 2);
});

example(
  'figure-8',
  (raft) => {
    raft.elect(0, [1, 4]);
    raft.deposit(0, [1], 1);
    raft.elect(4, [0, 2, 3]);
    raft.deposit(4, [], 2);
    raft.elect(0, [1, 2, 4]);
    raft.heartbeat(0, [1, 2]);
    raft.run.crash(0);
    raft.elect(4, [2, 3]);
    raft.pastHarm(() => raft.heartbeat(4, [1, 2, 3]));
  },
  { nodes: 5 },
);

example(
  'minority',
  (raft) => {
    raft.elect(0, [1, 2]);
    raft.deposit(0, [1], 1);
    raft.run.crash(0);
    raft.elect(2, [3, 4]);
    raft.pastHarm(() => raft.deposit(2, [1, 3, 4], 2));
  },
  { nodes: 5 },
);

example('two-entries', (raft) => {
  raft.elect(0, [1]);
  raft.deposit(0, [1], 5);
  raft.order(0, [1], withdrawal(5));
  raft.heartbeat(0, [2]);
});

example('empty-candidate', (raft) => {
  raft.elect(0, [2]);
  raft.deposit(0, [1], 1);
  raft.run.crash(0);
  raft.elect(2, [1]);
  raft.pastHarm(() => raft.deposit(2, [1], 2));
});

example('short-candidate', (raft) => {
  raft.elect(0, [1]);
  raft.deposit(0, [1, 2], 1);
  raft.deposit(0, [1], 2);
  raft.run.crash(0);
  raft.elect(2, [1]);
  raft.deposit(2, [1], 3);
});

example('voter-restarts', (raft) => {
  raft.elect(0, [1]);
  raft.reboot(1);
  raft.elect(2, [1]);
});

example('follower-restarts', (raft) => {
  raft.elect(0, [1]);
  raft.deposit(0, [1], 1);
  raft.reboot(1);
  raft.elect(1, [2]);
  raft.deposit(1, [2], 2);
});

example('repeated-request', (raft) => {
  raft.elect(0, [1]);
  raft.hold('append-reply', 0);
  const val = raft.deposit(0, [1], 5);
  raft.run.crash(0);
  raft.release();
  raft.elect(1, [2]);
  raft.ask(1, [2], val);
});

example(
  'older-request',
  (raft) => {
    raft.elect(0, []);
    const first = raft.deposit(0, [], 5);
    raft.ask(0, [], request(first.clientId, 2, 'a', deposit(1)));
    raft.ask(0, [], first);
    raft.read(0, []);
  },
  { nodes: 1 },
);

example('stale-read', (raft) => {
  raft.elect(0, [1]);
  raft.elect(1, [2]);
  raft.deposit(1, [2], 5);
  raft.read(0, []);
});

example(
  'restored-sessions',
  (raft) => {
    raft.elect(0, [1]);
    const val = raft.deposit(0, [1], 5);
    // The snapshot is synced with the next message.
    raft.heartbeat(0, []);
    raft.reboot(0);
    raft.elect(0, [1]);
    raft.ask(0, [1], val);
  },
  { snapshotEvery: 1 },
);

example(
  'lagging-follower',
  (raft) => {
    raft.elect(0, [1]);
    raft.deposit(0, [1], 1);
    raft.run.crash(1);
    expectAnswer(raft, raft.deposit(0, [2], 2));
  },
  { snapshotEvery: 1 },
);

example(
  'late-snapshot',
  (raft) => {
    raft.elect(0, [1]);
    raft.deposit(0, [1], 1);
    raft.hold('install-snapshot', 2);
    raft.heartbeat(0, []);
    raft.deposit(0, [1], 2);
    raft.heartbeat(0, [2]);
    raft.release();
    raft.run.crash(0);
    raft.elect(2, [1]);
    raft.read(2, [1]);
  },
  { snapshotEvery: 1 },
);
