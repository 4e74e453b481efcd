import type { Env, Message, NodeEvent, NodeId } from 'harness/author';
import { fieldsOf } from '../../../paxos-common/fields-of.ts';
import { roleHandler } from '../../../paxos-common/role-handlers.ts';
import type {
  Accept,
  Acceptor,
  Lab4,
  Learn,
  Learner,
  Prepare,
  PromiseReport,
  Proposer,
} from '../interface.ts';

export interface Shape {
  readonly nodes: number;
  /** Whether node 0 has a learner. */
  readonly hasLearner: boolean;
}

/** All learns go to this node: more learners would do the same, in many more worlds. */
const LEARNER = 0;

/** A node that consists only of the student's roles. It starts a new round whenever a client proposes a value. */
export class RolesNode {
  readonly env: Env;
  readonly acceptor: Acceptor;
  readonly proposer: Proposer;
  readonly learner: Learner | undefined;

  constructor(roles: Lab4, env: Env, { nodes, hasLearner }: Shape) {
    this.env = env;
    this.acceptor = new roles.Acceptor(env.id);
    this.proposer = new roles.Proposer(env.id, nodes);
    this.learner = env.id === LEARNER && hasLearner ? new roles.Learner(env.id, nodes) : undefined;
  }

  handledBy(event: NodeEvent): string | undefined {
    return roleHandler(event);
  }

  onRequest(_client: number, { value }: Message): void {
    const { env, proposer } = this;
    proposer.clientValue = String(value);
    proposer.increaseCrnd();
    env.broadcast({ type: 'prepare', from: env.id, crnd: proposer.crnd });
  }

  onMessage(_from: NodeId, message: Message): void {
    const { env, acceptor, proposer, learner } = this;
    if (message.type === 'prepare') {
      const promise = acceptor.handlePrepare(body<Prepare>(message));
      if (promise !== undefined)
        env.send(promise.to, { ...fieldsOf(promise, 'to', 'from', 'rnd', 'vrnd', 'vval'), type: 'promise' });
    } else if (message.type === 'promise') {
      const accept = proposer.handlePromise(body<PromiseReport>(message));
      if (accept !== undefined) env.broadcast({ ...fieldsOf(accept, 'from', 'rnd', 'val'), type: 'accept' });
    } else if (message.type === 'accept') {
      const learn = acceptor.handleAccept(body<Accept>(message));
      if (learn !== undefined) env.send(LEARNER, { ...fieldsOf(learn, 'from', 'rnd', 'val'), type: 'learn' });
    } else if (message.type === 'learn') {
      const value = learner?.handleLearn(body<Learn>(message));
      if (value !== undefined) env.emit({ type: 'decide', value });
    }
  }
}

function body<T>(message: Message): T {
  return message as unknown as T;
}
