/** The speed of simulated runs, on the path that `--check` takes. */
import { readFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { join } from 'node:path';
import { bundleSubmission, runChecks, SUBMISSION_URL } from 'harness/runtime';
import { readReference } from '../src/authoring/lab/mutants.ts';
import { type Lab, listedLabNumbers, readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { modeOf } from '../src/course/mode-of.ts';
import { withScratch } from '../src/files/scratch.ts';
import { createJob, supervision } from '../src/judging/judge/job.ts';

const RUN_COUNT = 3;
const [START, STOP] = ['start-profile', 'stop-profile'];

interface Measurement {
  readonly steps: number;
  readonly ms: number;
  /** The part of `ms` that was spent in the submission's own code. */
  readonly handlerMs: number;
}

/**
 * Runs all checks of each reference solution but its explorations in one new judge process, with the locked realm and the lab's rules. The
 * handlers alone are the limit: no harness can be faster.
 */
export async function benchSim(labs: readonly number[] | undefined): Promise<number> {
  for (const lab of (labs ?? listedLabNumbers(readCourseHere())).map(readLab)) {
    const ids = lab.expected
      .filter(({ id, kind }) => kind !== 'exploration' && modeOf(lab, id) === 'simulated')
      .map(({ id }) => id);
    if (ids.length === 0) continue;
    const runs: Measurement[] = [];
    for (let run = 0; run < RUN_COUNT; run++) runs.push(await measure(lab, ids));
    const { steps, ms, handlerMs } = runs.sort((a, b) => a.ms - b.ms)[RUN_COUNT >> 1] as Measurement;
    const speed = (time: number): string => `${formatCount((1000 * steps) / time)} steps/s`;
    console.log(
      `${lab.manifest.id}: ${formatCount(steps)} steps in ${ms} ms, ${speed(ms)}; the handlers alone ${Math.round(handlerMs)} ms, ${speed(handlerMs)}  (median of ${RUN_COUNT})`,
    );
  }
  return 0;
}

async function measure(lab: Lab, ids: readonly string[]): Promise<Measurement> {
  const { code } = await bundleSubmission(readReference(lab), createJob(lab, 'simulated', '', {}).exports);
  return withScratch('bench', async (folder) => {
    const file = join(folder, 'profile.json');
    const checks = [...lab.checks, { name: 'profile.check.ts', code: profilingChecks(file) }];
    const job = createJob(lab, 'simulated', code, { ids: [START, ...ids, STOP], checks });
    const { outcomes } = await runChecks(job, supervision());
    const failed = outcomes.find(({ verdict }) => verdict !== 'pass');
    if (failed !== undefined) throw new Error(`${failed.id}: ${failed.failure?.message ?? failed.verdict}`);
    const simulated = outcomes.filter(({ steps }) => steps !== undefined);
    const sum = (count: (outcome: (typeof outcomes)[number]) => number): number =>
      simulated.reduce((total, one) => total + count(one), 0);
    const ms = sum((one) => one.ms);
    const share = submissionShare(JSON.parse(readFileSync(file, 'utf8')));
    return { steps: sum(({ steps = 0 }) => steps), ms, handlerMs: ms * share };
  });
}

/** Two checks that profile the judge process between them, and write the profile to `file`. */
function profilingChecks(file: string): string {
  return `
    const { labTest } = require('harness/author');
    const session = new (process.getBuiltinModule('node:inspector').Session)();
    const { writeFileSync } = process.getBuiltinModule('node:fs');
    session.connect();
    session.post('Profiler.enable');
    labTest('${START}', () => session.post('Profiler.start'));
    labTest('${STOP}', () =>
      session.post('Profiler.stop', (_, { profile }) => writeFileSync(${JSON.stringify(file)}, JSON.stringify(profile))));`;
}

function submissionShare({ nodes, samples = [] }: Profiler.Profile): number {
  const own = new Set(nodes.filter(({ callFrame }) => callFrame.url === SUBMISSION_URL).map(({ id }) => id));
  return samples.filter((id) => own.has(id)).length / samples.length;
}

function formatCount(count: number): string {
  return Math.round(count).toLocaleString('en-US');
}
