import { type Env, Node, type NodeId } from 'harness/student';
import { SHARDS, type Shard } from './bank.ts';
import { Coordinator } from './coordinator.ts';
import type { BankMessage, Request } from './messages.ts';
import { Ownership } from './ownership.ts';

/** Coordinates the requests that it gets, and votes for the shards that it owns. */
export class Server extends Node {
  private readonly ms: number;
  private readonly coordinator: Coordinator;
  private readonly shards = new Map<Shard, Ownership>();

  constructor(env: Env, ms: number) {
    super(env);
    this.ms = ms;
    this.coordinator = new Coordinator(env);
  }

  override onStart(): void {
    for (const shard of SHARDS) this.shards.set(shard, new Ownership(this.env, shard));
    this.env.setTimer('repeat', this.ms);
  }

  override onTimer(): void {
    this.coordinator.repeat();
    for (const shard of this.shards.values()) shard.repeat();
    this.env.setTimer('repeat', this.ms);
  }

  override onRequest(_client: NodeId, request: Request): void {
    if (request.type === 'move') this.shards.get(request.shard)?.onMove(request);
    else this.coordinator.begin(request);
  }

  override onMessage(from: NodeId, message: BankMessage): void {
    switch (message.type) {
      case 'yes':
      case 'no':
        this.coordinator.onVote(from, message);
        break;
      case 'prepare':
        this.shards.get(message.shard)?.participant?.onPrepare(from, message);
        break;
      case 'commit':
      case 'abort':
        this.shards.get(message.shard)?.participant?.onDecision(message);
        break;
      case 'install':
        this.shards.get(message.shard)?.onInstall(from, message);
        break;
      case 'installed':
        this.shards.get(message.shard)?.onInstalled(message);
        break;
    }
  }
}
