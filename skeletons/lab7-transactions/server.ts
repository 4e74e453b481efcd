import { type Env, Node, type NodeId, NotImplemented } from 'harness/student';
import { type BankMessage, type Request } from './messages.ts';

/** Coordinates the requests that it gets, and votes for the shards that it owns. */
export class Server extends Node {
  /** From stage 2 on, a message without an answer is repeated every `ms`. */
  constructor(env: Env, ms: number) {
    super(env);
    throw new NotImplemented('Server.constructor');
  }

  override onStart(): void {
    // TODO: Create the shards that this server owns. From stage 3 on, load what you have stored.
    throw new NotImplemented('Server.onStart');
  }

  override onRequest(_client: NodeId, request: Request): void {
    // TODO: Begin a transaction. Until stage 4, ignore a request of the type 'move'.
    throw new NotImplemented('Server.onRequest');
  }

  override onMessage(from: NodeId, message: BankMessage): void {
    // TODO: Votes are for the coordinator. The other messages are for the shard that they name.
    throw new NotImplemented('Server.onMessage');
  }

  override onTimer(name: string): void {
    // TODO: From stage 2 on, repeat the messages that have no answer.
    throw new NotImplemented('Server.onTimer');
  }
}
