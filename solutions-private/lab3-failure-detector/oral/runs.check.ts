import { fc, labTest, type NodeId, property, type Scenario, simulate } from 'harness/author';
import type { Lab3 } from '../../../labs/lab3-failure-detector/checks/interface.ts';

/** When runs end, in ms. By then, the nodes have reacted to all faults. */
const ENDS_AT = 1500;

/** A change that a question makes to a run: none, or a crash after some steps. */
interface Change {
  readonly crash?: { readonly node: NodeId; readonly afterSteps: number };
}

const DELTA = 100;

function leaders(change: Change): Scenario {
  const run = simulate<Lab3>({ nodes: 3, node: (student, env) => new student.LeaderNode(env, DELTA) });
  let steps = 0;
  run.expectAlways('The node crashes as planned', () => {
    // This is called once now, and then after each step.
    if (change.crash !== undefined && steps++ === change.crash.afterSteps) run.crash(change.crash.node);
    return true;
  });
  return run;
}

function end(run: Scenario): void {
  run.runFor(ENDS_AT - run.time);
}

labTest<Lab3>(
  'oral-crash',
  property([fc.constant<Change>({})], (_student, change) => {
    const run = leaders(change);
    run.start();
    run.runFor(150);
    run.crash(2);
    end(run);
  }),
);

labTest<Lab3>(
  'oral-slow-leader',
  property([fc.constant<Change>({})], (_student, change) => {
    const run = leaders(change);
    run.start();
    run.runFor(101);
    run.pause(2);
    run.runFor(2 * DELTA);
    run.resume(2);
    end(run);
  }),
);
