/** The sentences by which an examiner judges an answer. */
import { explainingRequirement, symptomOf } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { exampleFacts, idsOf, type RuleExample } from '../../course/rule-examples.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';

export interface Reason {
  readonly requirement?: string | undefined;
  /** The example of the requirement goes wrong in the same way. */
  readonly hasExample?: boolean | undefined;
}

/** Why a broken requirement matters, and what it says. */
export function formatReason(
  { requirement: id, hasExample }: Reason,
  lab: Pick<Lab, 'requirements'>,
  examples: readonly RuleExample[],
): readonly string[] {
  if (id === undefined) return [];
  return [
    ...examples
      .filter((one) => hasExample && idsOf(one).includes(id))
      // Its nodes and values are not those of the question, and a requirement can be broken in many ways.
      .map(({ text }) => `${text} (From the example of ${id}, whose bug may differ.)`),
    ...lab.requirements.filter((one) => one.id === id).map(({ text }) => `${id}: ${text}`),
  ];
}

/** The reason for a student's own failure. `blamed` is the requirement that its report names, and `failed` lists the failed checks. */
export function ownReason(
  { run, guarantee }: CheckFailure,
  blamed: string | undefined,
  failed: readonly string[],
  lab: Pick<Lab, 'manifest' | 'expected'>,
  examples: readonly RuleExample[],
): Reason & { readonly isAfterRestart?: boolean } {
  if (run?.firstViolation === undefined) return { requirement: blamed };
  const symptom = symptomOf(run.firstViolation, run.trace?.steps ?? []);
  // The rule judges from outside. The code may obey it, but with a wrong state.
  if (symptom.isAfterRestart) return { isAfterRestart: true };
  const violation = { ...symptom, blamed, guarantee: guarantee?.id };
  const explained = explainingRequirement(violation, exampleFacts(examples, lab), failed);
  return { requirement: explained ?? blamed, hasExample: explained !== undefined };
}
