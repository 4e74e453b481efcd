import type { Env, NodeId } from 'harness/student';
import { accountsOf, type Balances, firstBalances, pick, type Shard, shardOf } from './bank.ts';
import type { Abort, Commit, Prepare, Receipt, Yes } from './messages.ts';

type Lock = { coordinator: NodeId; yes: Yes };
export type Snapshot = {
  balances: Balances;
  locks: [string, Lock][];
  committed: string[];
  receipts: [number, Receipt][];
};

/** One shard at its owner: locks, votes, and applies decisions. */
export class Participant {
  private readonly env: Env;
  private readonly shard: Shard;
  private readonly balances: Record<string, number>;
  private readonly locks: Map<string, Lock>;
  private readonly committed: Set<string>;
  private readonly receipts: Map<number, Receipt>;

  constructor(env: Env, shard: Shard, saved?: Snapshot) {
    this.env = env;
    this.shard = shard;
    this.balances = { ...(saved?.balances ?? firstBalances(shard)) };
    this.locks = new Map(saved?.locks);
    this.committed = new Set(saved?.committed);
    this.receipts = new Map(saved?.receipts);
  }

  onPrepare(coordinator: NodeId, { tx, shard, request }: Prepare): void {
    if (this.committed.has(tx) || this.locks.has(tx)) return;
    const accounts = accountsOf(request, shard);
    if (accounts.some((account) => this.isLocked(account))) {
      this.env.send(coordinator, { type: 'no', tx, shard });
      return;
    }
    const receipt = this.receipts.get(request.clientId) ?? null;
    const yes: Yes = { type: 'yes', tx, shard, balances: pick(this.balances, accounts), receipt };
    this.locks.set(tx, { coordinator, yes });
    this.save();
    this.env.send(coordinator, yes);
  }

  onDecision(decision: Commit | Abort): void {
    if (!this.locks.delete(decision.tx)) return;
    if (decision.type === 'commit') this.apply(decision);
    this.save();
  }

  repeat(): void {
    for (const { coordinator, yes } of this.locks.values()) this.env.send(coordinator, yes);
  }

  snapshot(): Snapshot {
    return {
      balances: { ...this.balances },
      locks: [...this.locks],
      committed: [...this.committed],
      receipts: [...this.receipts],
    };
  }

  private save(): void {
    this.env.storage.put(`shard/${this.shard}`, this.snapshot());
    this.env.storage.sync();
  }

  private apply(commit: Commit): void {
    this.committed.add(commit.tx);
    const { clientId, clientSeq } = commit.receipt;
    if (clientSeq > (this.receipts.get(clientId)?.clientSeq ?? 0))
      this.receipts.set(clientId, commit.receipt);
    for (const [account, balance] of Object.entries(commit.writes)) {
      if (shardOf(account) === this.shard) this.balances[account] = balance;
    }
  }

  private isLocked(account: string): boolean {
    return [...this.locks.values()].some(({ yes }) => account in yes.balances);
  }
}
