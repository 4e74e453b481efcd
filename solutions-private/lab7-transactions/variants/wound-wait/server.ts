import { type Env, Node, type NodeId } from 'harness/student';
import { SHARDS } from './bank.ts';
import { Coordinator } from './coordinator.ts';
import type { Request } from './messages.ts';
import { Participant } from './participant.ts';
import type { Message } from './protocol.ts';

/** Two-phase commit with wound-wait, shared read locks, and shards that drain before they move. */
export class Server extends Node {
  private readonly ms: number;
  private coordinator!: Coordinator;
  private participants: Participant[] = [];

  constructor(env: Env, ms: number) {
    super(env);
    this.ms = ms;
  }

  override onStart(): void {
    this.coordinator = new Coordinator(this.env);
    this.participants = SHARDS.map((shard) => new Participant(this.env, shard));
    this.env.setTimer('repeat', this.ms);
  }

  override onRequest(_client: NodeId, request: Request): void {
    if (request.type === 'move') this.participants[request.shard]?.onMove(request);
    else this.coordinator.onRequest(request);
  }

  override onMessage(from: NodeId, message: Message): void {
    const participant = this.participants[message.shard];
    switch (message.type) {
      case 'yes':
        this.coordinator.onYes(from, message);
        break;
      case 'wound':
        this.coordinator.onWound(message);
        break;
      case 'ack':
        this.coordinator.onAck(message);
        break;
      case 'prepare':
        this.coordinator.observe(message.age);
        participant?.onClaim(message);
        break;
      case 'commit':
      case 'abort':
        participant?.onDecision(from, message);
        break;
      case 'install':
        participant?.onInstall(from, message);
        break;
      case 'installed':
        participant?.onInstalled(message);
        break;
    }
  }

  override onTimer(): void {
    this.coordinator.repeat();
    for (const participant of this.participants) participant.repeat();
    this.env.setTimer('repeat', this.ms);
  }
}
