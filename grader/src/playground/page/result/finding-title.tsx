/** Names a finding by the title of its check. An id is only of use on a command line. */
import type { JSX } from 'preact';
import type { ReportItem } from '../../../feedback/terminal/findings.ts';
import { Prose } from '../../../feedback/viewer/code/prose.tsx';
import type { Result } from '../../../judging/result/schema.ts';

interface TitleProps {
  readonly finding: ReportItem;
  readonly result: Result;
}

export function FindingTitle({ finding: { check, isWrongStep }, result }: TitleProps): JSX.Element {
  const { title } = result.checks.find(({ id }) => id === check.id) ?? check;
  return <Prose text={`${isWrongStep ? 'A wrong step in the check' : 'Failed check'}: ${title}`} />;
}
