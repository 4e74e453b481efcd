/** The decided log, and the state that executing it leads to. */
import type { Env } from 'harness/student';
import { Bank } from './bank.ts';
import type { Decision, Result, Slot, Value } from './messages.ts';
import { Table } from './table.ts';

const BATCH = 50;

export type Session = { readonly seq: number; readonly result: Result };

export class Ledger {
  executed: Slot = 0;
  /** The slots up to this one are deleted. */
  trimmed: Slot = 0;
  readonly sessions = new Map<number, Session>();

  private readonly env: Env;
  readonly bank = new Bank();
  /** Decisions that wait for an earlier slot. */
  private readonly ready = new Map<Slot, Value>();
  private readonly accountTable: Table<string, number>;
  private readonly sessionTable: Table<number, Session>;

  constructor(env: Env) {
    this.env = env;
    this.accountTable = new Table(env, 'account');
    this.sessionTable = new Table(env, 'session');
  }

  recover(): void {
    this.executed = Number(this.env.storage.get('executed') ?? 0);
    this.trimmed = Number(this.env.storage.get('trimmed') ?? 0);
    this.accountTable.loadInto(this.bank.accounts);
    this.sessionTable.loadInto(this.sessions);
    if (this.executed > 0) {
      this.env.emit({ type: 'state', slot: this.executed, accounts: [...this.bank.accounts] });
    }
  }

  /** Takes a decision, and returns the values that could be executed now. */
  add(decision: Decision): Value[] {
    if (decision.slot <= this.executed) return [];
    this.ready.set(decision.slot, decision.val);
    const done: Value[] = [];
    while (this.ready.has(this.executed + 1)) {
      const slot = this.executed + 1;
      const val = this.ready.get(slot) as Value;
      this.ready.delete(slot);
      const result = this.execute(val);
      this.executed = slot;
      this.env.storage.put(`log/${slot}`, val);
      this.env.storage.put('executed', slot);
      this.env.emit(result ? { type: 'apply', slot, val, result } : { type: 'apply', slot, val });
      done.push(val);
    }
    if (done.length > 0) this.env.storage.sync();
    return done;
  }

  private execute(val: Value): Result | undefined {
    if (val.noop) return undefined;
    const last = this.sessions.get(val.clientId);
    if (last && val.clientSeq < last.seq) return undefined;
    if (last && val.clientSeq === last.seq) return last.result;
    const result = this.bank.execute(val.account, val.transaction);
    const session = { seq: val.clientSeq, result };
    this.sessions.set(val.clientId, session);
    this.sessionTable.put(val.clientId, session);
    this.saveAccount(val.account);
    if (val.transaction.type === 'transfer') this.saveAccount(val.transaction.to);
    return result;
  }

  private saveAccount(name: string): void {
    const balance = this.bank.accounts.get(name);
    if (balance !== undefined) this.accountTable.put(name, balance);
  }

  /** The next decisions for a replica that has executed `slot`. */
  after(slot: Slot): Decision[] {
    const decisions: Decision[] = [];
    const first = Math.max(slot, this.trimmed) + 1;
    const last = Math.min(this.executed, first + BATCH - 1);
    for (let next = first; next <= last; next++) {
      decisions.push({ slot: next, val: this.env.storage.get(`log/${next}`) as Value });
    }
    return decisions;
  }

  trim(upTo: Slot): void {
    for (let slot = this.trimmed + 1; slot <= upTo; slot++) {
      this.env.storage.put(`log/${slot}`, undefined);
    }
    this.trimmed = upTo;
    this.env.storage.put('trimmed', upTo);
  }
}
