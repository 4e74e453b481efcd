import {
  type Bundles,
  bundleForModes,
  type Finding,
  type Job,
  modesOf,
  type Outcome,
  problemsIn,
  runChecks,
  type SourceFile,
} from 'harness/runtime';
import { type ExpectedCheck, type Lab, modeOf } from '../../../course/catalogue.ts';
import { createJob, PATIENCE, supervision } from '../../../judging/job.ts';
import { UsageError } from '../../../usage-error.ts';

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
export async function bundled(lab: Lab, name: string, files: readonly SourceFile[]): Promise<Bundles> {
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
  job: Partial<Job>,
  workers: number = WORKERS,
): Promise<(E & { readonly outcomes: Outcomes })[]> {
  const all = entries.map((entry) => ({ ...entry, outcomes: new Map<string, Outcome>(entry.known) }));
  await Promise.all(
    Array.from({ length: Math.min(workers, all.length) }, (_, worker) =>
      judgeShare(
        lab,
        all.filter((_, i) => i % workers === worker),
        job,
      ),
    ),
  );
  return all;
}

async function judgeShare(
  lab: Lab,
  entries: readonly (Entry & { readonly outcomes: Map<string, Outcome> })[],
  job: Partial<Job>,
): Promise<void> {
  for (const mode of modesOf(lab.manifest)) {
    const tasks = new Map(
      entries.flatMap((entry, i) =>
        entry.checks
          .filter(({ id }) => entry.bundles.has(mode) && modeOf(lab, id) === mode && !entry.known?.has(id))
          .map((check) => [`${i}/${check.id}` as string, { entry, check }] as const),
      ),
    );
    if (tasks.size === 0) continue;
    const stops = [...tasks].flatMap(([id, { entry, check }]) => {
      const finding = entry.stopAt?.(check);
      return finding === undefined ? [] : [[id, finding] as const];
    });
    const whole = createJob(lab, mode, '', {
      others: Object.fromEntries(entries.map(({ bundles }, i) => [i, bundles.get(mode)?.code ?? ''])),
      ids: [...tasks.keys()],
      stopAt: Object.fromEntries(stops),
      ...job,
      // Shrinking takes real time there.
      ...(mode === 'processes' && { limitMs: WAIT_MS, skipsExplaining: true }),
    });
    const options = supervision({ heapMiB: HEAP_MIB, confirm: 'all' });
    const { outcomes } = await runChecks(whole, options);
    // As in official grading, checks that a busy machine left without a verdict get more time.
    const ids = outcomes.filter(({ cause }) => cause === 'busy').map(({ id }) => id);
    const again = await runChecks(
      { ...whole, ids, limitMs: whole.limitMs * PATIENCE, isAlone: true },
      options,
    );
    for (const outcome of [...outcomes, ...again.outcomes]) {
      const task = tasks.get(outcome.id);
      task?.entry.outcomes.set(task.check.id, { ...outcome, id: task.check.id });
    }
  }
}
