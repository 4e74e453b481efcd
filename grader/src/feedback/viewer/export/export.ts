import type { SavedFailure } from '../../../judging/result/failure-record.ts';
import { UsageError } from '../../../usage-error.ts';
import { failurePicture, keysOf } from '../../explanation/failure-run.ts';
import { messageLabels, messagesIn, rolesIn } from '../../explanation/message-labels.ts';
import { wholePicture } from '../../picture/picture.ts';
import { labelOf, type Format as MessageFormat } from '../../picture/run.ts';
import { mermaidDiagram } from './mermaid.ts';
import { shivizLog } from './shiviz.ts';
import { pictureSvg } from './svg.tsx';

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
  const counted = run.evidence?.inbox?.counts.map(({ example }) => example) ?? [];
  const labels = messageLabels({ id: lab }, [...messagesIn(run.trace), ...counted]);
  switch (format) {
    case 'shiviz':
      return shivizLog(run.trace);
    case 'mermaid':
      return mermaidDiagram({ trace: run.trace, wrong: run.firstViolation, labels }, message);
    case 'svg': {
      const labeled: MessageFormat = (one) => labelOf(one, labels);
      const roles = rolesIn(lab);
      // A run that the stepper saved may have no failure.
      const picture =
        (message !== '' && run.evidence && failurePicture(failure, labeled, roles)) ||
        wholePicture({ trace: run.trace, format: labeled, roles, keys: keysOf(failure) });
      return `${pictureSvg(picture)}\n`;
    }
  }
}
