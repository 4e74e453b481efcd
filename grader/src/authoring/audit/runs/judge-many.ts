import {
  type Bundles,
  bundleForModes,
  type CheckJob,
  type Finding,
  hasFinding,
  type Mode,
  modesOf,
  type Outcome,
  problemsIn,
  runChecks,
  type SourceFile,
} from 'harness/runtime';
import type { ExpectedCheck, Lab } from '../../../course/catalogue.ts';
import { modeOf } from '../../../course/mode-of.ts';
import { createJob, PATIENCE, supervision } from '../../../judging/judge/job.ts';
import { UsageError } from '../../../usage-error.ts';
import type { OutcomeStore } from './outcome-store.ts';

/** A bundled implementation with the checks to run on it, in order. */
export interface Entry {
  readonly bundles: Bundles;
  readonly checks: readonly ExpectedCheck[];
  /** Outcomes that are known already. Their checks don't run. */
  readonly known?: Outcomes | undefined;
  /** The finding of a check after which the remaining checks are skipped. */
  readonly stopAt?: (check: ExpectedCheck) => Finding | undefined;
}

/** By check id, in the order in which the checks ran. */
export type Outcomes = ReadonlyMap<string, Outcome>;

/** Many implementations share the machine and the heap, so they get more than in grading. */
const WAIT_MS = 5000;
const HEAP_MIB = 1024;
export const WORKERS = 2;

/** Bundles an implementation for each mode. Throws `UsageError` if that fails. */
export async function bundled(
  lab: Pick<Lab, 'manifest'>,
  name: string,
  files: readonly SourceFile[],
): Promise<Bundles> {
  const bundles = await bundleForModes(files, lab.manifest);
  const [problem] = problemsIn(bundles);
  if (problem === undefined) return bundles;
  throw new UsageError(
    `${name} doesn't compile. Fix this first:\n${problem.path}:${problem.line} ${problem.message}`,
  );
}

/** Judges many implementations in `workers` judge processes, by default with the public seed. Adds the outcomes to each entry. */
export async function judgeMany<E extends Entry>(
  lab: Lab,
  entries: readonly E[],
  job: Partial<CheckJob>,
  workers: number = WORKERS,
  store?: OutcomeStore,
): Promise<(E & { readonly outcomes: Outcomes })[]> {
  const all = entries.map((entry) => ({ ...entry, outcomes: new Map<string, Outcome>(entry.known) }));
  for (const mode of modesOf(lab.manifest)) {
    const tasks = all.flatMap((entry): Task[] => {
      const code = entry.bundles.get(mode)?.code;
      if (code === undefined) return [];
      const own = createJob(lab, mode, code, job);
      const stored: Outcomes = store?.read(own) ?? new Map();
      const unknown = entry.checks.filter(({ id }) => modeOf(lab, id) === mode && !entry.known?.has(id));
      const checks = untilSettled(entry, unknown, stored);
      const toRun = checks.filter(({ id }) => !stored.has(id));
      return [{ entry, job: own, checks, stored, toRun, fresh: new Map() }];
    });
    const open = tasks.filter(({ toRun }) => toRun.length > 0);
    const shares = Array.from({ length: Math.min(workers, open.length) }, (_, worker) =>
      open.filter((_, i) => i % workers === worker),
    );
    await Promise.all(shares.map((share) => judgeShare(lab, mode, share, job)));
    for (const task of tasks) collect(task, store);
  }
  return all;
}

/** The checks of one entry in one mode. */
interface Task {
  readonly entry: Entry & { readonly outcomes: Map<string, Outcome> };
  /** The job that would judge this entry alone. */
  readonly job: CheckJob;
  readonly checks: readonly ExpectedCheck[];
  readonly stored: Outcomes;
  /** The checks without a stored outcome, and their outcomes once they have run. */
  readonly toRun: readonly ExpectedCheck[];
  readonly fresh: Map<string, Outcome>;
}

/** Returns the checks up to the first one whose outcome stops the entry. */
function untilSettled(
  { stopAt }: Entry,
  checks: readonly ExpectedCheck[],
  outcomes: Outcomes,
): readonly ExpectedCheck[] {
  const last = checks.findIndex((check) => {
    const [outcome, finding] = [outcomes.get(check.id), stopAt?.(check)];
    return outcome !== undefined && finding !== undefined && hasFinding(outcome, finding);
  });
  return last < 0 ? checks : checks.slice(0, last + 1);
}

/** Gives an entry the same outcomes, in the same order, as if none had been stored. */
function collect({ entry, job, checks, stored, fresh }: Task, store: OutcomeStore | undefined): void {
  const reached = untilSettled(entry, checks, fresh);
  for (const check of checks) {
    const reused = reached.includes(check) ? stored.get(check.id) : undefined;
    const outcome = reused ?? fresh.get(check.id);
    if (outcome !== undefined) entry.outcomes.set(check.id, outcome);
    if (reused !== undefined && store !== undefined) store.reusedCount++;
  }
  store?.add(job, [...fresh.values()]);
}

/** Runs tasks in one judge process. */
async function judgeShare(
  lab: Lab,
  mode: Mode,
  tasks: readonly Task[],
  job: Partial<CheckJob>,
): Promise<void> {
  const runs = new Map(
    tasks.flatMap((task, i) =>
      task.toRun.map((check) => [`${i}/${check.id}` as string, { task, check }] as const),
    ),
  );
  const stops = [...runs].flatMap(([id, { task, check }]) => {
    const finding = task.entry.stopAt?.(check);
    return finding === undefined ? [] : [[id, finding] as const];
  });
  const whole = createJob(lab, mode, '', {
    others: Object.fromEntries(tasks.map((task, i) => [i, task.job.submission])),
    ids: [...runs.keys()],
    stopAt: Object.fromEntries(stops),
    ...job,
    // Shrinking takes real time there.
    ...(mode === 'processes' && { limitMs: WAIT_MS, skipsExplaining: true }),
  });
  const options = supervision({ heapMiB: HEAP_MIB, confirm: 'all' });
  const { outcomes } = await runChecks(whole, options);
  // As in official grading, checks that a busy machine left without a verdict get more time.
  const ids = outcomes.filter(({ cause }) => cause === 'busy').map(({ id }) => id);
  const again = await runChecks({ ...whole, ids, limitMs: whole.limitMs * PATIENCE, isAlone: true }, options);
  for (const outcome of [...outcomes, ...again.outcomes]) {
    const run = runs.get(outcome.id);
    run?.task.fresh.set(run.check.id, { ...outcome, id: run.check.id });
  }
}
