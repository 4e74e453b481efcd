/**
 * A visitor's files of one lab, as one tab sees them.
 *
 * Nothing is overwritten: each change adds a version, and the newest version counts. An edit then removes the version that it was typed
 * into, if this tab opened or wrote that one, and no file is gone. All others stay as earlier versions. Tabs therefore need no lock.
 */
import type { SourceFile } from 'harness/runtime';
import type { Exercise } from '../exercise.ts';
import { type Change, changesAfter, filesOf, isSameWork, outdated, type Starter } from './changes.ts';
import {
  newestFirst,
  newKey,
  prefixOf,
  readVersions,
  type Store,
  type Unreadable,
  type Version,
  writeVersion,
} from './versions.ts';

export const PROBE_PREFIX = 'lab-probe:';

export type StorageProblem = 'denied' | 'full';

export class Work {
  readonly #lab: Starter;
  readonly #prefix: string;
  readonly #store: () => Store;
  readonly #listeners = new Set<() => void>();
  /** Undefined for starter code that was never edited. */
  #current: Version | undefined;
  #isFromOtherTab = false;
  #files: readonly SourceFile[];
  #stored: readonly Version[] = [];
  #unreadable: readonly Unreadable[] = [];
  /** Versions that storage has refused so far, oldest first. */
  #unsaved: Version[] = [];
  /** The keys to remove once all versions are stored. */
  readonly #superseded = new Set<string>();
  #problem: StorageProblem | undefined;

  /** `store` throws if the browser denies storage. */
  constructor(exercise: Starter & Pick<Exercise, 'folder'>, site: string, store: () => Store) {
    this.#lab = exercise;
    this.#prefix = prefixOf('work', site, exercise.folder);
    this.#store = store;
    this.#files = exercise.starter;
    this.sync();
    this.#isFromOtherTab = false;
    this.#problem ??= this.#probe();
  }

  /** All files, including the given ones. It is the same array until they change. */
  get files(): readonly SourceFile[] {
    return this.#files;
  }

  get changes(): readonly Change[] {
    return this.#current?.changes ?? [];
  }

  /** Newest first. */
  get earlier(): readonly Version[] {
    return [...this.#stored, ...this.#unsaved]
      .filter(({ key }) => key !== this.#current?.key && !this.#superseded.has(key))
      .filter(({ changes }) => changes.length > 0)
      .sort(newestFirst);
  }

  get unreadable(): readonly Unreadable[] {
    return this.#unreadable;
  }

  /** Her changes to files that the site has changed since. */
  get outdated(): readonly Change[] {
    return outdated(this.#lab, this.changes);
  }

  /** Whether the files are those that another tab has saved since this one last did. */
  get isFromOtherTab(): boolean {
    return this.#isFromOtherTab;
  }

  get problem(): StorageProblem | undefined {
    return this.#problem;
  }

  /** Whether closing the tab would lose something. */
  get hasUnsaved(): boolean {
    return this.#unsaved.length > 0;
  }

  /** Calls `listener` after each change of the files or the status. Returns a function that ends this. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Takes all files after an edit. They are stored when this returns, unless `problem` is set. */
  save(files: readonly SourceFile[]): void {
    const isFileDeleted = files.length < this.#files.length;
    const typedInto = this.#isFromOtherTab || isFileDeleted ? undefined : this.#current;
    this.#add(changesAfter(this.#lab, this.changes, files), typedInto);
  }

  /** Shows other files, and keeps the current ones as an earlier version. */
  replace(files: readonly SourceFile[]): void {
    const changes = changesAfter(this.#lab, [], files);
    this.#add(changes, isSameWork(changes, this.changes) ? this.#current : undefined);
  }

  /** An earlier version and the current one change places. */
  restore(version: Version): void {
    this.#add(version.changes, version);
  }

  /** Deletes an earlier version for good. */
  delete({ key }: Version): void {
    if (key === this.#current?.key) return;
    this.#unsaved = this.#unsaved.filter((version) => version.key !== key);
    this.#attempt((store) => store.removeItem(key));
    this.sync();
  }

  /** Stores what is unsaved, and follows other tabs. Call it when storage has changed. */
  sync(): void {
    const shouldProbe = this.#problem !== undefined && !this.hasUnsaved;
    this.#problem = this.#attempt((store) => {
      this.#read(store);
      if (this.#current !== undefined && !this.hasUnsaved && this.#isOnlyCopy(this.#current))
        this.#unsaved.push(this.#current);
      for (const version of [...this.#unsaved]) {
        writeVersion(store, version);
        this.#unsaved.shift();
        this.#stored = [version, ...this.#stored].sort(newestFirst);
      }
      for (const key of this.#superseded) store.removeItem(key);
      this.#stored = this.#stored.filter(({ key }) => !this.#superseded.has(key));
      this.#superseded.clear();
      const [newest] = this.#stored;
      if (newest !== undefined && newest.key !== this.#current?.key) this.#show(newest, true);
    });
    if (shouldProbe) this.#problem ??= this.#probe();
    for (const listener of this.#listeners) listener();
  }

  #add(changes: readonly Change[], superseded: Version | undefined): void {
    this.#attempt((store) => this.#read(store));
    const order = 1 + Math.max(this.#current?.order ?? 0, ...this.#stored.map((version) => version.order));
    // A version without changes has nothing to keep.
    const empty = this.changes.length === 0 ? this.#current : undefined;
    for (const version of [superseded, empty]) if (version !== undefined) this.#superseded.add(version.key);
    const version = { key: newKey(this.#prefix), order, time: Date.now(), changes };
    this.#unsaved = [...this.#unsaved.filter(({ key }) => !this.#superseded.has(key)), version];
    this.#show(version, false);
    this.sync();
  }

  #read(store: Store): void {
    const { versions, unreadable } = readVersions(store, this.#prefix, this.#stored);
    this.#stored = versions;
    this.#unreadable = unreadable;
  }

  /** A tab removes a version only after it has stored a newer one. Without either, storage was cleared. */
  #isOnlyCopy(version: Version): boolean {
    return !this.#stored.some((one) => one.key === version.key || newestFirst(one, version) < 0);
  }

  #show(version: Version, isFromOtherTab: boolean): void {
    this.#current = version;
    this.#isFromOtherTab = isFromOtherTab;
    this.#files = filesOf(this.#lab, version.changes);
  }

  /** Finds out before the next edit whether there is room for it. */
  #probe(): StorageProblem | undefined {
    return this.#attempt((store) => {
      const key = newKey(PROBE_PREFIX);
      store.setItem(key, JSON.stringify(this.#files));
      store.removeItem(key);
    });
  }

  #attempt(action: (store: Store) => void): StorageProblem | undefined {
    try {
      action(this.#store());
      return undefined;
    } catch (error) {
      return Object(error).name === 'QuotaExceededError' ? 'full' : 'denied';
    }
  }
}
