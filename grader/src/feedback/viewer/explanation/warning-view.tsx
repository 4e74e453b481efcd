import type { JSX } from 'preact';
import type { ResultProblem } from '../../../judging/result/schema.ts';
import { abridged, label } from '../../../plain-text.ts';
import { LineLink } from '../code/line-link.tsx';
import { Prose } from '../code/prose.tsx';

/** In characters. The compiler can quote a type of any size. */
const MAX_TEXT = 300;

/** A warning with its own line of code, as the terminal shows it beside a failure. */
export function WarningView({ warning }: { readonly warning: ResultProblem }): JSX.Element {
  const { kind, path, line, message, instead = '', frame = '' } = warning;
  const code = /^▸.*?│(.*)/m.exec(frame)?.[1]?.trim();
  return (
    <p class="warning">
      {kind === 'types' ? 'Type error' : 'Warning'} in{' '}
      <LineLink path={path} line={line}>
        {label(path, MAX_TEXT)}:{line}
      </LineLink>
      {code && <code class="warned">{label(code, MAX_TEXT)}</code>}{' '}
      <Prose text={`${abridged(message, MAX_TEXT)} ${instead}`} />
    </p>
  );
}
