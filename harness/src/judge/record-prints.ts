import fc from 'fast-check';
import type { Body } from '../checks/lab-test.ts';
import type { Failure } from '../run/failure.ts';
import type { Subject } from '../run/subject.ts';
import { Transcript } from '../run/transcript.ts';
import type { CheckJob, Outcome } from './records.ts';
import { Runs } from './runs.ts';
import { findFailure, type Input } from './shrink-failure.ts';

const MAX_CHARACTERS = { failures: 16_000, samples: 16_000, all: 1_000_000 };

/**
 * Repeats the reported run of a failed check, or the runs of one that passed, and returns the outcome with their prints as its output.
 * Searching and shrinking make many other runs, whose prints would only confuse.
 */
export async function withPrints(
  outcome: Outcome,
  body: Body<unknown>,
  subject: Subject,
  job: CheckJob,
): Promise<Outcome> {
  const { id, failure, verdict } = outcome;
  const hasPrinted = subject.console.takeHasPrinted();
  if (!hasPrinted || job.prints === undefined || verdict === 'inconclusive') return outcome;
  const isSample = job.prints === 'samples' && verdict === 'pass' && outcome.output === '';
  if (job.prints !== 'all' && !isSample && failure?.run === undefined) return outcome;
  const transcript = new Transcript(MAX_CHARACTERS[job.prints]);
  const { printed: _, ...uncut } = outcome;
  const transcribed = (): Outcome => ({ ...(transcript.isFull ? outcome : uncut), output: transcript.text });
  if (typeof body === 'object' && body.kind === 'exploration') {
    // A search that passes has no single run, and a handler that throws is not in the trace.
    if (failure?.kind !== 'property') return outcome;
    for (const { step, node, effects } of failure.run?.trace?.steps ?? []) {
      for (const { text } of effects.filter((effect) => effect.type === 'log'))
        transcript.add(() => `step ${step}  node ${node}  ${text}`, undefined);
    }
    return transcribed();
  }
  const inputs = inputsOf(id, body, failure, job).slice(0, isSample ? 1 : undefined);
  if (inputs.length === 0) return outcome;
  const runs = new Runs(body, subject, { runs: 0, steps: 0, worlds: 0 });
  await subject.console.transcribe(transcript, async () => {
    for (const [i, input] of inputs.entries()) {
      transcript.startRun(inputs.length > 1 ? `run ${i + 1} of ${inputs.length}` : undefined);
      await findFailure(runs.repeat, input);
    }
  });
  return transcribed();
}

/** Empty if the values of the failed run are not plain data. */
function inputsOf(
  id: string,
  body: Body<unknown>,
  failure: Failure | undefined,
  job: CheckJob,
): readonly Input[] {
  const whole = (values: readonly unknown[]): Input => ({ values, lost: [], stopAtViolation: false });
  if (failure?.replay !== undefined) return [failure.replay];
  if (typeof body !== 'object' || body.kind !== 'property') return [whole([])];
  if (failure !== undefined) return [];
  if (body.fixedValues !== undefined) return job.replays?.[id] ?? body.fixedValues.map(whole);
  const seed = body.seed ?? (job.seedsOf?.[id] ?? job.seeds)[0] ?? 0;
  const numRuns = Math.min(body.runs, job.maxRuns ?? body.runs);
  return job.replays?.[id] ?? fc.sample(fc.tuple(...body.arbitraries), { seed, numRuns }).map(whole);
}
