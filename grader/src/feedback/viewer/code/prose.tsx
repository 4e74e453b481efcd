import type { JSX } from 'preact';
import { label } from '../diagram/index.ts';

/** Text with code in backticks. */
export function Prose({ text }: { readonly text: string }): JSX.Element {
  return (
    <>
      {label(text, 1000)
        .split('`')
        .map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part))}
    </>
  );
}
