import { harmOf } from '../../../judging/result/failure-text.ts';
import type { SavedFailure } from '../../../judging/result/saved-failures.ts';
import { UsageError } from '../../../usage-error.ts';
import { messageLabels, messagesIn } from '../../explanation/message-labels.ts';
import { diagramSvg } from '../diagram/index.ts';
import { mermaidDiagram } from './mermaid.ts';
import { shivizLog } from './shiviz.ts';

export const FORMATS = ['shiviz', 'mermaid', 'svg'] as const;
export type Format = (typeof FORMATS)[number];

/** Formats the run of a saved failure. Throws `UsageError` if the check didn't run any nodes. */
export function formatRun({ lab, check, failure }: SavedFailure, format: Format): string {
  const { run, message } = failure;
  if (run?.isUnshrunk && run.trace === undefined)
    throw new UsageError(
      `${check} can't be exported: its run wasn't recorded, and your code no longer repeats it. Run --check again.`,
    );
  if (run?.trace === undefined) {
    throw new UsageError(`${check} can't be exported: the check failed without running any nodes.`);
  }
  const labels = messageLabels({ id: lab }, messagesIn(run.trace));
  const picture = { trace: run.trace, wrong: run.firstViolation, harm: harmOf(failure), labels };
  switch (format) {
    case 'shiviz':
      return shivizLog(run.trace);
    case 'mermaid':
      return mermaidDiagram(picture, message);
    case 'svg':
      return `${diagramSvg(picture, Number.POSITIVE_INFINITY)}\n`;
  }
}
