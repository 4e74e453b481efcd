/** The sentences by which an examiner judges an answer. */
import type { Lab } from '../../course/catalogue.ts';
import { explainedBy, idsOf, type RuleExample } from '../../course/rule-examples.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';

/** Why a broken requirement matters, if its example ends in the same harm, and what it says. */
export function reasonOf(
  id: string | undefined,
  { guarantee }: Pick<CheckFailure, 'guarantee'>,
  lab: Pick<Lab, 'manifest' | 'requirements'>,
  examples: readonly RuleExample[],
): readonly string[] {
  if (id === undefined) return [];
  return [
    ...examples
      .filter((one) => idsOf(one).includes(id) && explainedBy(one, lab).includes(guarantee?.id ?? ''))
      // Its nodes and values are not those of the question.
      .map(({ text }) => `${text} (From the example of ${id}, which is another run.)`),
    ...lab.requirements.filter((one) => one.id === id).map(({ text }) => `${id}: ${text}`),
  ];
}
