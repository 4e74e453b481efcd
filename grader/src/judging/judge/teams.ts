/** Divides the checks among judge processes. The checks of each mode need processes of their own, which form a team. */
import { type CheckJob, coreCount, Mode, prepareJudgeProcesses, type SupervisorOptions } from 'harness/core';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import { modeOf } from '../../course/mode-of.ts';
import type { Bundled } from '../load/load.ts';
import type { JudgesPlan } from '../plan/plan.ts';
import { createJob, GUARD_MS, supervision, WAIT_MS } from './job.ts';
import { inJudgingOrder } from './judging-order.ts';

/** For fewer checks, a second judge process costs more than it saves. */
const MIN_CHECKS_PER_WORKER = 3;
/** During a check of a few seconds, V8 keeps a second core busy with compiling. So two processes need four cores. */
const MIN_CORES_FOR_TWO = 4;

/** The checks of one mode, and how to run them. */
export interface Team {
  readonly checks: readonly ExpectedCheck[];
  readonly job: CheckJob;
  readonly supervisor: SupervisorOptions;
}

interface Share {
  readonly mode: Mode;
  readonly checks: readonly ExpectedCheck[];
  readonly workers: number;
  /** The checks that a second process may take, if not all. */
  readonly sharedIds: readonly string[] | undefined;
}

export function teamsOf({ lab, bundles }: Bundled, plan: JudgesPlan, signal: AbortSignal): Team[] {
  return sharesOf(plan).map(({ mode, checks, workers, sharedIds }) => ({
    checks,
    job: createJob(lab, mode, bundles.get(mode)?.code ?? '', {
      ...plan.job,
      ids: inJudgingOrder(checks, mode, lab.manifest).map(({ id }) => id),
      ...(mode === 'processes' && { limitMs: WAIT_MS * plan.patience }),
    }),
    supervisor: { ...supervisorOf(plan, signal), workers, sharedIds },
  }));
}

/** Starts the judge processes, so that they have loaded when their jobs come. Returns a function that stops those that got none. */
export function prepareJudges(plan: JudgesPlan): () => void {
  if (plan.isSequential) return () => {};
  const count = sharesOf(plan).reduce((sum, { workers }) => sum + workers, 0);
  return prepareJudgeProcesses(count, supervisorOf(plan));
}

export function supervisorOf({ supervisor, patience }: JudgesPlan, signal?: AbortSignal): SupervisorOptions {
  return supervision({ ...supervisor, guardMs: GUARD_MS * patience, ...(signal && { signal }) });
}

function sharesOf(plan: JudgesPlan): Share[] {
  const checksOf = (mode: Mode) => plan.checks.filter(({ id }) => modeOf(plan.lab, id) === mode);
  const modes = Mode.options.filter((mode) => checksOf(mode).length > 0);
  const maxWorkers = Math.floor(plan.maxWorkers / modes.length);
  return modes.map((mode) => {
    const checks = checksOf(mode);
    const sharedIds = sharedIdsOf(checks, plan);
    const isShared = mode !== 'processes' && sharedIds?.length !== 0;
    const workers = isShared ? Math.min(maxWorkers, Math.floor(checks.length / MIN_CHECKS_PER_WORKER)) : 1;
    return { mode, checks, workers: Math.max(1, workers), sharedIds };
  });
}

/**
 * A second process has to compile the simulator and the lab's rules again, which costs more than it saves on a small machine. There it
 * takes only the explorations, which use other code.
 */
function sharedIdsOf(
  checks: readonly ExpectedCheck[],
  { isLong }: JudgesPlan,
): readonly string[] | undefined {
  if (isLong || coreCount() >= MIN_CORES_FOR_TWO) return undefined;
  return checks.filter(({ kind }) => kind === 'exploration').map(({ id }) => id);
}
