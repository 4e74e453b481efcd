/** Lets a mistake run on until it does harm, and chooses the steps that show how. */
import type { Body } from '../../checks/lab-test.ts';
import type { Property } from '../../checks/property.ts';
import { chooseSteps } from '../../evidence/choose.ts';
import type { KeyStep } from '../../evidence/evidence.ts';
import { inboxOf } from '../../evidence/inbox.ts';
import { withCauses } from '../../evidence/shown.ts';
import { asContext, distinct } from '../../evidence/steps.ts';
import { type Failure, isUnsafe, type Replay } from '../../run/failure.ts';
import type { Subject, SubjectBody } from '../../run/subject.ts';
import type { Observed } from '../observe.ts';
import type { Harm } from '../records.ts';
import { isHarm, type Trial } from '../trials.ts';
import { isPlain } from './fault-free.ts';
import { ownSlips, wrongFirstEffect } from './first-effect.ts';
import { isRemoval, type Mistake } from './mistakes.ts';
import { neededSteps } from './needed-steps.ts';
import { firstDifference, type Run, type Twins } from './twins.ts';

/** The most work for one run, for a second try if it was cut, for the search in one check, and for shrinking. */
const MAX_COST = { run: 2500, longRun: 12_000, search: 4000, shrinking: 3000 };
const MAX_STALLS = 2;
const MAX_NEEDED_STEPS = 15;
/** Each value up to the wrong step is recorded twice, and some thousand steps fill the judge's memory. */
const MAX_RECORDED_STEPS = 1000;

type Check = Exclude<Body<unknown>, { readonly kind: 'exploration' }>;
interface FailedRun {
  readonly values: readonly unknown[];
  readonly failure: Failure;
}

export interface Pursuit {
  search(check: Property<unknown>, subject: Subject, maxSteps: number): Promise<FailedRun | undefined>;
  shrink(
    check: Check,
    subject: Subject,
    run: FailedRun,
  ): Promise<Pick<FailedRun, 'values'> & Pick<Replay, 'lost'>>;
}

/** What is the same for all mistakes. */
interface Setting {
  readonly bodies: ReadonlyMap<string, Body<unknown>>;
  readonly faultFree: readonly Observed[];
  readonly pursuit: Pursuit;
  readonly twins: Twins;
  /** The requirements that a mistake may break: those with a topic, unless the unchanged code breaks them too. */
  readonly askable: readonly string[];
}

/** `run` is the one that the search began with. */
type Found = FailedRun & { readonly run: Observed; readonly check: Check };

/** `runs` are those in which the mistake shows. */
export async function harmOf(
  mistake: Mistake,
  runs: readonly Observed[],
  setting: Setting,
): Promise<Harm | undefined> {
  const { faultFree, pursuit, twins } = setting;
  const found = await failedRuns(mistake, runs, setting);
  const unsafe = found.filter((one) => isUnsafe(one.failure));
  const stalls = unsafe.length > 0 ? [] : found.slice(0, MAX_STALLS);
  const plain =
    stalls.length > 0 &&
    (await isPlain(mistake, [...faultFree, ...stalls.map(({ run }) => run)], MAX_COST.run, twins));
  if (plain && isRemoval(mistake)) return undefined;
  for (const { run, check, values, failure } of [...unsafe, ...stalls]) {
    const input = isUnsafe(failure)
      ? await twins.trials.within(MAX_COST.shrinking, () =>
          pursuit.shrink(check, twins.subject(mistake), { values, failure }),
        )
      : { values, lost: [] };
    const replay: Replay = JSON.parse(JSON.stringify({ ...input, drawn: values, stopAtViolation: false }));
    const body: SubjectBody =
      typeof check === 'function' ? check : (student) => check.run(student, ...replay.values);
    const whole = { body, maxCost: MAX_COST.longRun, lost: replay.lost, stopAtViolation: false };
    const told = await tell(mistake, whole, setting);
    if (told !== undefined) return { ...told, check: run.check, replay, isPlain: plain };
  }
  return undefined;
}

/** Searches until a run is unsafe or, if no step is dangerous, until a few have stalled. */
async function failedRuns(
  mistake: Mistake,
  runs: readonly Observed[],
  { bodies, pursuit, twins }: Setting,
): Promise<readonly Found[]> {
  const found: Found[] = [];
  const checkOf = (run: Observed): Check => bodies.get(run.check) as Check;
  const add = (run: Observed, failed: FailedRun | undefined): void => {
    if (failed && isHarm(failed.failure)) found.push({ ...failed, run, check: checkOf(run) });
  };
  const tryRun = async (run: Observed, maxCost: number): Promise<Trial> => {
    const trial = await twins.try({ body: run.body, maxCost, stopAtViolation: false }, mistake);
    add(run, trial.failure && { values: run.values, failure: trial.failure });
    return trial;
  };
  let isDangerous = false;
  let cut: Observed | undefined;
  for (const run of runs) {
    const check = checkOf(run);
    const { verdict, failure, rule, hasLeads } = await tryRun(run, MAX_COST.run);
    if (hasLeads && typeof check === 'object' && !(failure && isUnsafe(failure)))
      add(
        run,
        await twins.trials.within(2 * MAX_COST.search, () =>
          pursuit.search(check, twins.subject(mistake), MAX_COST.search),
        ),
      );
    if (verdict === 'cut' && rule !== undefined) cut ??= run;
    isDangerous ||= hasLeads;
    if (found.some((one) => isUnsafe(one.failure)) || (!isDangerous && found.length >= MAX_STALLS)) break;
  }
  // Some harm takes long to show, such as that of a timeout that never grows.
  if (found.length === 0 && cut !== undefined) await tryRun(cut, MAX_COST.longRun);
  return found;
}

async function tell(
  mistake: Mistake,
  run: Run,
  { twins, askable }: Setting,
): Promise<Omit<Harm, 'check' | 'replay' | 'isPlain'> | undefined> {
  const { original, changed } = await twins.trace(run, mistake);
  const { failure, trace, log, index, simulation } = changed;
  if (!trace || !failure || !isHarm(failure)) return undefined;
  // No timer makes correct code unsafe.
  const difference = firstDifference(
    original,
    changed,
    isUnsafe(failure) ? undefined : twins.isRandom ? 'names' : 'delays',
  );
  if (difference === undefined || difference.wrong.step > MAX_RECORDED_STEPS) return undefined;
  const { right, wrong } = difference;
  // If a node can't even start without a line, it is obvious why that is needed.
  if (isRemoval(mistake) && wrong.event.type === 'start' && !wrong.event.again) return undefined;
  // Without the messages that shrinking removed, correct code may get stuck.
  const isInnocent = original.verdict === 'pass' || (isUnsafe(failure) && !isUnsafe(original.failure ?? {}));
  if (!isInnocent) return undefined;
  const ofHarm = chooseSteps(
    trace,
    log?.ending.topic ?? { type: 'other' },
    undefined,
    simulation?.monitors.view,
  );
  const effect = wrongFirstEffect(original, changed, wrong.step, ofHarm);
  if (effect === undefined) return undefined;
  if (effect.requirement !== undefined && !askable.includes(effect.requirement)) return undefined;
  const [a, b] = [
    await twins.graph({ ...run, index }, right),
    await twins.graph({ ...run, index }, wrong, mistake),
  ];
  if (a === undefined || b === undefined) return undefined;
  const own = [...neededSteps([a, b], mistake.site, wrong, trace.steps), effect.right.step];
  const needed = distinct([
    ...ofHarm.filter(({ role }, i) => i === 0 || role !== 'context'),
    ...own.map((step): KeyStep => ({ step, role: 'context' })),
  ]);
  const slips = ownSlips(original, changed, wrong.step);
  // The student would find their own slip, and the key would call it right.
  const isOwnSlip = ({ step }: Pick<KeyStep, 'step'>): boolean => slips.includes(step);
  if (needed.length > MAX_NEEDED_STEPS || needed.some(isOwnSlip)) return undefined;
  const isRestart = (step: number): boolean =>
    /^(crash|start)$/.test(trace.steps[step - 1]?.event.type ?? '');
  const context = [...withCauses([asContext(wrong)], trace), ...ofHarm].filter(
    // Unless the mistake needs a restart, crashes are only noise in an unsafe run.
    ({ step }) => !isUnsafe(failure) || own.some(isRestart) || !isRestart(step),
  );
  const keys = distinct([...needed, ...context.filter((key) => !isOwnSlip(key))]);
  const { node } = effect.right;
  if (node === undefined) return undefined;
  const shownSteps = keys.map(({ step }) => step);
  const { background } = simulation?.monitors.view ?? {};
  const { steps: inputs, ...inbox } = inboxOf(trace.steps, { node, shownSteps, background });
  if (inputs.some(isOwnSlip)) return undefined;
  const hasRestarted = (id: number | undefined, from: number, to: number): boolean =>
    trace.steps
      .slice(from, to)
      .some((one) => one.node === id && one.event.type === 'start' && one.event.again);
  return {
    ...effect,
    isAfterRestart: hasRestarted(node, 0, effect.right.step - 1),
    ...(hasRestarted(wrong.node, effect.right.step, wrong.step) && { rightAfterCrash: right }),
    message: failure.message,
    keys,
    inbox,
    steps: trace.steps.filter((one) => shownSteps.includes(one.step) || inputs.includes(one)),
  };
}
