import type { ExpectedCheck, JudgedLab } from '../course/catalogue.ts';
import type { OwnLab } from './own-lab.ts';
import type { Gate } from './progress-gate.ts';
import type { SavedFailure } from './result/saved-failures.ts';

export interface JudgingOptions {
  /** The folder with the student's files. */
  readonly folder: string;
  readonly seed?: number | undefined;
  /** Seeds for single checks, by id. */
  readonly seedsOf?: Readonly<Record<string, number[]>> | undefined;
  /** Run only checks whose id, title or part matches. */
  readonly only?: string | undefined;
  /** Also run property-based checks with this many new seeds. */
  readonly runs?: number | undefined;
  /** The inspector address. Checks then run unlocked and without limits. */
  readonly inspect?: string | undefined;
  /** Repeat saved failures, and save new ones. */
  readonly memory?: boolean | undefined;
  /** The course limits the score of unsafe code, so a limited score needs no further search for harm. */
  readonly safetyLimit?: boolean | undefined;
  /** The report may say which edit makes a failing run pass. */
  readonly suggestEdits?: boolean | undefined;
  /** Let the model checker search deeper, and make the further runs of `searchFactor` too. */
  readonly deep?: boolean | undefined;
  /** Random checks make so many times their usual runs. Official grading then makes only the further ones, and reports only harm. */
  readonly searchFactor?: number | undefined;
  /** The group's own earlier lab, which the checks use instead of the given one. */
  readonly own?: OwnLab | undefined;
  /** Report all prints, also of checks that pass. */
  readonly showsPrints?: boolean | undefined;
  /** Repeat only this failure. */
  readonly replay?: SavedFailure | undefined;
  /** Shrink only the failure that the report explains. The others are shrunk when they are replayed. */
  readonly shrinksOnlyNext?: boolean | undefined;
  /** Repeat this failure before all checks, and report its outcome as progress. */
  readonly first?: SavedFailure | undefined;
  /** Stops the checks, and rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
  /** By path: the lines that were edited since the student's last check. The search for the faulty line prefers them. */
  readonly changed?: Readonly<Record<string, readonly number[]>> | undefined;
  /** The files that were edited since a check last passed, if it ever has. */
  readonly editedSincePass?: ((check: string) => readonly string[] | undefined) | undefined;
  /** Multiplies all timeouts: 4 for checks that run again after a timeout. */
  readonly patience?: number | undefined;
  /**
   * Set in official grading. Otherwise a user is waiting, and checks that time out run again at once. In the `first` attempt they are
   * inconclusive. In the `retry`, nothing else runs on the machine, and checks run one at a time.
   */
  readonly official?: 'first' | 'retry' | undefined;
  /** The number of parallel judge processes; 2 by default. */
  readonly workers?: number | undefined;
  /** A command prefix for processes that a judge starts for the submission. */
  readonly launcher?: readonly string[] | undefined;
  /** The heap of a judge process, instead of the usual one. */
  readonly heapMiB?: number | undefined;
}

/** Some checks to run on one submission. */
export interface Judging extends JudgingOptions {
  readonly lab: JudgedLab;
  readonly checks: readonly ExpectedCheck[];
  /** The seeds of the random checks, the public one first. */
  readonly seeds: readonly number[];
  readonly saved: readonly SavedFailure[];
  /** Receives the progress of each check. */
  readonly gate: Gate;
}
