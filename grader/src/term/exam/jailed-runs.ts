/** Runs in the jail: inspects one submission as grading does, runs scenarios and checks with it, plants bugs, and judges repairs. */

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
  const made = runs.length === 0 ? undefined : await runScenarios(bundle.code, runs);
  for (const [run, { id }] of runs.entries())
    writeRecord({ type: 'made', run, made: made?.get(id) ?? NOT_REPORTED });
  if (plant !== undefined)
    writeRecord({ type: 'planted', plants: await plantBugs({ manifest, checks }, files, plant) });
  if (compare !== undefined) await writeComparisons({ manifest, checks }, bundle.code, compare);
}
writeRecord({ type: 'end' });
process.exit(0);

/** Runs different scenarios in one judge process. */
async function runScenarios(
  code: string,
  wanted: readonly WantedRun[],
): Promise<ReadonlyMap<string, MadeRun>> {
  const job = createJob({ manifest, checks }, 'simulated', code, {
    ids: wanted.map(({ id }) => id),
    tracesReplays: true,
    replays: Object.fromEntries(
      wanted.flatMap(({ id, change, failing }): [string, Replay[]][] => {
        const replay = failing === undefined ? replayOf(change) : failing.replay;
        return replay === undefined ? [] : [[id, [replay]]];
      }),
    ),
    seedsOf: Object.fromEntries(
      wanted.flatMap(({ id, failing }): [string, number[]][] =>
        failing?.seed === undefined || failing.replay !== undefined ? [] : [[id, [failing.seed]]],
      ),
    ),
  });
  const { outcomes } = await runChecks(job, supervision());
  // Only a scenario's run is wanted if it passes.
  const isScenario = (id: string) => wanted.some((run) => run.id === id && run.failing === undefined);
  return new Map(
    outcomes.map(({ trace, ...outcome }) => [
      outcome.id,
      trace && isScenario(outcome.id)
        ? { trace, verdict: outcome.verdict }
        : toMadeRun(outcome, wanted.find(({ id }) => id === outcome.id)?.steps),
    ]),
  );
}

function replayOf({ lost, crash, smaller }: WantedRun['change']): Replay {
  const value = {
    ...(crash === undefined ? {} : { crash }),
    ...(smaller === undefined ? {} : { smaller }),
  };
  return { values: [value], lost: lost === undefined ? [] : [lost], stopAtViolation: false };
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
