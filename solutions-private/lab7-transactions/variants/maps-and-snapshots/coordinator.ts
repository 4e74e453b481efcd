import type { Env, NodeId } from 'harness/student';
import { type Balances, execute, firstOwner, type Shard, shardsOf } from './bank.ts';
import type { BankRequest, No, Receipt, Yes } from './messages.ts';

type Open = { request: BankRequest; votes: Map<Shard, { from: NodeId; yes: Yes }> };
type Outcome = { writes: Balances; receipt: Receipt };

/** Collects votes and decides. A transaction that is neither open nor committed has aborted. */
export class Coordinator {
  private readonly env: Env;
  private readonly open = new Map<string, Open>();
  private readonly lastVoters = new Map<Shard, NodeId>();

  constructor(env: Env) {
    this.env = env;
  }

  begin(request: BankRequest): void {
    const count = Number(this.env.storage.get('count') ?? 0) + 1;
    this.env.storage.put('count', count);
    this.env.storage.sync();
    const tx = `T${this.env.id}.${count}`;
    this.open.set(tx, { request, votes: new Map() });
    for (const shard of shardsOf(request)) {
      const owner = this.lastVoters.get(shard) ?? firstOwner(shard, this.env.nodes);
      this.env.send(owner, { type: 'prepare', tx, shard, request });
    }
  }

  repeat(): void {
    for (const [tx, { request, votes }] of this.open) {
      for (const shard of shardsOf(request)) {
        if (!votes.has(shard)) this.env.broadcast({ type: 'prepare', tx, shard, request });
      }
    }
  }

  onVote(from: NodeId, vote: Yes | No): void {
    this.lastVoters.set(vote.shard, from);
    const open = this.open.get(vote.tx);
    if (!open) {
      if (vote.type === 'yes') this.sendDecision(from, vote);
    } else if (vote.type === 'no') {
      this.close(vote.tx, open);
    } else {
      open.votes.set(vote.shard, { from, yes: vote });
      if (open.votes.size === shardsOf(open.request).length) this.decide(vote.tx, open);
    }
  }

  private decide(tx: string, open: Open): void {
    const { clientId, clientSeq } = open.request;
    const votes = [...open.votes.values()].map(({ yes }) => yes);
    const [latest] = votes.flatMap((yes) => yes.receipt ?? []).sort((a, b) => b.clientSeq - a.clientSeq);
    if (latest && latest.clientSeq >= clientSeq) {
      this.close(tx, open);
      if (latest.clientSeq === clientSeq) this.env.emit({ type: 'reply', ...latest });
      return;
    }
    const balances = Object.fromEntries(votes.flatMap((yes) => Object.entries(yes.balances)));
    const { result, writes } = execute(open.request, balances);
    const receipt = { clientId, clientSeq, result };
    this.env.storage.put(`commit/${tx}`, { writes, receipt });
    this.env.storage.sync();
    this.close(tx, open);
    this.env.emit({ type: 'reply', ...receipt });
  }

  private close(tx: string, open: Open): void {
    this.open.delete(tx);
    for (const { from, yes } of open.votes.values()) this.sendDecision(from, yes);
  }

  private sendDecision(to: NodeId, { tx, shard }: Yes): void {
    const outcome = this.env.storage.get(`commit/${tx}`) as Outcome | undefined;
    if (outcome) this.env.send(to, { type: 'commit', tx, shard, ...outcome });
    else this.env.send(to, { type: 'abort', tx, shard });
  }
}
