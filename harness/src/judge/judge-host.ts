/** What a judge needs of the process or worker in which it runs. */
import type { Body } from '../checks/lab-test.ts';
import type { CheckJob, JudgeRecord } from './records.ts';

export interface JudgeHost {
  /** Sends a record to the supervisor at once, even if the judge never returns to the event loop. */
  write(record: JudgeRecord): void;
  /** Waits for a further check of the current job. `undefined` if there is no more. */
  nextId(): Promise<string | undefined>;
  /** Waits for a further job. `undefined` if there is no more. */
  nextJob(): Promise<CheckJob | undefined>;
  /** From now on, ends the judge if a submission computes for `limitMs` without progress. Call it before the submission is loaded. */
  watch(limitMs: number, locate?: CheckJob['locate']): Promise<void>;
  /** Runs work that keeps most of what it allocates, for which the host may tune its garbage collector. */
  runRecording<T>(work: () => Promise<T>): Promise<T>;
  /** Runs the checks of mode `processes`. */
  judgeProcesses(job: CheckJob, bodies: ReadonlyMap<string, Body<unknown>>): Promise<void>;
}
