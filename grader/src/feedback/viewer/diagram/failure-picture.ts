import { harmOf } from '../../../judging/result/failure-text.ts';
import type { CheckFailure } from '../../../judging/result/schema.ts';
import type { Explanation } from '../../explanation/explanation.ts';
import { messageLabels, messagesIn } from '../../explanation/message-labels.ts';
import type { Picture } from './picture.ts';

/** The run of a failure, with the steps of its explanation as the excerpt. */
export function failurePicture(
  lab: { readonly id: string },
  failure: CheckFailure,
  { steps: rows }: Explanation,
): Picture | undefined {
  const { trace, firstViolation, evidence } = failure.run ?? {};
  if (trace === undefined) return undefined;
  const steps = rows
    .flatMap((row) => row.steps)
    .map((step) => ({ step, effect: evidence?.steps.find((key) => key.step === step)?.effect }));
  const harm = harmOf(failure);
  const harmRow = rows.find((row) => row.isKey && row.steps.includes(harm?.step ?? -1));
  return {
    trace,
    wrong: firstViolation && { step: firstViolation.step },
    harm: harm && harmRow && { step: harm.step, text: harmRow.note },
    labels: messageLabels(lab, messagesIn(trace)),
    ...(steps.length > 0 && { excerpt: { steps, background: evidence?.background ?? [] } }),
  };
}
