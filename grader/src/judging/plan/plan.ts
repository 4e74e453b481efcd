/** All that is decided about a check before it starts. Each step gets only the parts that it uses. */
import type { CheckJob, SupervisorOptions } from 'harness/runtime';
import type { ExpectedCheck, JudgedLab } from '../../course/catalogue.ts';
import type { SavedFailure } from '../result/failure-record.ts';
import type { OwnLab } from './purpose.ts';

export interface Plan {
  /** Remarks for the user, about things that will not go as asked. */
  readonly notes: readonly string[];
  readonly loading: LoadPlan;
  readonly judges: JudgesPlan;
  readonly runs: Runs;
  readonly scoring: ScorePlan;
  readonly explaining: ExplainPlan;
  readonly memory: MemoryPlan;
}

export interface LoadPlan {
  readonly lab: JudgedLab;
  readonly own: OwnLab | undefined;
  /** Bundle so that breakpoints in the student's files work. */
  readonly allowsBreakpoints: boolean;
}

/** The judge processes, and what each of them is told. */
export interface JudgesPlan {
  readonly lab: JudgedLab;
  readonly checks: readonly ExpectedCheck[];
  /** These fields go into each job of the step `judge`. The recording of a failure and the trials of hints have jobs of their own. */
  readonly job: Partial<CheckJob>;
  readonly supervisor: Partial<SupervisorOptions>;
  /** Multiplies the timeouts: for a silent judge, and for each event of a check with real processes. */
  readonly patience: number;
  /** The number of judge processes that may run side by side. */
  readonly maxWorkers: number;
  /** The checks take so long that a second process pays off even on a small machine. */
  readonly isLong: boolean;
  /** Nothing runs beside a judge process: neither another one, nor the structure check. */
  readonly isSequential: boolean;
}

/** Which runs the checks make. A random check declares its number of `runs`, which it makes in each round and with each seed. */
export type Runs =
  | ScoredRuns
  /** Only the further rounds, up to `factor` rounds in all. They report nothing but harm. */
  | { readonly type: 'harm'; readonly factor: number }
  /** The saved run. If it passes now, a changed check runs whole, and a check searches for the same violation again. */
  | { readonly type: 'saved'; readonly failure: SavedFailure }
  /** Only the run that the report of this failure showed, and only once. */
  | { readonly type: 'shown'; readonly failure: SavedFailure };

/** The runs that earn points. Saved failures and new seeds follow them, for no points. */
export interface ScoredRuns {
  readonly type: 'scored';
  /** The rounds that each random check makes after its first. */
  readonly extraRounds: number;
  readonly freshSeedCount: number;
  /** A failure to repeat before all checks. */
  readonly first: SavedFailure | undefined;
  /** Failures are reported unshrunk. The step `explain` shrinks the one to fix next, and a replay any other. */
  readonly defersShrinking: boolean;
  /** Without these phases, each check runs once, and searches for harm as it goes. */
  readonly phases: Phases | undefined;
}

/** How a lab with guarantees divides its runs among phases. */
export interface Phases {
  /** Search for harm only after all checks have run, and only where that can still change the score. */
  readonly isThrifty: boolean;
  /** Make more rounds if the public runs look suspicious. */
  readonly mayGoLonger: boolean;
  /** Public checks and the public seed come first. The caller may stop the runs at any time, and keep what was reported. */
  readonly isPublicFirst: boolean;
}

export interface ScorePlan {
  readonly checks: readonly ExpectedCheck[];
  /** Failures with other seeds than this one never limit the score. */
  readonly seed: number;
  /** A broken safety guarantee limits the score. */
  readonly safetyLimit: boolean;
  /** How the result names its checks, if they are a selection. */
  readonly only: string | undefined;
  /** The reasons why official grading may give another score. */
  readonly unofficial: readonly string[];
}

export interface ExplainPlan {
  /** Run the failure to fix next again: to shrink it, to find its lines, and to confirm a hint. */
  readonly followsFailure: boolean;
  /** Also record what the page of that failure needs. */
  readonly isDrawn: boolean;
  /** The report may say which edit makes the failing run pass. */
  readonly suggestEdits: boolean;
}

/** What a check reads from `.lab/`, and writes there. */
export interface MemoryPlan {
  /** `all`: repeat the saved failures, save new ones, and delete fixed ones. `replayed`: only add what the replay of this one finds. */
  readonly failures:
    | { readonly type: 'none' | 'all' }
    | { readonly type: 'replayed'; readonly failure: SavedFailure };
  /** `read`: look up when each check last passed. `compare`: also tell what the last edit changed and broke, and save these files. */
  readonly history: 'none' | 'read' | 'compare';
}
