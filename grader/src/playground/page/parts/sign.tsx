import type { JSX } from 'preact';
import { CHECK_MARKS, type CheckMark } from '../../../feedback/check-marks.ts';

const SPOKEN: Readonly<Record<CheckMark, string>> = {
  pass: 'passed',
  fail: 'failed',
  warning: 'warning',
  inconclusive: 'inconclusive',
  'not-run': 'to do',
};

/** The sign of a verdict, as the terminal has it. */
export function Sign({ mark }: { readonly mark: CheckMark }): JSX.Element {
  return (
    <span class={`sign ${mark}`} role="img" aria-label={SPOKEN[mark]}>
      {CHECK_MARKS[mark]}
    </span>
  );
}
