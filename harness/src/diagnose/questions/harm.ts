/** Lets a mistake run on until it does harm, and chooses the steps that show how. */
import type { Body } from '../../checks/lab-test.ts';
import type { Property } from '../../checks/property.ts';
import { withCauses } from '../../evidence/causes.ts';
import { chooseSteps } from '../../evidence/choose.ts';
import type { KeyStep } from '../../evidence/evidence.ts';
import { distinct } from '../../evidence/steps.ts';
import { type Failure, isUnsafe, type Replay } from '../../run/failure.ts';
import type { Subject, SubjectBody } from '../../run/subject.ts';
import type { Observed } from '../observe.ts';
import type { Harm } from '../records.ts';
import { brokenWithoutCrash, causeOf, ownSlips, requirementOf } from './cause.ts';
import { isRemoval, type Mistake } from './mistakes.ts';
import { neededSteps } from './needed-steps.ts';
import { firstDifference, type Run, runOf, type Twins } from './twins.ts';

/** The most work for one run, for the search in one check, and for shrinking. */
const MAX_COST = { run: 2500, search: 4000, shrinking: 3000 };
const MAX_STALLS = 2;
const MAX_NEEDED_STEPS = 11;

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

type Found = FailedRun & { readonly id: string; readonly check: Check };

/** Whether a key can explain a failure by this broken requirement. */
export type CanExplain = (mistake: Mistake, requirement: string | undefined, failure: Failure) => boolean;

/** `runs` are those in which the mistake shows. */
export async function harmOf(
  mistake: Mistake,
  runs: readonly Observed[],
  bodies: ReadonlyMap<string, Body<unknown>>,
  pursuit: Pursuit,
  twins: Twins,
  canExplain: CanExplain,
): Promise<Harm | undefined> {
  const { trials } = twins;
  const withoutCrash = (): Promise<string | undefined> => brokenWithoutCrash(mistake, runs.map(runOf), twins);
  // A missing line can stall runs in several ways, and its key fits only some. Shrinking may still change the cause of an unsafe run.
  const isPromising = (failure: Failure): boolean =>
    !isRemoval(mistake) || isUnsafe(failure) || canExplain(mistake, failure.quotes ?? undefined, failure);
  const found: Found[] = [];
  let isDangerous = false;
  for (const { check: id, body, values } of runs) {
    const check = bodies.get(id) as Check;
    const { failure, hasLeads } = await twins.try(
      { body, maxCost: MAX_COST.run, stopAtViolation: false },
      mistake,
    );
    const further =
      hasLeads && typeof check === 'object' && !(failure && isUnsafe(failure))
        ? await trials.within(2 * MAX_COST.search, () =>
            pursuit.search(check, twins.subject(mistake), MAX_COST.search),
          )
        : undefined;
    for (const one of [failure && { values, failure }, further])
      if (one !== undefined && isHarm(one.failure) && isPromising(one.failure))
        found.push({ ...one, id, check });
    isDangerous ||= hasLeads;
    if (found.some((one) => isUnsafe(one.failure)) || (!isDangerous && found.length >= MAX_STALLS)) break;
  }
  const unsafe = found.filter((one) => isUnsafe(one.failure));
  for (const { id, check, values, failure } of unsafe.length > 0 ? unsafe : found.slice(0, MAX_STALLS)) {
    const input = isUnsafe(failure)
      ? await trials.within(MAX_COST.shrinking, () =>
          pursuit.shrink(check, twins.subject(mistake), { values, failure }),
        )
      : { values, lost: [] };
    const replay: Replay = JSON.parse(JSON.stringify({ ...input, drawn: values, stopAtViolation: false }));
    const body: SubjectBody =
      typeof check === 'function' ? check : (student) => check.run(student, ...replay.values);
    const told = await tell(
      mistake,
      { body, maxCost: MAX_COST.run, lost: replay.lost, stopAtViolation: false },
      twins,
      canExplain,
      withoutCrash,
    );
    if (told !== undefined) return { ...told, check: id, replay };
  }
  return undefined;
}

/** Whether users of the system would notice. A step that only breaks a rule has no message of its own. */
function isHarm({ kind, message, property, guarantee, history }: Failure): boolean {
  return (
    guarantee !== undefined ||
    history !== undefined ||
    (kind === 'property' && property !== undefined && message !== property)
  );
}

async function tell(
  mistake: Mistake,
  run: Run,
  twins: Twins,
  canExplain: CanExplain,
  withoutCrash: () => Promise<string | undefined>,
): Promise<Omit<Harm, 'check' | 'replay'> | undefined> {
  const { original, changed } = await twins.trace(run, mistake);
  const { failure, trace, log, index } = changed;
  if (!trace || !failure || !isHarm(failure)) return undefined;
  // No timer makes correct code unsafe.
  const difference = firstDifference(
    original,
    changed,
    isUnsafe(failure) ? undefined : twins.isRandom ? 'names' : 'delays',
  );
  if (difference === undefined) return undefined;
  const { right, wrong } = difference;
  // If a node can't even start without a line, it is obvious why that is needed.
  if (isRemoval(mistake) && wrong.event.type === 'start' && !wrong.event.again) return undefined;
  // Without the messages that shrinking removed, correct code may get stuck.
  const isInnocent = original.verdict === 'pass' || (isUnsafe(failure) && !isUnsafe(original.failure ?? {}));
  if (!isInnocent) return undefined;
  const cause = await causeOf(original, changed, wrong.step, withoutCrash);
  const requirement = cause && requirementOf(cause);
  if (!canExplain(mistake, requirement, failure)) return undefined;
  const [a, b] = [
    await twins.graph({ ...run, index }, right),
    await twins.graph({ ...run, index }, wrong, mistake),
  ];
  if (a === undefined || b === undefined) return undefined;
  const { simulation } = log?.reported ?? {};
  const ofHarm = chooseSteps(
    trace,
    log?.ending.topic ?? { type: 'other' },
    undefined,
    simulation?.monitors.view,
  );
  const own = [
    ...neededSteps([a, b], mistake.site, wrong, trace.steps),
    ...(cause ? [cause.causeStep ?? cause.step] : []),
  ];
  const needed = distinct([
    ...ofHarm.filter(({ role }, i) => i === 0 || role !== 'context'),
    ...own.map((step): KeyStep => ({ step, role: 'context' })),
  ]);
  const slips = ownSlips(original, changed, wrong.step);
  // The student would find their own slip, and the key would call it right.
  const isOwnSlip = ({ step }: KeyStep): boolean => slips.includes(step);
  if (needed.length > MAX_NEEDED_STEPS || needed.some(isOwnSlip)) return undefined;
  const isRestart = (step: number): boolean =>
    /^(crash|start)$/.test(trace.steps[step - 1]?.event.type ?? '');
  const context = [...withCauses([{ step: wrong.step, role: 'context' }], trace.steps), ...ofHarm].filter(
    // Unless the mistake needs a restart, crashes are only noise in an unsafe run.
    ({ step }) => !isUnsafe(failure) || own.some(isRestart) || !isRestart(step),
  );
  const keys = distinct([...needed, ...context.filter((key) => !isOwnSlip(key))]);
  return {
    ...{ message: failure.message, right, keys, neededCount: needed.length },
    cause: cause && { requirement, node: cause.node, text: cause.violation.text },
    steps: trace.steps.filter((one) => keys.some(({ step }) => step === one.step)),
  };
}
