/** The run of each lab that students can open before they write any code. It is recorded with the reference solution. */

import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import {
  builtFile,
  bundleSubmission,
  exportsFor,
  type LabManifest,
  supervise,
  type TraceStep,
} from 'harness/runtime';
import { BrokenLab, builtPart } from '../course/built-labs.ts';
import { exampleFile, type Lab, labNumbers, readLab } from '../course/catalogue.ts';
import { readReference } from './mutants.ts';
import type { Outdated } from './skeletons.ts';

type Example = NonNullable<LabManifest['example']>;

/** The scenario in `solutions-private/<lab>/example/`. */
const SCENARIO = 'example';
const LIMITS = { guardMs: 60_000, heapMiB: 512 };

/** Records the examples again, and returns those that differ from `labs/`. */
export async function outdatedExamples(root: string): Promise<Outdated[]> {
  const found: Outdated[] = [];
  for (const lab of labNumbers().map(readLab)) {
    const path = relative(root, exampleFile(lab));
    const text = await recordExample(lab);
    const current = existsSync(exampleFile(lab)) ? readFileSync(exampleFile(lab), 'utf8') : undefined;
    if (text !== current) found.push({ path, text });
  }
  return found;
}

/** Runs the scenario of a lab, and returns its trace as JSON, with a line for each step. */
export async function recordExample(lab: Lab): Promise<string | undefined> {
  const { id, folder, seed, example } = lab.manifest;
  const scenario = builtPart(folder, 'example');
  if (example === undefined) return undefined;
  if (scenario === undefined) throw new BrokenLab(folder, `solutions-private/${folder}/example is missing.`);
  const exports = exportsFor(lab.manifest, 'simulated');
  const { code } = await bundleSubmission(readReference(lab), exports);
  const checks = JSON.parse(scenario);
  const { outcomes } = await supervise(
    {
      ...{ submission: code, exports, checks, ids: [SCENARIO], seeds: [seed] },
      // A replay is not shrunk.
      replays: { [SCENARIO]: [{ values: [null], lost: [], stopAtViolation: false }] },
      ...{ limitMs: LIMITS.guardMs, locked: true, mode: 'simulated' },
    },
    { program: builtFile('judge.cjs'), ...LIMITS },
  );
  const { failure } = outcomes[0] ?? {};
  const trace = failure?.run?.trace;
  if (trace === undefined) throw new Error(`${id}: the example has no trace: ${failure?.message}`);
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
  { details, effects, ...step }: TraceStep,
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
