import type { JSX } from 'preact';
import { label } from '../../../plain-text.ts';

/** Text with code in backticks and variables in asterisks. */
export function Prose({ text }: { readonly text: string }): JSX.Element {
  const parts = label(text, 1000)
    .split(/(`[^`]+`|\*\w+\*)/)
    .map((part, i) => {
      if (i % 2 === 0) return part;
      return part.startsWith('`') ? <code>{part.slice(1, -1)}</code> : <var>{part.slice(1, -1)}</var>;
    });
  return <>{parts}</>;
}
