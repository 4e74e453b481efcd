/**
 * A cluster has three replicas, and its other nodes are spares for reconfiguration. In the checks of all other stages, each node is a
 * replica, and a submission may rely on that. So it sees the spares only if it restricts the election when it starts (5.45).
 */
import type { ClusterView, Env, Message, NodeFacts, NodeId } from 'harness/author';
import { ReportedElection } from '../paxos-common/reported-election.ts';
import type { Lab5 } from './checks/interface.ts';

const REPLICA_COUNT = 3;

const ignore = (): undefined => undefined;

export function firstReplicas(nodes: readonly NodeId[]): readonly NodeId[] {
  return Object.freeze(nodes.slice(0, REPLICA_COUNT));
}

/** Known after the first step of any node. */
export function usesSpares(cluster: ClusterView): boolean {
  return cluster.nodes.some((id) => cluster.facts(id).usesSpares === true);
}

export function makeNode(student: Lab5, env: Env, ms: number, facts: NodeFacts): object {
  const replicas = firstReplicas(env.nodes);
  facts.usesSpares = restrictsElection(student, env, ms);
  const own = facts.usesSpares ? env : withNodes(env, replicas);
  if (!own.nodes.includes(env.id)) return idleSpare(env);
  return new student.Replica(own, new ReportedElection(own, ms, facts), ms, replicas);
}

/** Starts a replica whose effects go nowhere. It is node 0 in each process, so that all come to the same result. */
function restrictsElection(student: Lab5, { nodes }: Env, ms: number): boolean {
  const env: Env = {
    id: 0,
    nodes,
    now: () => 0,
    random: () => 0.5,
    send: ignore,
    broadcast: ignore,
    setTimer: ignore,
    cancelTimer: ignore,
    emit: ignore,
    storage: { get: ignore, put: ignore, sync: ignore },
  };
  const facts: NodeFacts = {};
  try {
    const election = new ReportedElection(env, ms, facts);
    const replica: { onStart?: () => void } = new student.Replica(env, election, ms, firstReplicas(nodes));
    replica.onStart?.();
  } catch {
    // The real start throws too, and is reported with its handler and line.
  }
  return String(facts.among) === String(firstReplicas(nodes));
}

function withNodes(env: Env, nodes: readonly NodeId[]): Env {
  return {
    ...env,
    nodes,
    broadcast: (message) => {
      for (const id of nodes) env.send(id, message);
    },
  };
}

function idleSpare(env: Env): object {
  return {
    onStart: ignore,
    onMessage: ignore,
    onRequest: (_client: NodeId, { clientId, clientSeq }: Message) =>
      env.emit({ type: 'redirect', clientId, clientSeq, leader: -1 }),
  };
}
