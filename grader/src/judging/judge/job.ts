/** How judge processes are set up, for `--check`, official grading, the audit and recorded runs alike. */
import {
  builtFile,
  CPU_LIMIT_MS,
  exportsFor,
  type Job,
  JUDGE_HEAP_MIB,
  type Mode,
  type SupervisorOptions,
} from 'harness/runtime';
import type { JudgedLab } from '../../course/catalogue.ts';

/** How long a check with real processes waits for each event. */
export const WAIT_MS = 3000;
/** A judge process that reports nothing for this long is replaced. This never fails a check. */
export const GUARD_MS = 100_000;
/** Timeouts are multiplied by this for checks that run again after a timeout. */
export const PATIENCE = 4;

/** A job for the bundled `submission`, with the public seed and the usual limits unless `fields` has others. */
export function createJob(
  { manifest, checks }: Pick<JudgedLab, 'manifest' | 'checks'>,
  mode: Mode,
  submission: string,
  fields: Partial<Job>,
): Job {
  return {
    submission,
    exports: exportsFor(manifest, mode),
    returns: manifest.returns,
    checks: [...checks],
    mode,
    limitMs: mode === 'processes' ? WAIT_MS : CPU_LIMIT_MS,
    locked: true,
    ids: [],
    seeds: [manifest.seed],
    safety: manifest.guarantees?.filter(({ kind }) => kind === 'safety').map(({ id }) => id),
    ...fields,
  };
}

export function supervision(options: Partial<SupervisorOptions> = {}): SupervisorOptions {
  return { program: builtFile('judge.cjs'), heapMiB: JUDGE_HEAP_MIB, guardMs: GUARD_MS, ...options };
}
