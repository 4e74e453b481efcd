/** What the code printed with `console.log`. */
import type { JSX } from 'preact';
import type { Result } from '../../../judging/result/schema.ts';
import { formatCount, plainText } from '../../../plain-text.ts';

interface PrintsProps {
  readonly result: Result;
  /** The check whose prints are shown with its failure. */
  readonly except: string | undefined;
}

export function Prints({ result, except }: PrintsProps): JSX.Element | null {
  const checks = result.checks.filter(({ id, output }) => output !== '' && id !== except);
  if (checks.length === 0) return null;
  const list = checks.map(({ id, output }, i) => (
    <Printed key={id} title={id} lines={output.replace(/\n$/, '').split('\n')} isOpen={i === 0} />
  ));
  return (
    <details class="all-prints" open={except === undefined}>
      <summary>{`Printed in ${formatCount(checks.length, except === undefined ? 'check' : 'other check')}`}</summary>
      {list}
    </details>
  );
}

interface PrintedProps {
  readonly title: string;
  readonly lines: readonly string[];
  readonly isOpen: boolean;
}

export function Printed({ title, lines, isOpen }: PrintedProps): JSX.Element {
  return (
    <details class="printed" open={isOpen}>
      <summary>{`${title}: ${formatCount(lines.length, 'line')}`}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it */}
      <pre class="text-box" tabIndex={0}>
        {plainText(lines.join('\n'))}
      </pre>
    </details>
  );
}
