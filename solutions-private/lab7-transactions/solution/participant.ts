import type { Env, NodeId } from 'harness/student';
import { accountsOf, type Balances, firstBalances, firstOwner, pick, type Shard, shardOf } from './bank.ts';
import type { Abort, Commit, Prepare, Receipt, Yes } from './messages.ts';

/** A vote locks the accounts in its `balances`. */
type Lock = { readonly coordinator: NodeId; readonly vote: Yes };

/** All that a shard knows. It is stored and moved as one value. */
export type ShardData = {
  readonly balances: Balances;
  readonly locks: readonly Lock[];
  readonly committed: readonly string[];
  readonly receipts: { readonly [clientId: number]: Receipt };
};

/** Votes for one shard, and applies the decisions. */
export class Participant {
  readonly shard: Shard;
  /** `null` while another server owns the shard. */
  data: ShardData | null = null;
  private readonly env: Env;

  constructor(env: Env, shard: Shard) {
    this.env = env;
    this.shard = shard;
  }

  load(): void {
    const stored = this.env.storage.get(`shard/${this.shard}`) as ShardData | null | undefined;
    if (stored !== undefined) this.data = stored;
    else if (firstOwner(this.shard, this.env.nodes) === this.env.id)
      this.data = { balances: firstBalances(this.shard), locks: [], committed: [], receipts: {} };
  }

  save(data: ShardData | null): void {
    this.data = data;
    this.env.storage.put(`shard/${this.shard}`, data);
    this.env.storage.sync();
  }

  onPrepare(coordinator: NodeId, { tx, shard, request }: Prepare): void {
    const { data } = this;
    if (data === null) return;
    if (data.committed.includes(tx) || hasLocks(data, tx)) return;
    const accounts = accountsOf(request, shard);
    const isLocked = data.locks.some(({ vote }) => accounts.some((account) => account in vote.balances));
    if (isLocked) {
      this.env.send(coordinator, { type: 'no', tx, shard });
      return;
    }
    const receipt = data.receipts[request.clientId] ?? null;
    const vote: Yes = { type: 'yes', tx, shard, balances: pick(data.balances, accounts), receipt };
    this.save({ ...data, locks: [...data.locks, { coordinator, vote }] });
    this.env.send(coordinator, vote);
  }

  onDecision(decision: Commit | Abort): void {
    const { data } = this;
    if (data === null || !hasLocks(data, decision.tx)) return;
    const unlocked = { ...data, locks: data.locks.filter(({ vote }) => vote.tx !== decision.tx) };
    this.save(decision.type === 'commit' ? withCommit(unlocked, decision) : unlocked);
  }

  repeatVotes(): void {
    for (const { coordinator, vote } of this.data?.locks ?? []) this.env.send(coordinator, vote);
  }
}

function hasLocks(data: ShardData, tx: string): boolean {
  return data.locks.some(({ vote }) => vote.tx === tx);
}

function withCommit(data: ShardData, { tx, shard, writes, receipt }: Commit): ShardData {
  const written = Object.keys(writes).filter((account) => shardOf(account) === shard);
  // The commits of a client's requests can overtake each other, if they have different accounts.
  const isLatest = receipt.clientSeq > (data.receipts[receipt.clientId]?.clientSeq ?? 0);
  return {
    balances: { ...data.balances, ...pick(writes, written) },
    locks: data.locks,
    committed: [...data.committed, tx],
    receipts: isLatest ? { ...data.receipts, [receipt.clientId]: receipt } : data.receipts,
  };
}
