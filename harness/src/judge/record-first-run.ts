/** Records the first run of a check that has passed, so that a page can show it. */
import fc from 'fast-check';
import { PLAIN } from '../checks/current-run.ts';
import type { Body } from '../checks/lab-test.ts';
import type { Property } from '../checks/property.ts';
import { wholeRun } from '../evidence/whole-run.ts';
import type { Subject } from '../run/subject.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import { Reigns } from '../sim/faults/reigns.ts';
import type { Outcome } from './records.ts';

/**
 * Returns the steps and states of the run's first simulation, or nothing if it has none. With `values`, their run counts as the first.
 * Throws `RunFailed`.
 */
export async function recordFirstRun(
  body: Body<unknown>,
  subject: Subject,
  { seed, values }: { readonly seed: number; readonly values: readonly unknown[] | undefined },
): Promise<Pick<Outcome, 'trace' | 'states'>> {
  if (typeof body === 'object' && body.kind === 'exploration') return {};
  const run =
    typeof body === 'object'
      ? (student: unknown) => body.run(student, ...(values ?? firstValues(body, subject, seed)))
      : body;
  const simulations: Simulation[] = [];
  await subject.run(run, { ...PLAIN, tracing: 'places', onSimulation: (one) => simulations.push(one) });
  const { trace, stateRecorder } = simulations.find(({ steps }) => steps > 0) ?? {};
  return trace === undefined ? {} : { trace: wholeRun(trace.trace(), [], 1), states: stateRecorder?.states };
}

function firstValues(body: Property<unknown>, subject: Subject, seed: number): readonly unknown[] {
  const arbitraries = body.arbitraries.map((one) =>
    one instanceof Reigns ? one.forCode(subject.numbers) : one,
  );
  const [first = []] =
    body.fixedValues ?? fc.sample(fc.tuple(...arbitraries), { seed: body.seed ?? seed, numRuns: 1 });
  return first;
}
