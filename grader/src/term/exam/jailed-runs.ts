/** Runs in the jail: inspects one submission as grading does, and runs the scenarios of oral exams with it. */
import { bundleSubmission, type Outcome, type Replay, runChecks } from 'harness/runtime';
import { readRequest, writeRecord } from '../../jail/records.ts';
import { inspect, loadingProblems } from '../../judging/examine.ts';
import { createJob, supervision } from '../../judging/job.ts';
import { type MadeRun, OralRequest, type WantedRun } from './run-records.ts';

const NOT_REPORTED: MadeRun = { reason: 'the judge process did not report it' };

const { manifest, files, checks, runs, isNew } = OralRequest.parse(await readRequest());
const lab = { manifest, checks: [], expected: [] };
const structure = isNew
  ? await inspect({ folder: '', files, outside: [] }, lab)
  : { errors: [], outline: [] };
const bundle = await bundleSubmission(files, manifest.exports);
const problems = loadingProblems(structure, [bundle]);
writeRecord({ type: 'inspected', problems, outline: structure.outline });
if (problems.length === 0) {
  const { code } = bundle;
  // A judge process runs each check only once, so runs of the same scenario need separate processes.
  for (let left = [...runs.entries()]; left.length > 0; ) {
    const round = new Map<string, [number, WantedRun]>();
    for (const one of left) if (!round.has(one[1].id)) round.set(one[1].id, one);
    const now = [...round.values()];
    left = left.filter((one) => !now.includes(one));
    const made = await runScenarios(
      code,
      now.map(([, run]) => run),
    );
    for (const [run, wanted] of now) {
      writeRecord({ type: 'made', run, made: made.get(wanted.id) ?? NOT_REPORTED });
    }
  }
}
writeRecord({ type: 'end' });
process.exit(0);

/** Runs different scenarios in one judge process. */
async function runScenarios(
  code: string,
  wanted: readonly WantedRun[],
): Promise<ReadonlyMap<string, MadeRun>> {
  const job = createJob({ manifest, checks }, 'simulated', code, {
    exports: manifest.exports,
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
  // A failed check that passes now has nothing to ask about.
  const isScenario = (id: string) => wanted.some((run) => run.id === id && run.failing === undefined);
  return new Map(
    outcomes.map(({ trace, ...outcome }) => [
      outcome.id,
      trace && isScenario(outcome.id) ? { trace } : toMadeRun(outcome),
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

function toMadeRun({ failure, reason }: Outcome): MadeRun {
  if (failure === undefined) return reason === undefined ? NOT_REPORTED : { reason };
  const first = failure.message.split('\n')[0] ?? '';
  const { trace } = failure.run ?? {};
  if (trace === undefined) return { reason: first };
  return { trace, ...(failure.kind === 'property' ? {} : { broken: first }) };
}
