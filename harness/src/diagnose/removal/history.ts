/**
 * Goes back through the writes to a place, and finds the last one that took something away which the place still lacks.
 *
 * A write counts if it changed the place itself, or replaced an object on the way to it. The search continues before a crash. If the
 * restart lost the value, it continues with the node's puts.
 */
import type { AnyNode } from 'acorn';
import type { Graph } from '../graph/graph.ts';
import type { Version } from '../graph/past.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Call, Evaluation } from '../graph/recorder.ts';
import { isHolder } from '../graph/snapshots.ts';
import { ALL, type Write } from '../graph/writes.ts';
import { isBlank, type Loss, Losses, leavesOf } from './losses.ts';
import { DISK, type Place } from './places.ts';
import { type Put, putsBefore } from './puts.ts';

export interface Removal {
  readonly at: Evaluation;
  readonly place: Place;
  /** The value of the place before, and the parts of it that are still missing. */
  readonly old: Version;
  readonly losses: readonly Loss[];
  /** `at` is a put. */
  readonly isOnDisk: boolean;
}

/** What a place holds has nothing to do with what it held earlier, so the search ends. */
const NEW = Symbol('new');

/** One run of a node, from a start to the next crash. */
interface Life {
  readonly startStep: number;
  readonly begin: number;
}

export class History {
  readonly #run: RecordedRun;
  readonly #graph: Graph;
  readonly #losses: Losses;
  readonly #node: number | undefined;
  readonly #lives: readonly Life[];
  readonly #roots = new Map<Life | undefined, ReadonlyMap<AnyNode, ReadonlySet<unknown>>>();

  constructor(node: number | undefined, run: RecordedRun) {
    this.#run = run;
    this.#graph = run.graph;
    this.#losses = new Losses(run.graph.past);
    this.#node = node;
    this.#lives = run.steps
      .filter((one) => one.node === node && one.event.type === 'start' && one.event.again)
      .flatMap(({ step }) => run.graph.callsIn(step).slice(0, 1))
      .map(({ step, begin }) => ({ startStep: step, begin }));
  }

  removalFrom(place: Place, read: Evaluation): Removal | undefined {
    const now = this.#valueOf(place, read.end, read);
    if (place.root === DISK) return this.#onDisk(place, now, read);
    for (let time = read.end; ; ) {
      const life = this.#lifeAt(time);
      const removal = this.#inMemory(place, now, time, read);
      if (removal === NEW) return undefined;
      if (removal !== undefined || life === undefined) return removal;
      time = Math.min(this.#crashBefore(life), life.begin);
      const old = this.#valueOf(place, time, read);
      const losses = this.#losses.between(old, now);
      if (losses.length === 0) continue;
      const at = this.#putBehind({ place, old, losses }, life, read);
      return at && { at, place, old, losses, isOnDisk: true };
    }
  }

  /** Whether a step gave the place something that a removal took. */
  isUndoing({ at, place, old, losses }: Removal, step: number, read: Evaluation): boolean {
    const [call] = this.#graph.callsIn(step);
    if (call === undefined || call.node !== this.#node || call.begin > at.end) return false;
    const missingAt = (time: number): readonly Loss[] =>
      this.#losses.missingIn(this.#valueOf(place, time, read), old, losses);
    const later = new Set(missingAt(Math.min(this.#graph.endOf(step), at.end)));
    return missingAt(call.begin).some((loss) => !later.has(loss));
  }

  /** Searches the life of `end`, up to that time. */
  #inMemory(place: Place, now: Version, end: number, read: Evaluation): Removal | typeof NEW | undefined {
    const { past } = this.#graph;
    const root = this.#rootAt(place.root, end, read);
    const valueAt = (time: number): Version => past.partOf({ value: root, time }, place.keys);
    for (
      let write = this.#lastWrite(root, place.keys, end);
      write !== undefined;
      write = this.#lastWrite(root, place.keys, write.by.end)
    ) {
      const at = write.by;
      const old = valueAt(at.end);
      const left = valueAt(at.end + 1);
      const taken = this.#canRemove(write, old) ? this.#losses.between(old, left) : [];
      const losses = this.#losses.missingIn(now, old, taken);
      if (losses.length > 0) return { at, place, old, losses, isOnDisk: false };
      if (this.#isInStart(at)) continue;
      // This 0 is a value of its own, such as the id of a node.
      if (now.value === 0 && left.value === 0 && old.value !== 0) return NEW;
      // The node gave up the whole collection, and later got another one under its name.
      if (isHolder(now.value) && isHolder(old.value) && left.value === undefined) return NEW;
    }
    return undefined;
  }

  #canRemove({ by, holder, key, value }: Write, old: Version): boolean {
    // Counting down builds on the old value.
    const isCounting = this.#graph.updatedBy(by) || by.parts?.at(-1)?.site.node.type === 'BinaryExpression';
    if (typeof value === 'number' && isCounting) return false;
    if (holder === old.value) {
      const entryAt = (time: number): Version => this.#graph.past.partOf({ value: holder, time }, [key]);
      // Comparing all entries after each write would take quadratic time.
      return key === ALL || this.#losses.between(entryAt(by.end), entryAt(by.end + 1)).length > 0;
    }
    // A start only replaces the blank values of a new node.
    return !(isBlank(old.value) && this.#isInStart(by));
  }

  #isInStart({ call }: Evaluation): boolean {
    return this.#run.steps[call.step - 1]?.event.type === 'start';
  }

  /** The last write to one of the keys on the way to a place, or to any entry of its value. */
  #lastWrite(root: unknown, keys: readonly unknown[], time: number): Write | undefined {
    const { past, writes } = this.#graph;
    let holder = root;
    let last: Write | undefined;
    const offer = (write: Write | undefined): void => {
      if (write !== undefined && write.by.end > (last?.by.end ?? -1)) last = write;
    };
    for (const key of keys) {
      offer(writes.last(holder, key, time));
      holder = past.partOf({ value: holder, time }, [key]).value;
    }
    if (isHolder(holder)) offer(writes.lastOf(holder, time));
    return last;
  }

  #onDisk(place: Place, now: Version, read: Evaluation): Removal | undefined {
    const [key, ...keys] = place.keys;
    const puts = this.#putsBefore(read.end).filter((put) => put.key === key);
    const partOf = (value: unknown): Version => this.#graph.past.partOf({ value, time: 0 }, keys);
    for (const { at, replaced, value } of puts.toReversed()) {
      const old = partOf(replaced);
      const losses = this.#losses.missingIn(now, old, this.#losses.between(old, partOf(value)));
      if (losses.length > 0) return at && { at, place, old, losses, isOnDisk: true };
    }
    return undefined;
  }

  /**
   * The last put that took from the disk what the restart then lacked, while the node still had it in memory. Loading can give a value
   * any shape and name, so only the leaves of the values are compared.
   */
  #putBehind(
    { place, old, losses }: Pick<Removal, 'place' | 'old' | 'losses'>,
    life: Life,
    read: Evaluation,
  ): Evaluation | undefined {
    const { recorder } = this.#graph;
    const loaded = new Set(
      recorder.storageUses
        .filter(({ type, node, step }) => type === 'get' && node === this.#node && step >= life.startStep)
        .map(({ key }) => key),
    );
    const puts = this.#putsBefore(life.begin + 1).filter(({ key }) => loaded.has(key));
    const last = new Map(puts.map(({ key, value }) => [key, value]));
    const stored = (value: unknown): Version => ({ value, time: 0 });
    return puts.findLast(({ at, key, replaced, value }) => {
      if (at === undefined) return false;
      const dropped = this.#losses.between(stored(replaced), stored(value));
      const gone = this.#losses.missingIn(stored(last.get(key)), stored(replaced), dropped);
      if (gone.length === 0) return false;
      const leaves = new Set(gone.flatMap((one) => leavesOf([key.split(/\W+/), one.keys, one.value])));
      const inMemory = this.#valueOf(place, this.#graph.endOf(at.call.step), read);
      const neverHad = new Set(this.#losses.missingIn(inMemory, old, losses));
      return losses.some((loss) => {
        // A member of a set, and a flag, say something only by their key.
        const own = leavesOf(loss.value === true ? (loss.keys.at(-1) ?? place.keys.at(-1)) : loss.value);
        return !neverHad.has(loss) && own.length > 0 && own.every((leaf) => leaves.has(leaf));
      });
    })?.at;
  }

  #valueOf({ root, keys }: Place, time: number, read: Evaluation): Version {
    const { past } = this.#graph;
    if (root !== DISK) return past.partOf({ value: this.#rootAt(root, time, read), time }, keys);
    const put = this.#putsBefore(time).findLast(({ key }) => key === keys[0]);
    return past.partOf({ value: put?.value, time }, keys.slice(1));
  }

  #putsBefore(time: number): readonly Put[] {
    return putsBefore(time, this.#node, this.#run);
  }

  /** Undefined for the first life. */
  #lifeAt(time: number): Life | undefined {
    return this.#lives.findLast(({ begin }) => begin < time);
  }

  #crashBefore({ startStep }: Life): number {
    const last = this.#graph.recorder.calls.findLast((call) => this.#isOwn(call) && call.step < startStep);
    if (last === undefined) return -1;
    // A handler that a crash cuts short still runs to its end.
    const cut = this.#run.steps[last.step - 1]?.undone
      ? (this.#graph.effectsIn(last.step).at(-1)?.during?.end ?? this.#graph.callsIn(last.step)[0]?.begin)
      : undefined;
    return cut === undefined ? this.#graph.endOf(last.step) : cut + 1;
  }

  #rootAt(root: unknown, time: number, read: Evaluation): unknown {
    const life = this.#lifeAt(time);
    const ownLife = this.#lifeAt(read.end);
    if (life === ownLife) return root;
    for (const [maker, roots] of this.#rootsIn(ownLife))
      if (roots.has(root)) return [...(this.#rootsIn(life).get(maker) ?? [])][[...roots].indexOf(root)];
    return undefined;
  }

  /**
   * A restart makes new objects and closures. They are matched with the old ones by the code in which they first appear, and by
   * their order.
   */
  #rootsIn(life: Life | undefined): ReadonlyMap<AnyNode, ReadonlySet<unknown>> {
    const known = this.#roots.get(life);
    if (known !== undefined) return known;
    const roots = new Map<AnyNode, Set<unknown>>();
    const seen = new Set<unknown>();
    const add = (maker: AnyNode, root: unknown): void => {
      if (!seen.has(root)) roots.set(maker, (roots.get(maker) ?? new Set()).add(root));
      seen.add(root);
    };
    for (const call of this.#graph.recorder.calls) {
      if (!this.#isOwn(call) || this.#lifeAt(call.begin + 1) !== life) continue;
      for (let scope = call.outer; scope !== undefined; scope = scope.outer) add(scope.routine, scope);
      const self = call.evaluations.find(({ site }) => site.node.type === 'ThisExpression');
      if (self !== undefined) add(self.site.node, self.value);
    }
    this.#roots.set(life, roots);
    return roots;
  }

  #isOwn({ run, node }: Call): boolean {
    return run === this.#run.run && node === this.#node;
  }
}
