/** Runs in the jail: inspects one submission as grading does, repeats failing runs with it, plants bugs, and judges repairs. */

import { bundleSubmission, exportsFor, type Outcome, type Replay, runChecks } from 'harness/runtime';
import { plantBugs } from '../../feedback/questions/planted-bugs.ts';
import { readRequest, writeRecord } from '../../jail/records.ts';
import { createJob, supervision } from '../../judging/judge/job.ts';
import { inspect } from '../../judging/load/load.ts';
import { loadingProblems } from '../../judging/load/problems.ts';
import { writeComparisons } from './repair/jailed-repair.ts';
import { type MadeRun, OralRequest, stepKey, type WantedRun } from './run-records.ts';

const NOT_REPORTED: MadeRun = { reason: 'the judge process did not report it' };

const { manifest, files, checks, runs, plant, compare } = OralRequest.parse(await readRequest());
const structure = await inspect({ folder: '', files, outside: [] }, { manifest, checks: [], expected: [] });
const bundle = await bundleSubmission(files, exportsFor(manifest, 'simulated'));
const problems = loadingProblems(structure, new Map([['simulated', bundle]]));
writeRecord({ type: 'inspected', problems });
if (problems.length === 0) {
  const made = runs.length === 0 ? undefined : await repeatRuns(bundle.code, runs);
  for (const [run, { id }] of runs.entries())
    writeRecord({ type: 'made', run, made: made?.get(id) ?? NOT_REPORTED });
  if (plant !== undefined)
    writeRecord({ type: 'planted', plants: await plantBugs({ manifest, checks }, files, plant) });
  if (compare !== undefined) await writeComparisons({ manifest, checks }, bundle.code, compare);
}
writeRecord({ type: 'end' });
process.exit(0);

/** Repeats the runs of different checks in one judge process. */
async function repeatRuns(code: string, wanted: readonly WantedRun[]): Promise<ReadonlyMap<string, MadeRun>> {
  const job = createJob({ manifest, checks }, 'simulated', code, {
    ids: wanted.map(({ id }) => id),
    replays: Object.fromEntries(
      wanted.flatMap(({ id, failing: { replay } }): [string, Replay[]][] =>
        replay === undefined ? [] : [[id, [replay]]],
      ),
    ),
    seedsOf: Object.fromEntries(
      wanted.flatMap(({ id, failing }): [string, number[]][] =>
        failing.seed === undefined || failing.replay !== undefined ? [] : [[id, [failing.seed]]],
      ),
    ),
  });
  const { outcomes } = await runChecks(job, supervision());
  return new Map(
    outcomes.map((outcome) => [
      outcome.id,
      toMadeRun(outcome, wanted.find(({ id }) => id === outcome.id)?.steps),
    ]),
  );
}

function toMadeRun({ verdict, failure, reason }: Outcome, keys: readonly string[] = []): MadeRun {
  if (verdict === 'pass') return { reason: 'the check passes', verdict };
  if (failure === undefined) return reason === undefined ? NOT_REPORTED : { reason };
  const first = failure.message.split('\n')[0] ?? '';
  const { trace: reported, original, shownSteps = [] } = failure.run ?? {};
  const steps =
    original?.steps.filter((one) => shownSteps.includes(one.step) || keys.includes(stepKey(one, original))) ??
    [];
  const trace = original && steps.length > shownSteps.length ? { ...original, steps } : reported;
  if (trace === undefined) return { reason: first, verdict };
  return { trace, verdict, ...(failure.kind === 'property' ? {} : { broken: first }) };
}
