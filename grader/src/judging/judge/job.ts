/** How judge processes are set up, for `--check`, official grading, the audit and recorded runs alike. */
import {
  type CheckJob,
  CPU_LIMIT_MS,
  exportsFor,
  type JobCode,
  JUDGE_HEAP_MIB,
  type Mode,
  type SupervisorOptions,
} from 'harness/core';
import { judgeProgram } from '#host';
import type { JudgedLab } from '../../course/catalogue.ts';

/** How long a check with real processes waits for each event. */
export const WAIT_MS = 3000;
/** A judge process that reports nothing for this long is replaced. This never fails a check. */
export const GUARD_MS = 100_000;
/** Timeouts are multiplied by this for checks that run again after a timeout. */
export const PATIENCE = 4;

type LabCode = Pick<JudgedLab, 'manifest' | 'checks'>;

/** What each job for the bundled `submission` has: the code, and the usual limits. */
export function jobCode<M extends Mode>(
  { manifest, checks }: LabCode,
  mode: M,
  submission: string,
): JobCode & { mode: M } {
  return {
    submission,
    exports: exportsFor(manifest, mode),
    returns: manifest.returns,
    checks: [...checks],
    mode,
    limitMs: mode === 'processes' ? WAIT_MS : CPU_LIMIT_MS,
    locked: true,
  };
}

/** A job that runs checks, with the public seed and the usual limits unless `fields` has others. */
export function createJob(lab: LabCode, mode: Mode, submission: string, fields: Partial<CheckJob>): CheckJob {
  const { seed, guarantees } = lab.manifest;
  return {
    kind: 'checks',
    ...jobCode(lab, mode, submission),
    ids: [],
    seeds: [seed],
    safety: guarantees?.filter(({ kind }) => kind === 'safety').map(({ id }) => id),
    ...fields,
  };
}

export function supervision(options: Partial<SupervisorOptions> = {}): SupervisorOptions {
  return { program: judgeProgram(), heapMiB: JUDGE_HEAP_MIB, guardMs: GUARD_MS, ...options };
}
