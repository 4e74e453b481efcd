/** Finds the broken requirement that leads from a mistake to its harm. */
import { isUnsafe } from '../../run/failure.ts';
import { canBreak, type FirstViolation } from '../../sim/monitors/monitor-set.ts';
import type { Observed } from '../observe.ts';
import type { Mistake } from './mistakes.ts';
import { firstDifference, runOf, type Traced, type Twins } from './twins.ts';

export function requirementOf({ violation }: FirstViolation): string | undefined {
  const { requirement, quotes = requirement } = violation;
  return quotes ?? undefined;
}

/**
 * The violation that explains the failure of `changed`, whose first different step is `wrongStep`. A rule judges from outside, and can
 * blame a crash or a missing sync for what the line does anyway. So these count only if the mistake breaks nothing without a crash.
 */
export async function causeOf(
  original: Traced,
  changed: Traced,
  wrongStep: number,
  withoutCrash: () => Promise<string | undefined>,
): Promise<FirstViolation | undefined> {
  const { guarantee } = changed.failure ?? {};
  const all = newViolations(original, changed).filter((one) => !guarantee || canBreak(one, guarantee.id));
  const first = isUnsafe({ guarantee }) ? all.find(({ step }) => step >= wrongStep) : all[0];
  if (all.length === 0 || (first !== undefined && !hasCrashed(changed, first))) return first;
  const requirement = await withoutCrash();
  if (requirement !== undefined) return all.find((one) => requirementOf(one) === requirement);
  return changed.trace?.steps.some(({ event }) => event.type === 'crash') ? all[0] : undefined;
}

/** The requirement that a mistake breaks in a node that has never crashed, at the very step that it changes. */
export async function brokenWithoutCrash(
  mistake: Mistake,
  runs: readonly Observed[],
  twins: Twins,
): Promise<string | undefined> {
  for (const run of runs) {
    const { original, changed } = await twins.trace({ ...runOf(run), stopAtViolation: false }, mistake);
    const step = firstDifference(original, changed, 'delays')?.wrong.step;
    const wrong = newViolations(original, changed).find((one) => one.step === step);
    if (wrong !== undefined && !hasCrashed(changed, wrong)) return requirementOf(wrong);
  }
  return undefined;
}

/** The steps of `changed` that break a rule which the unchanged code breaks too. */
export function ownSlips(original: Traced, changed: Traced, wrongStep: number): readonly number[] {
  const added = newViolations(original, changed);
  return [
    ...(original.simulation?.violations ?? []).filter(({ step }) => step <= wrongStep),
    ...(changed.simulation?.violations ?? []).filter((one) => !added.includes(one)),
  ].map(({ step }) => step);
}

/** Without the student's own slips. */
function newViolations(original: Traced, changed: Traced): readonly FirstViolation[] {
  const ownRules = original.simulation?.violations.map(({ violation }) => violation.rule) ?? [];
  return changed.simulation?.violations.filter(({ violation }) => !ownRules.includes(violation.rule)) ?? [];
}

function hasCrashed({ trace }: Traced, { node, step }: FirstViolation): boolean {
  return (trace?.steps ?? []).slice(0, step).some((one) => one.event.type === 'crash' && one.node === node);
}
