/** What a check in a page knows of earlier ones. It lasts as long as the checking worker, and no points depend on it. */
import type { Lab } from '../../course/catalogue.ts';
import type { Version, VersionStore } from '../../judging/remember/last-checks.ts';
import type { SavedFailure } from '../../judging/result/failure-record.ts';
import { FailureStore, type StoredFailures } from '../../judging/result/failure-store.ts';

export class FailuresInMemory extends FailureStore {
  readonly #byName = new Map<string, SavedFailure>();

  constructor(lab: Lab) {
    super({ lab: lab.manifest.id, folder: undefined, checks: lab });
  }

  /** In the order of their names, as files are read. */
  read(): StoredFailures {
    return { saved: [...this.#byName.keys()].sort().flatMap((name) => this.find(name) ?? []), notes: [] };
  }

  find(name: string): SavedFailure | undefined {
    return this.#byName.get(name);
  }

  forget(name: string): void {
    this.#byName.delete(name);
  }

  /** Keeps a copy, because hints change the failure of a result afterwards. */
  protected write(name: string, saved: SavedFailure): void {
    this.#byName.set(name, structuredClone(saved));
  }
}

export function versionsInMemory(): VersionStore {
  let kept: readonly Version[] = [];
  return {
    read: () => ({ versions: kept, notes: [] }),
    write: (versions) => {
      kept = versions;
    },
  };
}
