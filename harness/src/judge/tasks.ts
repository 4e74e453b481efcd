import { hasFinding } from './findings.ts';
import type { CheckJob, Outcome } from './records.ts';

/** One check to run on one submission. */
export interface Task {
  /** The id in the records. */
  readonly id: string;
  /** The id in the check files. */
  readonly check: string;
  /** The name of the submission; empty if the job has only one. */
  readonly name: string;
  readonly code: string;
}

export function tasksOf(job: CheckJob): readonly Task[] {
  return job.ids.flatMap((id) => taskOf(id, job) ?? []);
}

/** The task with an id of `job`, or `undefined` if the job has no such submission. */
export function taskOf(id: string, { submission, others }: CheckJob): Task | undefined {
  if (others === undefined) return { id, check: id, name: '', code: submission };
  const at = id.indexOf('/');
  const name = id.slice(0, at);
  const code = others[name];
  return code === undefined ? undefined : { id, check: id.slice(at + 1), name, code };
}

/** Whether the remaining checks of the submission are skipped after this outcome. */
export function isSettled(outcome: Outcome, { stopAt }: CheckJob): boolean {
  const finding = stopAt?.[outcome.id];
  return finding !== undefined && hasFinding(outcome, finding);
}
