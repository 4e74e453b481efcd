import { type NodeId, type Scenario, type Schedule, simulate } from 'harness/author';
import { AGREEMENT, GUARANTEES, VALIDITY } from '../guarantees.ts';
import type { Student } from './interface.ts';
import { broadcastRules } from './rules.ts';

export const RETRY_MS = 100;
const CLIENT = 100;

export interface Run extends Scenario {
  broadcast(sender: NodeId, text: string): void;
  /** Runs until Validity and Agreement hold. */
  expectProgress(): void;
}

/** Starts so many nodes, or those of a schedule, and checks Integrity after each step. */
export function startNodes(nodes: number | Schedule = 3): Run {
  const run = simulate<Student>({
    ...(typeof nodes === 'number' ? { nodes } : { schedule: nodes }),
    node: (student, env) => new student.BroadcastNode(env, RETRY_MS),
    guarantees: GUARANTEES,
    monitors: [broadcastRules()],
  });
  run.start();
  return Object.assign(run, {
    broadcast(sender: NodeId, text: string): void {
      run.request(CLIENT, sender, { type: 'broadcast', text });
    },
    expectProgress(): void {
      const limit = { within: 5 * RETRY_MS, stays: RETRY_MS };
      run.expectReached(VALIDITY, limit);
      run.expectReached(AGREEMENT, limit);
    },
  });
}
