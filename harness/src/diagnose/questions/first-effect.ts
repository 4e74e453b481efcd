/**
 * An exam asks about a mistake only if its first effect is a step that a rule or a guarantee calls wrong. If that step is allowed and the
 * run fails later, we don't know why it fails.
 */
import type { KeyStep } from '../../evidence/evidence.ts';
import { claimsAbout } from '../../run/failure.ts';
import { canBreak, type FirstViolation } from '../../sim/monitors/monitor-set.ts';
import type { Harm } from '../records.ts';
import type { Traced } from './twins.ts';

/**
 * The first effect of the mistake in `changed`, or undefined if nothing calls it wrong. `differentStep` is the first step in which a node
 * acts differently. A rule about its fields or its storage may see the mistake earlier. `ofHarm` are the steps that show the failure.
 */
export function wrongFirstEffect(
  original: Traced,
  changed: Traced,
  differentStep: number,
  ofHarm: readonly KeyStep[],
): Pick<Harm, 'right' | 'violation' | 'requirement' | 'rule'> | undefined {
  const violations = newViolations(original, changed);
  const first = Math.min(differentStep, ...violations.map(({ step }) => step));
  const right = original.trace?.steps[first - 1];
  if (right === undefined) return undefined;
  const { guarantee } = changed.failure ?? {};
  const broken = violations
    .filter(({ step, causeStep }) => step === first || causeStep === first)
    .find((one) => guarantee === undefined || canBreak(one, guarantee.id));
  if (broken === undefined)
    return ofHarm.some(({ step, role }) => step === first && role === 'harm')
      ? { right, rule: guarantee?.id }
      : undefined;
  const { text, requirement, rule } = broken.violation;
  // A key cites the rule's own requirement or none. No rule can tell whether a node has forgotten something in a crash, or ignores it.
  const isCited = claimsAbout(broken).quotes === requirement && !hasCrashed(changed, broken);
  return { right, rule, violation: text, requirement: isCited ? requirement : undefined };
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
