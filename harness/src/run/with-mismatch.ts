import type { Mismatches } from '../checks/mismatches.ts';
import type { Failure } from './failure.ts';

/** Whether the run ended with an error at no line of the submission. */
export function isThrownInCheck({ kind, stack }: Failure): boolean {
  return (kind === 'check' || kind === 'thrown') && stack !== undefined;
}

/** Adds the mismatch of a failed run, if it had one. It replaces an error in the check's code, which a student can't read. */
export function withMismatch(failure: Failure, mismatches: Mismatches): Failure {
  if (failure.kind === 'not-implemented' || failure.kind === 'missing-export' || failure.cause)
    return failure;
  try {
    const mismatch = mismatches.find(failure.message);
    if (mismatch === undefined) return failure;
    if (mismatches.hasMissedMethod && failure.frames.length === 0 && !isThrownInCheck(failure)) {
      // The check caught the error of that call, so what followed would only mislead.
      const { expected: _, received: __, property: ___, difference: ____, ...rest } = failure;
      return { ...rest, mismatch, message: mismatch.text, quotes: null };
    }
    // Other errors, such as a scenario that crashes an unknown node, don't come from a missing method or a wrong value.
    const isExplained = failure.kind === 'thrown' || failure.stack?.startsWith(TypeError.name) === true;
    return {
      ...failure,
      mismatch,
      ...(isThrownInCheck(failure) && isExplained && { kind: 'thrown', message: mismatch.text }),
    };
  } catch {
    // The submission's object throws when it is read. The failure is complete without a mismatch.
    return failure;
  }
}
