/** Makes the records of a lab's latest failures. A subclass keeps them: in files, or in the memory of a page. */
import {
  type CheckCode,
  FAILURE_SCHEMA,
  isViolation,
  nameOfWrongStep,
  type SavedFailure,
  versionOfChecks,
} from './failure-record.ts';
import type { CheckFailure } from './schema.ts';

export interface StoredFailures {
  readonly saved: readonly SavedFailure[];
  /** Remarks on records that could not be used. */
  readonly notes: readonly string[];
}

/** What all records of a store have in common. */
interface Origin {
  readonly lab: string;
  readonly folder: string | undefined;
  /** The checks that find the failures to save. */
  readonly checks: CheckCode | undefined;
}

export abstract class FailureStore {
  readonly #origin: Origin;

  constructor(origin: Origin) {
    this.#origin = origin;
  }

  /** The saved failures of the lab, which has these checks. */
  abstract read(checks: readonly string[]): StoredFailures;

  /** `name` is the id of a check, or a `nameOfWrongStep`. */
  abstract forget(name: string): void;

  protected abstract write(name: string, saved: SavedFailure): void;

  save(check: string, fresh: boolean, failure: CheckFailure, wasViolation = false): void {
    this.#writeFailure(this.#create(check, fresh, failure), wasViolation);
  }

  /** Saves the failure that a replay of `replayed` has found. That may be another bug, so it keeps the old version of the checks. */
  replace(replayed: SavedFailure, check: string, failure: CheckFailure): void {
    const { fresh, checksVersion } = replayed;
    this.#writeFailure({ ...this.#create(check, fresh, failure), checksVersion }, isViolation(replayed));
  }

  saveWrongStep(requirement: string, check: string, failure: CheckFailure): void {
    this.write(nameOfWrongStep(requirement), {
      ...this.#create(check, false, failure),
      wrongStep: requirement,
    });
  }

  #create(check: string, fresh: boolean, failure: CheckFailure): SavedFailure {
    const { lab, folder, checks } = this.#origin;
    const checksVersion = checks && versionOfChecks(checks);
    return { schema: FAILURE_SCHEMA, lab, check, checksVersion, folder, fresh, failure };
  }

  #writeFailure(saved: SavedFailure, wasViolation: boolean): void {
    this.write(saved.check, wasViolation && !isViolation(saved) ? { ...saved, hidesViolation: true } : saved);
  }
}
