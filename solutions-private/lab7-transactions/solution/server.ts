import { type Env, Node, type NodeId } from 'harness/student';
import { SHARDS } from './bank.ts';
import { Coordinator } from './coordinator.ts';
import type { BankMessage, Request } from './messages.ts';
import { Mover } from './mover.ts';
import { Participant } from './participant.ts';

/** Coordinates the requests that it gets, and votes for the shards that it owns. */
export class Server extends Node {
  private readonly ms: number;
  private readonly coordinator: Coordinator;
  /** One for each shard, also for those of other servers. */
  private readonly participants: readonly Participant[];
  private readonly movers: readonly Mover[];

  /** From stage 2 on, a message without an answer is repeated every `ms`. */
  constructor(env: Env, ms: number) {
    super(env);
    this.ms = ms;
    this.coordinator = new Coordinator(env);
    this.participants = SHARDS.map((shard) => new Participant(env, shard));
    this.movers = this.participants.map((participant) => new Mover(env, participant));
  }

  override onStart(): void {
    // TODO: Create the shards that this server owns. From stage 3 on, load what you have stored.
    for (const participant of this.participants) participant.load();
    for (const mover of this.movers) mover.load();
    this.env.setTimer('repeat', this.ms);
  }

  override onRequest(_client: NodeId, request: Request): void {
    // TODO: Begin a transaction. Until stage 4, ignore a request of the type 'move'.
    if (request.type === 'move') this.movers[request.shard]?.onMove(request);
    else this.coordinator.begin(request);
  }

  override onMessage(from: NodeId, message: BankMessage): void {
    // TODO: Votes are for the coordinator. The other messages are for the shard that they name.
    switch (message.type) {
      case 'yes':
      case 'no':
        this.coordinator.onVote(from, message);
        break;
      case 'prepare':
        this.participants[message.shard]?.onPrepare(from, message);
        break;
      case 'commit':
      case 'abort':
        this.participants[message.shard]?.onDecision(message);
        break;
      case 'install':
        this.movers[message.shard]?.onInstall(from, message);
        break;
      case 'installed':
        this.movers[message.shard]?.onInstalled(message);
        break;
    }
  }

  override onTimer(name: string): void {
    // TODO: From stage 2 on, repeat the messages that have no answer.
    this.coordinator.repeatPrepares();
    for (const participant of this.participants) participant.repeatVotes();
    for (const mover of this.movers) mover.sendShard();
    this.env.setTimer(name, this.ms);
  }
}
