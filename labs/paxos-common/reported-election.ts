import type { Env, NodeFacts, NodeId } from 'harness/author';
import { HeartbeatElection } from './heartbeat-election.ts';

/** The election of a node in a cluster. It tells the console its `leader`, and `among` which nodes it elects. */
export class ReportedElection extends HeartbeatElection {
  readonly #facts: NodeFacts;

  constructor(env: Env, delta: number, facts: NodeFacts) {
    super(env, delta);
    this.#facts = facts;
    facts.leader = this.leader();
    this.subscribe({
      onTrust: (leader) => {
        facts.leader = leader;
      },
    });
  }

  override among(nodes: readonly NodeId[]): void {
    this.#facts.among = [...nodes];
    super.among(nodes);
  }
}
