/** Guarantees are judged only by what nodes deliver, so any correct design keeps them. */
import { formatValue, type NodeId, type Scenario, type Schedule, simulate, type Value } from 'harness/author';
import { AGREEMENT, INTEGRITY, VALIDITY } from '../guarantees.ts';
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
    monitors: [broadcastRules()],
  });
  const senders = new Map<Value, NodeId>();
  run.expectAlways(INTEGRITY, () => hasIntegrity(run, senders));
  run.start();
  return Object.assign(run, {
    broadcast(sender: NodeId, text: string): void {
      senders.set(text, sender);
      run.request(CLIENT, sender, { type: 'broadcast', text });
    },
    expectProgress(): void {
      const owed = [...senders].filter(([, sender]) => run.up.includes(sender)).map(([text]) => text);
      const seen = (): Value[] => run.up.flatMap((id) => deliveredBy(run, id));
      const limits = { within: 5 * RETRY_MS, stays: RETRY_MS };
      run.expectEventually(VALIDITY, () => allDelivered(run, owed), limits);
      run.expectEventually(AGREEMENT, () => allDelivered(run, seen()), limits);
    },
  });
}

function hasIntegrity(run: Scenario, senders: ReadonlyMap<Value, NodeId>): true | string {
  for (const id of run.ids) {
    const texts = deliveredBy(run, id);
    for (const [i, text] of texts.entries()) {
      if (!senders.has(text)) return `node ${id} delivered ${formatValue(text)}, which was never broadcast`;
      if (texts.indexOf(text) < i) return `node ${id} delivered ${formatValue(text)} twice`;
    }
  }
  return true;
}

function allDelivered(run: Scenario, texts: readonly Value[]): true | string {
  for (const text of texts) {
    const id = run.up.find((one) => !deliveredBy(run, one).includes(text));
    if (id !== undefined) return `node ${id} has not delivered ${formatValue(text)}`;
  }
  return true;
}

function deliveredBy(run: Scenario, id: NodeId): Value[] {
  return run.emitted(id, 'deliver').map(({ text }) => text);
}
