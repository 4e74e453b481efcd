import type { JSX } from 'preact';
import { label } from '../../../plain-text.ts';

/** Text with code in backticks and variables in asterisks, as in Markdown. */
export function Prose({ text }: { readonly text: string }): JSX.Element {
  const parts = label(text, 1000)
    .split(/(`` .+? ``|`[^`]+`|\*\w+\*)/)
    .map((part, i) => {
      if (i % 2 === 0) return part;
      if (part.startsWith('`` ')) return <code>{part.slice(3, -3)}</code>;
      return part.startsWith('`') ? <code>{part.slice(1, -1)}</code> : <var>{part.slice(1, -1)}</var>;
    });
  return <>{parts}</>;
}
