import type { Env, Message, NodeEvent, NodeId } from 'harness/author';
import { fieldsOf } from '../../../paxos-common/fields-of.ts';
import { roleHandler } from '../../../paxos-common/role-handlers.ts';
import {
  type Accept,
  type Acceptor,
  type Lab5,
  type Prepare,
  type PromiseReport,
  type Proposer,
  request,
} from '../interface.ts';

/** One learner is enough: more of them only multiply the worlds. */
const LEARNER = 0;

/** An acceptor and a proposer without timers and elections. The exploration tells it when to lead. */
export class RolesNode {
  readonly env: Env;
  /** How many values it proposes after the reported ones. */
  readonly ownValues: number;
  readonly acceptor: Acceptor;
  readonly proposer: Proposer;

  constructor(roles: Lab5, env: Env, nodeCount: number, ownValues: number) {
    this.env = env;
    this.ownValues = ownValues;
    this.proposer = new roles.Proposer(env.id, nodeCount, 0);
    this.acceptor = new roles.Acceptor(env.id);
  }

  handledBy(event: NodeEvent): string | undefined {
    return roleHandler(event);
  }

  lead(): void {
    const { env, proposer } = this;
    proposer.increaseCrnd();
    env.broadcast({ type: 'prepare', slot: 1, from: env.id, crnd: proposer.crnd });
  }

  onMessage(_from: NodeId, message: Message): void {
    const { env, acceptor, proposer } = this;
    const body: unknown = message;
    if (message.type === 'prepare') {
      const answer = acceptor.handlePrepare(body as Prepare);
      if (answer !== undefined) env.send(answer.to, promiseMessage(answer));
    } else if (message.type === 'promise') {
      const accepts = proposer.handlePromise(body as PromiseReport);
      if (accepts === undefined) return;
      for (const accept of accepts) env.broadcast(voteMessage('accept', accept));
      for (let seq = 1; seq <= this.ownValues; seq++) this.propose(seq);
    } else if (message.type === 'accept') {
      const answer = acceptor.handleAccept(body as Accept);
      if (answer !== undefined) env.send(LEARNER, voteMessage('learn', answer));
    }
  }

  private propose(seq: number): void {
    const { env, proposer } = this;
    const accept = proposer.propose(request(100 + env.id, seq, 'a', { type: 'balance' }));
    if (accept !== undefined) env.broadcast(voteMessage('accept', accept));
  }
}

function promiseMessage(promise: PromiseReport): Message {
  const slots = Array.from(promise.slots, (one) => fieldsOf(one, 'slot', 'vrnd', 'vval'));
  return { ...fieldsOf(promise, 'to', 'from', 'rnd'), slots, type: 'promise' };
}

function voteMessage(type: 'accept' | 'learn', vote: Accept): Message {
  return { ...fieldsOf(vote, 'from', 'slot', 'rnd', 'val'), type };
}
