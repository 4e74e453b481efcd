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
