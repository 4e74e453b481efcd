import type { Env, NodeId } from 'harness/student';
import { type Balances, execute, firstOwner, type Result, type Shard, shardsOf } from './bank.ts';
import type { BankRequest, Receipt, Yes } from './messages.ts';
import type { Ack, Claim, Decision, Wound } from './protocol.ts';

type Transaction = { tx: string; age: number; request: BankRequest; votes: Map<Shard, Yes> };
type Outcome = { type: 'abort' } | { type: 'commit'; writes: Balances; receipt: Receipt };

/** Repeats each decision until it is acknowledged, and then forgets it. */
export class Coordinator {
  private readonly env: Env;
  private readonly open = new Map<string, Transaction>();
  private readonly owners = new Map<Shard, NodeId>();
  private unacked: readonly Decision[];
  private clock: number;

  constructor(env: Env) {
    this.env = env;
    this.clock = Number(env.storage.get('clock') ?? 0);
    this.unacked = (env.storage.get('unacked') ?? []) as readonly Decision[];
  }

  observe(age: number): void {
    this.clock = Math.max(this.clock, age);
  }

  onRequest(request: BankRequest): void {
    const isCopy = [...this.open.values()].some(
      (t) => t.request.clientId === request.clientId && t.request.clientSeq === request.clientSeq,
    );
    if (!isCopy) this.begin(request, this.clock + 1);
  }

  onYes(from: NodeId, vote: Yes): void {
    const { tx, shard } = vote;
    this.owners.set(shard, from);
    const t = this.open.get(tx);
    if (!t) {
      const decision = this.unacked.find((d) => d.tx === tx && d.shard === shard);
      this.env.send(from, decision ?? { type: 'abort', tx, shard });
      return;
    }
    t.votes.set(shard, vote);
    if (t.votes.size === shardsOf(t.request).length) this.finish(t);
  }

  onWound({ tx }: Wound): void {
    const t = this.open.get(tx);
    if (!t) return;
    this.decide(t, { type: 'abort' });
    this.begin(t.request, t.age);
  }

  onAck({ tx, shard }: Ack): void {
    this.unacked = this.unacked.filter((d) => d.tx !== tx || d.shard !== shard);
    this.env.storage.put('unacked', this.unacked); // No sync: a crash only repeats a decision.
  }

  repeat(): void {
    for (const t of this.open.values()) for (const claim of this.unanswered(t)) this.env.broadcast(claim);
    for (const decision of this.unacked) this.env.broadcast(decision);
  }

  private begin(request: BankRequest, age: number): void {
    this.env.storage.put('clock', ++this.clock);
    this.env.storage.sync();
    const t: Transaction = { tx: `T${this.env.id}.${this.clock}`, age, request, votes: new Map() };
    this.open.set(t.tx, t);
    for (const claim of this.unanswered(t)) this.sendToOwner(claim);
  }

  private unanswered({ tx, age, request, votes }: Transaction): Claim[] {
    return shardsOf(request)
      .filter((shard) => !votes.has(shard))
      .map((shard) => ({ type: 'prepare', tx, shard, request, age, coordinator: this.env.id }));
  }

  private finish(t: Transaction): void {
    const { clientId, clientSeq } = t.request;
    const votes = [...t.votes.values()];
    const [latest] = votes.flatMap((v) => v.receipt ?? []).sort((a, b) => b.clientSeq - a.clientSeq);
    if (latest && latest.clientSeq >= clientSeq) {
      this.decide(t, { type: 'abort' });
      if (latest.clientSeq === clientSeq) this.reply(t.request, latest.result);
      return;
    }
    const balances = Object.fromEntries(votes.flatMap((v) => Object.entries(v.balances)));
    const { result, writes } = execute(t.request, balances);
    // A read leaves nothing behind, so it only releases its locks.
    if (t.request.type === 'read') this.decide(t, { type: 'abort' });
    else this.decide(t, { type: 'commit', writes, receipt: { clientId, clientSeq, result } });
    this.reply(t.request, result);
  }

  private decide({ tx, request }: Transaction, outcome: Outcome): void {
    const decisions = shardsOf(request).map((shard) => ({ ...outcome, tx, shard }));
    this.open.delete(tx);
    this.unacked = [...this.unacked, ...decisions];
    if (outcome.type === 'commit') {
      this.env.storage.put('unacked', this.unacked);
      this.env.storage.sync();
    }
    for (const decision of decisions) this.sendToOwner(decision);
  }

  private reply({ clientId, clientSeq }: BankRequest, result: Result): void {
    this.env.emit({ type: 'reply', clientId, clientSeq, result });
  }

  private sendToOwner(message: Claim | Decision): void {
    this.env.send(this.owners.get(message.shard) ?? firstOwner(message.shard, this.env.nodes), message);
  }
}
