import type { Env, NodeId } from 'harness/student';
import { firstOwner, type Shard } from './bank.ts';
import type { Install, Installed, MoveRequest } from './messages.ts';
import { Participant, type Snapshot } from './participant.ts';

type Place = { epoch: number; isOwner: boolean; leaving?: { request: MoveRequest; data: Snapshot } };

/** Whether this server owns one shard, and the moves that change that. Create it in a handler. */
export class Ownership {
  participant: Participant | undefined;
  private readonly env: Env;
  private readonly shard: Shard;
  private place: Place;

  constructor(env: Env, shard: Shard) {
    this.env = env;
    this.shard = shard;
    const stored = env.storage.get(`place/${shard}`) as Place | undefined;
    this.place = stored ?? { epoch: 0, isOwner: firstOwner(shard, env.nodes) === env.id };
    const saved = env.storage.get(`shard/${shard}`) as Snapshot | undefined;
    if (this.place.isOwner) this.participant = new Participant(env, shard, saved);
  }

  onMove(request: MoveRequest): void {
    if (request.epoch <= this.place.epoch) {
      this.reply(request);
      return;
    }
    if (!this.participant) return;
    const data = this.participant.snapshot();
    this.participant = undefined;
    this.save({ epoch: this.place.epoch, isOwner: false, leaving: { request, data } });
    this.repeat();
  }

  onInstall(from: NodeId, { shard, epoch, data }: Install): void {
    if (epoch > this.place.epoch) {
      this.participant = new Participant(this.env, shard, data as Snapshot);
      this.save({ epoch, isOwner: true });
    }
    this.env.send(from, { type: 'installed', shard, epoch });
  }

  onInstalled({ epoch }: Installed): void {
    const { leaving, ...rest } = this.place;
    if (leaving?.request.epoch !== epoch) return;
    this.save(rest);
    this.reply(leaving.request);
  }

  repeat(): void {
    this.participant?.repeat();
    if (!this.place.leaving) return;
    const { request, data } = this.place.leaving;
    this.env.send(request.to, { type: 'install', shard: this.shard, epoch: request.epoch, data });
  }

  private save(place: Place): void {
    this.place = place;
    this.env.storage.put(`place/${this.shard}`, place);
    this.env.storage.put(`shard/${this.shard}`, this.participant?.snapshot());
    this.env.storage.sync();
  }

  private reply({ clientId, clientSeq }: MoveRequest): void {
    this.env.emit({ type: 'reply', clientId, clientSeq, result: 'moved' });
  }
}
