import { isDeepStrictEqual } from '#host/values';
import type { Body } from '../checks/lab-test.ts';
import type { Failure } from '../run/failure.ts';
import type { Subject, SubjectBody } from '../run/subject.ts';

/**
 * Keeps only the direct calls of the objects that a failure involves. Objects can also affect each other through a static field or a
 * variable of a module, so all calls stay unless they go the same way with frozen modules.
 */
export async function narrowCalls(failure: Failure, body: Body<unknown>, subject: Subject): Promise<Failure> {
  const isRepeatable = ['expectation', 'thrown'].includes(failure.kind) && failure.cause === undefined;
  const run = isRepeatable && failure.run === undefined ? failedRunOf(body, failure) : undefined;
  const log = run && (await subject.logWithFrozenModules(run));
  if (log === undefined || !isDeepStrictEqual(log.lines(), failure.counterexample)) return failure;
  return { ...failure, counterexample: log.involved()?.lines ?? failure.counterexample };
}

function failedRunOf(body: Body<unknown>, { replay }: Failure): SubjectBody | undefined {
  if (typeof body === 'function') return body;
  if (body.kind === 'exploration' || replay === undefined) return undefined;
  return (student) => body.run(student, ...structuredClone(replay.values));
}
