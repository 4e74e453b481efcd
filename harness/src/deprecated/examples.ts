/** Version 7 explained a failure with the example of a requirement. Only other programs still use these exports of `harness/runtime`. */
import * as z from 'zod';
import type { TraceStep } from '../sim/traces/trace.ts';

/** @deprecated How a run goes wrong first. */
export const Symptom = z.object({ rule: z.string(), isAfterRestart: z.boolean() });
export type Symptom = z.infer<typeof Symptom>;

/** @deprecated The example of a requirement, with the guarantees and checks that its bug breaks. */
export interface Example {
  requirements: readonly string[];
  symptom?: Symptom | undefined;
  guarantees: readonly string[];
  checks: readonly string[];
}

interface Violation extends Symptom {
  /** The requirement that the rule blames. */
  readonly blamed: string | undefined;
  /** The guarantee that the run loses in the end. */
  readonly guarantee: string | undefined;
}

/** @deprecated Use `run.firstViolation` of a failure. */
export function symptomOf(
  { rule, node, step }: { readonly rule: string; readonly node: number; readonly step: number },
  steps: readonly TraceStep[],
): Symptom {
  const isAfterRestart = steps.some(
    (one) => one.step <= step && one.node === node && one.event.type === 'start' && one.event.again,
  );
  return { rule, isAfterRestart };
}

function examplesLike(violation: Violation, examples: readonly Example[]): readonly Example[] {
  const { rule, isAfterRestart, blamed = '', guarantee = '' } = violation;
  const fitting = examples.filter(({ guarantees }) => guarantees.includes(guarantee));
  const same = fitting.filter(
    ({ symptom }) => symptom?.rule === rule && symptom.isAfterRestart === isAfterRestart,
  );
  return same.length > 0
    ? same
    : fitting.filter(({ symptom, requirements }) => !symptom && requirements.includes(blamed));
}

/** @deprecated The requirement whose example fails in the same way. This is a guess: use the one that the failure names. */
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
