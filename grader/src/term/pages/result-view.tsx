import type { CheckResult } from '../../judging/result/schema.ts';

/** The title of a check, with its id as a tooltip. */
export function CheckTitle({ check }: { readonly check: Pick<CheckResult, 'id' | 'title' | 'hidden'> }) {
  return (
    <span title={check.id}>
      {check.title}
      {check.hidden ? <span class="tag soft"> hidden</span> : null}
    </span>
  );
}

/** A sentence of the handout, with code in backticks and variables in asterisks. */
export function HandoutText({ text }: { readonly text: string }) {
  const parts = text.split(/(`[^`]+`|\*\w+\*)/).map((part) => {
    if (part.startsWith('`')) return <code>{part.slice(1, -1)}</code>;
    return part.startsWith('*') ? <i>{part.slice(1, -1)}</i> : part;
  });
  return <>{parts}</>;
}
