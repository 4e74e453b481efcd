import type { Env, NodeId } from 'harness/student';
import type { Install, Installed, MoveRequest } from './messages.ts';
import type { Participant, ShardData } from './participant.ts';

type MoveState = {
  /** That of the shard's last move to this server. */
  readonly epoch: number;
  /** The shard as this server gave it away, until the new owner confirms it. */
  readonly leaving: { readonly move: MoveRequest; readonly data: ShardData } | null;
};

/** Hands one shard over to another server, or takes it over. */
export class Mover {
  private readonly env: Env;
  private readonly participant: Participant;
  private state: MoveState = { epoch: 0, leaving: null };

  constructor(env: Env, participant: Participant) {
    this.env = env;
    this.participant = participant;
  }

  load(): void {
    const stored = this.env.storage.get(`move/${this.participant.shard}`) as MoveState | undefined;
    if (stored !== undefined) this.state = stored;
  }

  onMove(move: MoveRequest): void {
    const { data } = this.participant;
    if (move.epoch <= this.state.epoch) {
      this.answer(move);
    } else if (data !== null) {
      this.save({ epoch: this.state.epoch, leaving: { move, data } }, null);
      this.sendShard();
    }
  }

  sendShard(): void {
    if (this.state.leaving === null) return;
    const { move, data } = this.state.leaving;
    this.env.send(move.to, { type: 'install', shard: move.shard, epoch: move.epoch, data });
  }

  onInstall(from: NodeId, { shard, epoch, data }: Install): void {
    // If the shard has come back, its last move from here has arrived.
    if (epoch > this.state.epoch) this.save({ epoch, leaving: null }, data as ShardData);
    this.env.send(from, { type: 'installed', shard, epoch });
  }

  onInstalled({ epoch }: Installed): void {
    const { leaving } = this.state;
    if (leaving === null || leaving.move.epoch !== epoch) return;
    this.save({ epoch: this.state.epoch, leaving: null }, null);
    this.answer(leaving.move);
  }

  private answer({ clientId, clientSeq }: MoveRequest): void {
    this.env.emit({ type: 'reply', clientId, clientSeq, result: 'moved' });
  }

  /** The participant's sync covers both values, so a crash can neither lose the shard nor double it. */
  private save(state: MoveState, data: ShardData | null): void {
    this.state = state;
    this.env.storage.put(`move/${this.participant.shard}`, state);
    this.participant.save(data);
  }
}
