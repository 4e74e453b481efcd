import type { Env, NodeId } from 'harness/student';
import { accountsOf, type Balances, firstBalances, firstOwner, pick, type Shard } from './bank.ts';
import type { Commit, Install, Installed, MoveRequest, Receipt } from './messages.ts';
import { type Claim, type Decision, oldestFirst } from './protocol.ts';

/** What travels in a move. Locks don't: the shard is drained first. */
type Ledger = {
  readonly balances: Balances;
  readonly receipts: { readonly [clientId: string]: Receipt };
  readonly finished: readonly string[];
};
type State = {
  readonly epoch: number;
  readonly ledger: Ledger | null;
  readonly holders: readonly Claim[];
  readonly leaving: { readonly move: MoveRequest; readonly data: Ledger } | null;
};

/** One shard at one server, which owns it while it has the ledger. */
export class Participant {
  private readonly env: Env;
  private readonly shard: Shard;
  private state: State;
  // A crash may lose these two, since coordinators and clients ask again.
  private queue: Claim[] = [];
  private draining: MoveRequest | null = null;

  constructor(env: Env, shard: Shard) {
    this.env = env;
    this.shard = shard;
    const isOwner = firstOwner(shard, env.nodes) === env.id;
    const ledger = isOwner ? { balances: firstBalances(shard), receipts: {}, finished: [] } : null;
    const stored = env.storage.get(`shard${shard}`) as State | undefined;
    this.state = stored ?? { epoch: 0, ledger, holders: [], leaving: null };
  }

  onClaim(claim: Claim): void {
    const { ledger, holders } = this.state;
    if (!ledger || ledger.finished.includes(claim.tx)) return;
    if ([...holders, ...this.queue].some((c) => c.tx === claim.tx)) return;
    this.queue = [...this.queue, claim].sort(oldestFirst);
    this.advance();
    this.wound();
  }

  onDecision(from: NodeId, decision: Decision): void {
    const { ledger, holders } = this.state;
    const { tx, shard } = decision;
    if (!ledger) return;
    if (!ledger.finished.includes(tx)) {
      const next = decision.type === 'commit' ? applied(ledger, decision) : ledger;
      this.queue = this.queue.filter((c) => c.tx !== tx);
      this.save({
        ledger: { ...next, finished: [...next.finished, tx] },
        holders: holders.filter((c) => c.tx !== tx),
      });
    }
    this.env.send(from, { type: 'ack', tx, shard });
    this.advance();
  }

  onMove(move: MoveRequest): void {
    if (move.epoch <= this.state.epoch) {
      this.replyMoved(move);
      return;
    }
    if (!this.state.ledger) return;
    this.draining = move;
    this.advance();
    this.wound();
  }

  onInstall(from: NodeId, { shard, epoch, data }: Install): void {
    if (epoch > this.state.epoch) this.save({ epoch, ledger: data as Ledger, leaving: null });
    this.env.send(from, { type: 'installed', shard, epoch });
  }

  onInstalled({ epoch }: Installed): void {
    const move = this.state.leaving?.move;
    if (move?.epoch !== epoch) return;
    this.save({ leaving: null });
    this.replyMoved(move);
  }

  repeat(): void {
    const { ledger, holders } = this.state;
    if (ledger) for (const holder of holders) this.vote(holder, ledger);
    this.wound();
    this.sendInstall();
  }

  private advance(): void {
    const { ledger, holders } = this.state;
    if (!ledger) return;
    if (!this.draining) {
      this.grant(ledger);
      return;
    }
    if (holders.length > 0) return;
    this.save({ ledger: null, leaving: { move: this.draining, data: ledger } });
    this.draining = null;
    this.queue = [];
    this.sendInstall();
  }

  /** Grants each claim that conflicts with no holder and no older waiter. */
  private grant(ledger: Ledger): void {
    const waiting: Claim[] = [];
    for (const claim of this.queue) {
      if ([...this.state.holders, ...waiting].some((other) => conflict(claim, other))) {
        waiting.push(claim);
      } else {
        this.save({ holders: [...this.state.holders, claim] });
        this.vote(claim, ledger);
      }
    }
    this.queue = waiting;
  }

  /** A move counts as older than all transactions, or two draining shards could deadlock. */
  private wound(): void {
    for (const holder of this.state.holders) {
      if (this.draining || this.queue.some((c) => conflict(c, holder) && oldestFirst(c, holder) < 0)) {
        this.env.send(holder.coordinator, { type: 'wound', tx: holder.tx, shard: this.shard });
      }
    }
  }

  private vote({ tx, shard, request, coordinator }: Claim, ledger: Ledger): void {
    const balances = pick(ledger.balances, accountsOf(request, shard));
    const receipt = ledger.receipts[request.clientId] ?? null;
    this.env.send(coordinator, { type: 'yes', tx, shard, balances, receipt });
  }

  private sendInstall(): void {
    if (!this.state.leaving) return;
    const { move, data } = this.state.leaving;
    this.env.send(move.to, { type: 'install', shard: this.shard, epoch: move.epoch, data });
  }

  private replyMoved({ clientId, clientSeq }: MoveRequest): void {
    this.env.emit({ type: 'reply', clientId, clientSeq, result: 'moved' });
  }

  private save(changes: Partial<State>): void {
    this.state = { ...this.state, ...changes };
    this.env.storage.put(`shard${this.shard}`, this.state);
    this.env.storage.sync();
  }
}

function conflict(a: Claim, b: Claim): boolean {
  if (a.request.type === 'read' && b.request.type === 'read') return false;
  return accountsOf(a.request, a.shard).some((account) => accountsOf(b.request).includes(account));
}

function applied(ledger: Ledger, { writes, receipt }: Commit): Ledger {
  const isLatest = receipt.clientSeq > (ledger.receipts[receipt.clientId]?.clientSeq ?? 0);
  return {
    ...ledger,
    balances: pick({ ...ledger.balances, ...writes }, Object.keys(ledger.balances)),
    receipts: isLatest ? { ...ledger.receipts, [receipt.clientId]: receipt } : ledger.receipts,
  };
}
