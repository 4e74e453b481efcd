/**
 * The step that runs the checks in judge processes.
 *
 * To save time, the processes start while the submission is bundled, and the checks begin while its structure is checked. If that finds
 * errors, the checks begin again without the affected exports. So their progress is held back until the structure is known.
 * A sequential plan waits for the structure instead.
 */
import type { ExpectedCheck } from '../../course/catalogue.ts';
import type { Bundled, Code, Loading } from '../load/load.ts';
import type { Plan } from '../plan/plan.ts';
import type { SavedFailure } from '../result/failure-record.ts';
import type { Listener, Progress } from './events.ts';
import { FailingStage } from './failing-stage.ts';
import { type Judged, makeRuns } from './runs.ts';
import { prepareJudges } from './teams.ts';

/** The checks of one bundle while they run. */
interface Attempt {
  /** Reports the progress so far and from now on, and waits for the end. */
  finish(): Promise<Judged>;
  cancel(): Promise<void>;
}

/** `saved`: the failures of earlier checks, which are repeated too. Throws `NotExamined` if a tool gives no answer. */
export async function judge(
  loading: Loading,
  plan: Pick<Plan, 'judges' | 'runs'>,
  saved: readonly SavedFailure[],
  listener: Listener,
): Promise<Judged> {
  const stopUnused = prepareJudges(plan.judges);
  let attempt: Attempt | undefined;
  try {
    const early = await (plan.judges.isSequential ? loading.code() : loading.bundled());
    if (!plan.judges.isSequential) attempt = begin(early, plan, saved, listener);
    const code = await loading.code();
    if (code.bundles !== early.bundles) {
      await attempt?.cancel();
      attempt = undefined;
    }
    if (!code.isBlocked) attempt ??= begin(code, plan, saved, listener);
    listener.report({ type: 'loaded', code });
    const judged = (await attempt?.finish()) ?? allBlocked(plan.judges.checks, code);
    if ('failure' in plan.runs && isOutdated(plan.runs.failure, judged)) {
      const text = `the checks have changed since this failure was saved, so all of ${plan.runs.failure.check} ran.`;
      listener.report({ type: 'note', text });
    }
    return judged;
  } catch (error) {
    await attempt?.cancel();
    throw error;
  } finally {
    stopUnused();
  }
}

function begin(
  bundled: Bundled,
  plan: Pick<Plan, 'judges' | 'runs'>,
  saved: readonly SavedFailure[],
  listener: Listener,
): Attempt {
  const stop = new AbortController();
  const signal = AbortSignal.any([stop.signal, listener.signal ?? stop.signal]);
  const failing = new FailingStage(bundled.lab.manifest);
  const held: Progress[] = [];
  let isHolding = true;
  const report = (progress: Progress): void => {
    if (isHolding) {
      held.push(progress);
      return;
    }
    listener.report(progress);
    const stage = progress.type === 'ended' ? failing.take(progress.check, progress.outcome) : undefined;
    if (stage !== undefined) listener.report({ type: 'failing', stage });
  };
  const running = makeRuns(bundled, plan, saved, { report, signal });
  // `finish` passes an error on. Until then, a rejection must not end the process.
  const ended = running.catch(() => {});
  return {
    finish: () => {
      isHolding = false;
      for (const progress of held) report(progress);
      return running;
    },
    cancel: async () => {
      stop.abort();
      await ended;
    },
  };
}

/** The outcomes if no file of the submission can be loaded. */
function allBlocked(checks: readonly ExpectedCheck[], { lab }: Code): Judged {
  const [missing = ''] = Object.keys(lab.manifest.exports);
  const failure = { kind: 'missing-export', message: '', missing, frames: [], counterexample: [] } as const;
  return {
    outcomes: checks.map(({ id }) => ({ id, verdict: 'fail', runs: 0, ms: 0, output: '', failure })),
    declared: checks.map(({ id }) => id),
    starts: 0,
  };
}

function isOutdated(failure: SavedFailure, { outcomes }: Judged): boolean {
  return failure.isOutdated === true || outcomes.some((outcome) => outcome.isOutdated);
}
