import { PLAIN, type RunOptions } from '../checks/current-run.ts';
import type { Body } from '../checks/lab-test.ts';
import type { Replay } from '../run/failure.ts';
import type { Subject } from '../run/subject.ts';
import type { Trace } from '../sim/traces/trace.ts';

/** Repeats a run that passed, and returns the trace of its simulation, if it has one. */
export async function traceRun(
  body: Body<unknown>,
  subject: Subject,
  { values, lost }: Replay,
): Promise<Trace | undefined> {
  if (typeof body === 'object' && body.kind === 'exploration') return undefined;
  const run = typeof body === 'object' ? (student: unknown) => body.run(student, ...values) : body;
  const record = async (options: Partial<RunOptions>) =>
    (await subject.run(run, { ...PLAIN, lost, ...options })).report();
  // As for a failure: the first run shows which steps are reported, the second one records their details.
  const outline = await record({ tracing: 'steps' });
  return (await record({ tracing: 'places', detailedSteps: new Set(outline?.shownSteps) }))?.trace;
}
