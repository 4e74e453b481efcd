import type { Env, NodeId } from 'harness/student';
import { execute, firstOwner, type Shard, shardsOf } from './bank.ts';
import type { BankRequest, Commit, No, Yes } from './messages.ts';

type Decision = Pick<Commit, 'writes' | 'receipt'>;
type Transaction = { readonly request: BankRequest; readonly votes: Map<Shard, Yes> };

/** Two-phase commit with presumed abort: a transaction that is neither open nor on disk has aborted. */
export class Coordinator {
  private readonly env: Env;
  private readonly open = new Map<string, Transaction>();
  /** The server that last voted for each shard. It is only a guess, because shards move. */
  private readonly owners = new Map<Shard, NodeId>();

  constructor(env: Env) {
    this.env = env;
  }

  begin(request: BankRequest): void {
    for (const { request: other } of this.open.values())
      if (other.clientId === request.clientId && other.clientSeq === request.clientSeq) return;
    const tx = this.newName();
    this.open.set(tx, { request, votes: new Map() });
    for (const shard of shardsOf(request))
      this.env.send(this.ownerOf(shard), { type: 'prepare', tx, shard, request });
  }

  /** Asks all servers, because the shard may have moved. */
  repeatPrepares(): void {
    for (const [tx, { request, votes }] of this.open)
      for (const shard of shardsOf(request))
        if (!votes.has(shard)) this.env.broadcast({ type: 'prepare', tx, shard, request });
  }

  onVote(from: NodeId, vote: Yes | No): void {
    const { tx, shard } = vote;
    this.owners.set(shard, from);
    const transaction = this.open.get(tx);
    if (transaction === undefined) {
      if (vote.type === 'yes') this.announce(tx, shard);
    } else if (vote.type === 'no') {
      this.close(tx, transaction);
    } else {
      transaction.votes.set(shard, vote);
      if (transaction.votes.size === shardsOf(transaction.request).length) this.decide(tx, transaction);
    }
  }

  private newName(): string {
    const count = Number(this.env.storage.get('count') ?? 0) + 1;
    this.env.storage.put('count', count);
    this.env.storage.sync();
    return `T${this.env.id}.${count}`;
  }

  /** All shards have voted yes, so the transaction commits, unless its request has committed before. */
  private decide(tx: string, transaction: Transaction): void {
    const { clientId, clientSeq } = transaction.request;
    const votes = [...transaction.votes.values()];
    let receipt = votes.find((vote) => vote.receipt !== null && vote.receipt.clientSeq >= clientSeq)?.receipt;
    if (!receipt) {
      const balances = Object.assign({}, ...votes.map((vote) => vote.balances));
      const { result, writes } = execute(transaction.request, balances);
      receipt = { clientId, clientSeq, result };
      this.env.storage.put(`decision/${tx}`, { writes, receipt });
      this.env.storage.sync();
    }
    this.close(tx, transaction);
    if (receipt.clientSeq === clientSeq)
      this.env.emit({ type: 'reply', clientId, clientSeq, result: receipt.result });
  }

  private close(tx: string, { votes }: Transaction): void {
    this.open.delete(tx);
    for (const shard of votes.keys()) this.announce(tx, shard);
  }

  private announce(tx: string, shard: Shard): void {
    const decision = this.env.storage.get(`decision/${tx}`) as Decision | undefined;
    if (decision === undefined) this.env.send(this.ownerOf(shard), { type: 'abort', tx, shard });
    else this.env.send(this.ownerOf(shard), { type: 'commit', tx, shard, ...decision });
  }

  private ownerOf(shard: Shard): NodeId {
    return this.owners.get(shard) ?? firstOwner(shard, this.env.nodes);
  }
}
