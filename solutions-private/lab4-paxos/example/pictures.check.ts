/** The correct runs that the handout shows. `rules.json` chooses their steps. */
import { labTest } from 'harness/author';
import { ManualLeaders } from '../../../labs/paxos-common/manual-leaders.ts';
import { FixedElection } from '../../../labs/paxos-common/scripted-elections.ts';
import { among, Script } from './script.ts';

labTest('picture-one-leader', () => new Script(() => new FixedElection(0)).propose(0));

labTest('picture-retries', () => {
  const leaders = new ManualLeaders();
  const script = new Script(leaders.election);
  leaders.trust(script.run, 0);
  script.propose(0, { accept: [0, 1], learn: [] });
  script.run.crash(0);
  leaders.trust(script.run, 2, [1, 2]);
  script.propose(2);
});

labTest('picture-catch-up', () => {
  const script = new Script(() => new FixedElection(0));
  script.propose(0, { accept: [0, 1], learn: [0, 1] });
  script.expectDecisions();
});

labTest('picture-stored-acceptor', () => {
  const script = new Script();
  script.propose(0, among(0, 1));
  script.run.crash(0);
  script.reboot(1);
  script.propose(2);
});

labTest('picture-restarts', () => {
  const script = new Script(() => new FixedElection(0));
  script.propose(0, { promise: [] });
  script.network = {};
  script.reboot(0);
  script.propose(0);
  script.reboot(2);
});
