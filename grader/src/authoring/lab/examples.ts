/** The run of each lab that students can open before they write any code. It is recorded with the reference solution. */
import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import {
  bundleSubmission,
  type CheckJob,
  exportsFor,
  type LabManifest,
  runChecks,
  type Trace,
  type TraceStep,
} from 'harness/runtime';
import { builtPart } from '../../course/built-labs.ts';
import { exampleFile, type Lab } from '../../course/catalogue.ts';
import { createJob, supervision } from '../../judging/judge/job.ts';
import { UsageError } from '../../usage-error.ts';
import { readReference } from './mutants.ts';
import type { Outdated } from './skeletons.ts';

type Example = NonNullable<LabManifest['example']>;

/** The scenario in `solutions-private/<lab>/example/`. */
const SCENARIO = 'example';

/** Records the example of a lab again, and returns it if it differs from the one in `labs/`. */
export async function outdatedExample(root: string, lab: Lab): Promise<Outdated[]> {
  const file = exampleFile(lab);
  const text = await recordExample(lab);
  const current = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  return text === current ? [] : [{ path: relative(root, file), text }];
}

async function playExample(lab: Lab): Promise<Trace> {
  const { folder } = lab.manifest;
  const place = `solutions-private/${folder}/example`;
  const advice = `Write labTest('${SCENARIO}', () => { … }) with a call of simulate() in ${place}/example.check.ts, or remove \`example\` from labs/${folder}/lab.ts.`;
  const checks: CheckJob['checks'] = JSON.parse(builtPart(folder, 'example') ?? '[]');
  const { code } = await bundleSubmission(readReference(lab), exportsFor(lab.manifest, 'simulated'));
  const replays = { [SCENARIO]: [{ values: [null], lost: [], stopAtViolation: false }] };
  const job = createJob({ ...lab, checks }, 'simulated', code, {
    ids: [SCENARIO],
    replays,
    tracesReplays: true,
  });
  const { failure, trace = failure?.run?.trace } = (await runChecks(job, supervision())).outcomes[0] ?? {};
  if (trace === undefined || trace.steps.length === 0)
    throw new UsageError(
      `${place} has no simulated run${failure === undefined ? '.' : `: ${failure.message}`}\n${advice}`,
    );
  if (failure?.guarantee !== undefined)
    throw new UsageError(
      `${place}: the run breaks a guarantee: ${failure.message}\nFix the example or the solution.`,
    );
  // Earlier releases recorded only runs that failed on purpose.
  if (failure !== undefined)
    console.error(
      `Note: ${place} is recorded up to this failure, which an example doesn't need: ${failure.message}`,
    );
  return trace;
}

/** Runs the scenario of a lab, and returns its trace as JSON, with a line for each step. */
async function recordExample(lab: Lab): Promise<string | undefined> {
  const { example } = lab.manifest;
  if (example === undefined) return undefined;
  const trace = await playExample(lab);
  const { steps, ...rest } = trace;
  const states = new Map<number | undefined, string>();
  const lines = steps.map((step) => {
    const { details, ...shown } = published(step, steps, example);
    const state = JSON.stringify(details);
    const isChanged = state !== undefined && state !== states.get(step.node);
    if (isChanged) states.set(step.node, state);
    return JSON.stringify(isChanged ? { ...shown, details } : shown);
  });
  return `${JSON.stringify(rest).slice(0, -1)},"steps":[\n${lines.join(',\n')}\n]}\n`;
}

/**
 * Removes what would reveal the design of the solution: its functions, what it stores, timers that don't fire in this
 * run, and most of its state.
 */
function published(
  // Only the trace of a failure has `down`, and the example must be the same without one.
  { details, effects, down: _, ...step }: TraceStep,
  steps: readonly TraceStep[],
  { state: shown }: Example,
): TraceStep {
  const fires = (timer: string) => steps.some(({ event }) => event.type === 'timer' && event.name === timer);
  const state = Object.entries(details?.state ?? {}).flatMap(([path, value]) =>
    shown.includes(path) ? [[path.split('.').at(-1), value]] : [],
  );
  return {
    ...step,
    effects: effects.filter((effect) => {
      if (effect.type === 'setTimer' || effect.type === 'cancelTimer') return fires(effect.name);
      return effect.type !== 'put' && effect.type !== 'sync';
    }),
    ...(state.length === 0 ? {} : { details: { state: Object.fromEntries(state) } }),
  };
}
