import { type Env, fc, labTest, type Message, type NodeId, property, simulate } from 'harness/author';

// Lab 2 has no simulated nodes, so these two show its protocol for remote procedure calls.

const TIMEOUT_MS = 100;
const METHOD = 'add';

class Client {
  readonly env: Env;
  /** The call without a reply. */
  call: Message | undefined;

  constructor(env: Env) {
    this.env = env;
  }

  onRequest(_client: NodeId, { method = '', argument = 0 }: Message): void {
    this.call = { type: 'call', client: 'k3f', id: 7, method, argument };
    this.send(this.call);
  }

  onMessage(_from: NodeId, { type, id, result = 0 }: Message): void {
    if (type !== 'reply' || id !== this.call?.id) return;
    this.call = undefined;
    this.env.cancelTimer('timeout');
    this.env.emit({ type: 'return', result });
  }

  onTimer(): void {
    if (this.call !== undefined) this.send(this.call);
  }

  private send(call: Message): void {
    this.env.send(1, call);
    this.env.setTimer('timeout', TIMEOUT_MS);
  }
}

class Server {
  readonly env: Env;
  total = 10;
  /** The replies by client and id. */
  readonly replies = new Map<string, Message>();

  constructor(env: Env) {
    this.env = env;
  }

  onMessage(from: NodeId, { client, id = 0, argument }: Message): void {
    const key = `${client} ${id}`;
    let reply = this.replies.get(key);
    if (reply === undefined) {
      this.total += Number(argument);
      this.env.emit({ type: 'execute', method: METHOD, argument: Number(argument) });
      reply = { type: 'reply', id, result: this.total };
      this.replies.set(key, reply);
    }
    this.env.send(from, reply);
  }
}

labTest(
  'example',
  property([fc.constant(null)], () => {
    const run = simulate({
      nodes: 2,
      node: (_student, env) => (env.id === 0 ? new Client(env) : new Server(env)),
    });
    run.start();
    run.drop('every reply', (_from, _to, { type }) => type === 'reply');
    run.request(100, 0, { type: 'call', method: METHOD, argument: 5 });
    run.runFor(TIMEOUT_MS / 2);
    run.dropNothing();
    run.runFor(TIMEOUT_MS);
  }),
);
