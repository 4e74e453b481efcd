import type { Finding, Outcome } from './records.ts';

/** Whether an outcome shows `finding`, or a worse one. */
export function hasFinding({ verdict, failure, wrongSteps = [] }: Outcome, finding: Finding): boolean {
  if (verdict !== 'fail') return finding === 'wrong-step' && wrongSteps.length > 0;
  return (
    finding !== 'unsafe' || (failure?.guarantee?.kind === 'safety' && failure.guarantee.part === undefined)
  );
}
