/** Which hints and requirements belong to a failure. One that doesn't sends students to the wrong code. */
import { posix } from 'node:path';
import { placesOf } from '../../judging/result/failure-text.ts';
import type { CheckFailure, Result } from '../../judging/result/schema.ts';

export type CodeHint = NonNullable<Result['hints']>[number];
export type Source = (path: string) => string | undefined;

const MAX_CODE_HINTS = 2;

/** The slips in the files that took part in a failure, and in their imports. If these files are unknown, any slip may matter. */
export function codeHintsOf(
  failure: CheckFailure,
  hints: readonly CodeHint[],
  source?: Source,
): readonly CodeHint[] {
  if (hints.length === 0) return [];
  const { run, lastCall, suspects = [] } = failure;
  const entered = run?.trace?.steps.flatMap(({ details }) => details?.entered?.path ?? []) ?? [];
  const blamed = [...suspects, ...placesOf(failure), ...(lastCall ? [lastCall] : [])].map(({ path }) => path);
  const files = new Set([...blamed, ...entered]);
  for (const path of files) for (const imported of importsOf(path, source?.(path) ?? '')) files.add(imported);
  const isKnown = (run === undefined ? blamed : entered).length > 0;
  return hints
    .filter(({ path }) => !isKnown || files.has(path))
    .sort((a, b) => Number(blamed.includes(b.path)) - Number(blamed.includes(a.path)))
    .slice(0, MAX_CODE_HINTS);
}

function importsOf(path: string, text: string): string[] {
  return [...text.matchAll(/\bfrom\s*['"](\.[^'"\n]*?)(?:\.[jt]s)?['"]/g)].map(([, name]) =>
    posix.join(posix.dirname(path), `${name}.ts`),
  );
}

/** The requirement that was broken, if that is known. A check with several doesn't say which one. */
export function requirementOf(failure: CheckFailure): string | undefined {
  const [only, other] = failure.requirements ?? [];
  const isKnown = failure.requirement !== undefined || (other === undefined && isWhatCheckTests(failure));
  if (only === undefined) return undefined;
  if (isKnown) return `${only.id} ${only.text}`;
  // A run without a wrong step often stalls because something isn't written yet.
  const isStalled = failure.guarantee?.kind === 'progress' && !failure.run?.firstViolation;
  return isStalled ? `This check needs ${failure.requirements?.map(({ id }) => id).join(', ')}.` : undefined;
}

/** The hint of the broken rule. That of the check is only about its own expectations. */
export function hintOf(failure: CheckFailure, hintOfCheck: string): string | undefined {
  return failure.hint ?? (isWhatCheckTests(failure) ? hintOfCheck : undefined);
}

/** An exception, a broken guarantee or a wrong step can fail any check. */
function isWhatCheckTests({ kind, guarantee, run }: CheckFailure): boolean {
  return (kind === 'expectation' || kind === 'property') && !guarantee && !run?.firstViolation;
}
