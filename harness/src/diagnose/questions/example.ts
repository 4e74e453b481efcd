/**
 * Chooses the example whose sentences explain a failure. An example shows one bug, but a requirement can be broken in many ways, and a
 * rule sees only their symptom. So the example's run must go wrong in the same way.
 */
import type { TraceStep } from '../../sim/traces/trace.ts';
import type { Example, Symptom } from '../records.ts';

export interface Violation extends Symptom {
  /** The requirement that the rule blames. */
  readonly blamed: string | undefined;
  /** The guarantee that the run loses in the end. */
  readonly guarantee: string | undefined;
}

export function symptomOf(
  { rule, node, step }: { readonly rule: string; readonly node: number; readonly step: number },
  steps: readonly TraceStep[],
): Symptom {
  const isAfterRestart = steps.some(
    (one) => one.step <= step && one.node === node && one.event.type === 'start' && one.event.again,
  );
  return { rule, isAfterRestart };
}

export function examplesLike(violation: Violation, examples: readonly Example[]): readonly Example[] {
  const { rule, isAfterRestart, blamed = '', guarantee = '' } = violation;
  const fitting = examples.filter(({ guarantees }) => guarantees.includes(guarantee));
  const same = fitting.filter(
    ({ symptom }) => symptom?.rule === rule && symptom.isAfterRestart === isAfterRestart,
  );
  return same.length > 0
    ? same
    : fitting.filter(({ symptom, requirements }) => !symptom && requirements.includes(blamed));
}

/**
 * The requirement whose example fits, if there is one. A rule can't tell a quorum that is too small from one with a stale vote, but the
 * checks that the code has `failed` can.
 */
export function explainingRequirement(
  violation: Violation,
  examples: readonly Example[],
  failed: readonly string[],
): string | undefined {
  const { blamed = '' } = violation;
  const alike = examplesLike(violation, examples);
  const isBlamed = ({ requirements }: Example): boolean => requirements.includes(blamed);
  const confirmed = alike.filter(({ checks }) => checks.some((id) => failed.includes(id)));
  const isCertain = alike.length === 1 && alike[0]?.symptom !== undefined;
  if ((isCertain ? alike : confirmed).some(isBlamed)) return blamed;
  return confirmed.length === 1 ? confirmed[0]?.requirements[0] : undefined;
}
