import type { NodeId } from 'harness/author';
import { type Applied, type Balances, execute } from '../../../bank-common/bank-model.ts';
import { ALPHA, type Result, type Value } from '../interface.ts';

interface Configuration {
  /** Its first slot. */
  readonly from: number;
  readonly replicas: readonly NodeId[];
}

/** A decided slot. */
interface Entry {
  readonly val: Value;
  /** `undefined` for a no-op and for an outdated request. */
  readonly result: Result | undefined;
  /** The client's last executed request was this one, or a later one. */
  readonly repeats: 'this' | 'later' | undefined;
  readonly changes: Applied['changes'];
}

interface Executed {
  readonly clientSeq: number;
  readonly slot: number;
  readonly result: Result;
}

/** The decided log, and what follows from it: results, balances, clients' sessions, and the replicas of each slot. */
export class DecidedLog {
  private readonly nodes: readonly NodeId[];
  private readonly entries: Entry[] = [];
  private readonly configurations: Configuration[];
  private readonly balances = new Map<string, number>();
  /** All executed requests of each client. The last one is its session. */
  private readonly executed = new Map<number, Executed[]>();

  constructor(nodes: readonly NodeId[], replicas: readonly NodeId[]) {
    this.nodes = nodes;
    this.configurations = [{ from: 1, replicas }];
  }

  /** The last decided slot before the first gap. */
  get last(): number {
    return this.entries.length;
  }

  at(slot: number): Entry | undefined {
    return this.entries[slot - 1];
  }

  balancesAfter(slot: number): Balances {
    if (slot === this.last) return this.balances;
    const balances = new Map<string, number>();
    for (const { changes } of this.entries.slice(0, slot))
      for (const [account, balance] of changes) balances.set(account, balance);
    return balances;
  }

  /** The replicas of a slot. They are final up to `last + ALPHA`. */
  replicasOf(slot: number): readonly NodeId[] {
    return this.configurationOf(slot)?.replicas ?? [];
  }

  /** Whether a node is a replica in all slots from `slot` on, as far as they are known. */
  isReplicaFrom(slot: number, node: NodeId): boolean {
    const from = this.configurationOf(slot)?.from ?? 0;
    return this.configurations.every((one) => one.from < from || one.replicas.includes(node));
  }

  isSameConfiguration(slot: number, other: number): boolean {
    return this.configurationOf(slot) === this.configurationOf(other);
  }

  /** The last executed request of a client. */
  session(clientId: number): Executed | undefined {
    return this.executed.get(clientId)?.at(-1);
  }

  /** The result of a request, if it was executed in a slot up to `slot`. */
  resultOf(clientId: number, clientSeq: number, slot: number): Result | undefined {
    const request = this.executed.get(clientId)?.find((one) => one.clientSeq === clientSeq);
    return request !== undefined && request.slot <= slot ? request.result : undefined;
  }

  /** Adds the value of the next slot. */
  append(val: Value): void {
    const session = this.session(val.clientId);
    if (val.noop) {
      this.entries.push({ val, result: undefined, repeats: undefined, changes: [] });
    } else if (session !== undefined && val.clientSeq < session.clientSeq) {
      this.entries.push({ val, result: undefined, repeats: 'later', changes: [] });
    } else if (session !== undefined && val.clientSeq === session.clientSeq) {
      this.entries.push({ val, result: session.result, repeats: 'this', changes: [] });
    } else {
      const { result, changes } = this.execute(val);
      this.entries.push({ val, result, changes, repeats: undefined });
      for (const [account, balance] of changes) this.balances.set(account, balance);
      const request = { clientSeq: val.clientSeq, slot: this.last, result };
      const earlier = this.executed.get(val.clientId);
      if (earlier === undefined) this.executed.set(val.clientId, [request]);
      else earlier.push(request);
    }
  }

  private configurationOf(slot: number): Configuration | undefined {
    // Most calls are about the latest one.
    const latest = this.configurations.at(-1);
    return latest && latest.from <= slot ? latest : this.configurations.findLast(({ from }) => from <= slot);
  }

  private execute(val: Value): Applied {
    const { transaction } = val;
    if (transaction.type !== 'reconfigure') return execute(this.balances, val.account, transaction);
    const replicas = Array.from(new Set(transaction.replicas)).sort((a, b) => a - b);
    const ok = replicas.length > 0 && replicas.every((id) => this.nodes.includes(id));
    if (ok) this.configurations.push({ from: this.last + 1 + ALPHA, replicas });
    return { result: { ok, balance: 0, reason: ok ? '' : 'replicas' }, changes: [] };
  }
}
