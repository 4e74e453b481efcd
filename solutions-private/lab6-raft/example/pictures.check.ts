/** The correct runs that the handout shows. `rules.json` chooses their steps. */
import { labTest } from 'harness/author';
import { MS } from '../../../labs/bank-common/clients.ts';
import { MAX_TIMEOUT } from '../../../labs/lab6-raft/checks/interface.ts';
import { Raft } from '../../../labs/lab6-raft/checks/runs.ts';
import { Script } from './script.ts';

labTest('picture-elections', () => {
  const raft = new Raft({ delay: 1 });
  raft.run.fireTimer(0, 'election');
  raft.run.runFor(MS / 2);
  raft.run.crash(0);
  raft.run.runFor(MAX_TIMEOUT);
});

labTest('picture-replication', () => {
  const raft = new Script();
  raft.elect(0, [1, 2]);
  raft.deposit(0, [1, 2], 5);
  raft.heartbeat(0, [1, 2]);
});

labTest('picture-replication-repair', () => {
  const raft = new Script({ shownSteps: 60 });
  raft.elect(0, [1, 2]);
  raft.deposit(0, [1, 2], 5);
  raft.heartbeat(0, [1, 2]);
  raft.deposit(0, [], 1);
  raft.elect(2, [1]);
  raft.deposit(2, [1], 7);
  // Only a leader that wins with entry 2 in its log has to back up.
  raft.run.crash(2);
  raft.elect(1, [0]);
  raft.heartbeat(1, [0]);
});

labTest('picture-persistence', () => {
  const raft = new Script();
  raft.elect(0, [1, 2]);
  raft.deposit(0, [1], 5);
  raft.run.crash(0);
  raft.reboot(1);
  raft.elect(1, [2]);
  raft.heartbeat(1, [2]);
});

labTest('picture-sessions', () => {
  const raft = new Script();
  raft.elect(0, [1, 2]);
  const val = raft.deposit(0, [1, 2], 5);
  raft.run.crash(0);
  raft.elect(1, [2]);
  raft.ask(1, [2], val);
});

labTest('picture-snapshots', () => {
  const raft = new Script({ snapshotEvery: 2 });
  raft.elect(0, [1, 2]);
  raft.deposit(0, [1], 5);
  raft.deposit(0, [1], 7);
  raft.heartbeat(0, [1, 2]);
});
