import { type Env, hardenClass, type Message, type NodeId } from 'harness/author';
import { FixedElection } from '../../../paxos-common/scripted-elections.ts';
import type { Lab5 } from '../interface.ts';

interface Handlers {
  onStart?(): void;
  onMessage?(from: NodeId, message: Message): void;
  onTimer?(name: string): void;
  onRequest?(client: NodeId, request: Message): void;
}

class SteeredElection extends FixedElection {
  trust(leader: NodeId): void {
    this.choose(leader);
  }
}
hardenClass(FixedElection);
hardenClass(SteeredElection);

/** A `Replica` whose leader changes by events of an exploration. At each start, it trusts node 0. */
export class SteeredReplica implements Handlers {
  private readonly replica: Handlers;
  private readonly election: SteeredElection;

  constructor(student: Lab5, env: Env, ms: number) {
    const election = new SteeredElection(0);
    this.replica = new student.Replica(env, election, ms, env.nodes) as Handlers;
    this.election = election;
  }

  trust(leader: NodeId): void {
    this.election.trust(leader);
  }

  onStart(): void {
    this.replica.onStart?.();
  }

  onMessage(from: NodeId, message: Message): void {
    this.replica.onMessage?.(from, message);
  }

  onTimer(name: string): void {
    this.replica.onTimer?.(name);
  }

  onRequest(client: NodeId, request: Message): void {
    this.replica.onRequest?.(client, request);
  }
}
