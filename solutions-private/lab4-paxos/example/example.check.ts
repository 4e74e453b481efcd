import { fc, labTest, property, simulate } from 'harness/author';
import type { Lab4 } from '../../../labs/lab4-paxos/checks/interface.ts';
import { VOTE_VIEW } from '../../../labs/lab4-paxos/checks/support/view.ts';
import { ScriptedElection } from '../../../labs/paxos-common/scripted-elections.ts';

/** So long that no node retries in this run. */
const MS = 1000;
const ELECTION_MS = 25;

labTest<Lab4>(
  'example',
  property([fc.constant(null)], () => {
    let leader = 0;
    const run = simulate<Lab4>({
      nodes: 3,
      node: (student, env) =>
        new student.PaxosNode(env, new ScriptedElection(env, () => leader, ELECTION_MS), MS),
      monitors: [{ view: VOTE_VIEW, step: () => undefined }],
    });
    run.start();
    run.drop('every learn', (_from, _to, { type }) => type === 'learn');
    run.request(100, 0, { type: 'propose', value: 'a' });
    run.request(101, 1, { type: 'propose', value: 'b' });
    run.runFor(ELECTION_MS - 5);
    run.crash(0);
    run.dropNothing();
    leader = 1;
    run.runFor(1.5 * ELECTION_MS);
  }),
);
