import type { SearchHost } from '../explore/worlds/model.ts';
import { resetOutput } from '../node/output.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import type { Loss } from '../sim/network/network.ts';
import type { CallLog } from './call-log.ts';

/** What a simulation records. `steps`: the steps. `places`: also node states, and the source line of each effect. */
export type Tracing = 'off' | 'steps' | 'places';

export interface RunOptions {
  readonly tracing: Tracing;
  /** Record the details of only these steps. Reading the state of a node takes longer than most steps. */
  readonly detailedSteps?: ReadonlySet<number> | undefined;
  /** Messages that the simulation loses in addition, to shrink a failing run. */
  readonly lost: readonly Loss[];
  /** End a simulation at the first step that breaks a rule. */
  readonly stopAtViolation: boolean;
  /** With `stopAtViolation`: only this rule ends it. */
  readonly rule?: string | undefined;
  /** It only matters whether the run fails: nodes may share their modules, and calls aren't logged. */
  readonly isTrial?: boolean;
  /** If this trial fails, it is repeated, so it needs to explain nothing. */
  readonly isFirstTry?: boolean;
  /** End a simulation after this step. A longer run is of no interest. */
  readonly lastStep?: number | undefined;
  /** Only harm matters, so a wait ends early if it gets no closer to its goal. */
  readonly isHurried?: boolean;
  /** Called with each simulation before its first step. */
  readonly onSimulation?: (simulation: Simulation) => void;
  readonly searchHost?: SearchHost;
}

export const PLAIN: RunOptions = { tracing: 'off', lost: [], stopAtViolation: false };

/** The run that is in progress, for the functions that checks call. */
export interface CurrentRun extends RunOptions {
  readonly log: CallLog;
  /** The `console` of the submission. */
  readonly console?: object;
  /** For the audit. Watching for situations takes time. */
  readonly countsSituations?: boolean;
  /** Loads the submission for one node. */
  readonly makeSubmission: () => object;
}

let current: CurrentRun | undefined;

export function enterRun(run: CurrentRun): void {
  resetOutput();
  current = run;
}

export function leaveRun(): void {
  current = undefined;
}

/** Returns the current run. Throws if there is none. */
export function currentRun(): CurrentRun {
  if (current === undefined)
    throw new Error(
      'this function can be called only while a check runs. In your own test, call it inside scenario(…)',
    );
  return current;
}

export function currentSearchHost(): SearchHost | undefined {
  return current?.searchHost;
}

/** Adds a line to the log of the current run. Calls into the submission are logged automatically. */
export function note(line: string): void {
  currentRun().log.add(() => line);
}

/** The `console` for a student's test, so that its prints appear among those of the nodes. */
export function consoleOfRun(): object {
  return current?.console ?? console;
}
