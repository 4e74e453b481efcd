/** The log, with the snapshot that replaces its beginning. Every change is synced at once. */
import type { Env } from 'harness/student';
import type { MachineState } from './machine.ts';
import type { Entry, Index, Term } from './messages.ts';

export type Snapshot = { readonly index: Index; readonly term: Term; readonly state: MachineState };

export class RaftLog {
  private readonly env: Env;
  private entries: Entry[] = [];
  snapshot: Snapshot = { index: 0, term: 0, state: { balances: [], sessions: [] } };

  constructor(env: Env) {
    this.env = env;
  }

  load(): void {
    const snapshot = this.env.storage.get('snapshot') as Snapshot | undefined;
    if (snapshot !== undefined) {
      this.snapshot = snapshot;
    }
    const entries = this.env.storage.get('entries') as Entry[] | undefined;
    this.entries = [...(entries ?? [])];
  }

  lastIndex(): Index {
    return this.snapshot.index + this.entries.length;
  }

  lastTerm(): Term {
    return this.termAt(this.lastIndex());
  }

  entryAt(index: Index): Entry {
    return this.entries[index - this.snapshot.index - 1]!;
  }

  termAt(index: Index): Term {
    if (index === this.snapshot.index) {
      return this.snapshot.term;
    }
    return this.entryAt(index).term;
  }

  after(index: Index): Entry[] {
    return this.entries.slice(index - this.snapshot.index);
  }

  /** The first index that has the same term as `index`. */
  startOfTerm(index: Index): Index {
    const term = this.termAt(index);
    let first = index;
    while (first - 1 > this.snapshot.index && this.termAt(first - 1) === term) {
      first--;
    }
    return first;
  }

  append(entry: Entry): void {
    this.entries.push(entry);
    this.save();
  }

  /** Adds the leader's entries that follow `prevIndex`. */
  merge(prevIndex: Index, entries: readonly Entry[]): void {
    let changed = false;
    let index = prevIndex;
    for (const entry of entries) {
      index++;
      if (index <= this.snapshot.index) {
        continue;
      }
      if (index <= this.lastIndex() && this.termAt(index) !== entry.term) {
        this.entries = this.entries.slice(0, index - this.snapshot.index - 1);
      }
      if (index > this.lastIndex()) {
        this.entries.push(entry);
        changed = true;
      }
    }
    if (changed) {
      this.save();
    }
  }

  compact(snapshot: Snapshot): void {
    const matches = snapshot.index <= this.lastIndex() && this.termAt(snapshot.index) === snapshot.term;
    this.entries = matches ? this.after(snapshot.index) : [];
    this.snapshot = snapshot;
    this.env.storage.put('snapshot', snapshot);
    this.save();
  }

  private save(): void {
    this.env.storage.put('entries', this.entries);
    this.env.storage.sync();
  }
}
