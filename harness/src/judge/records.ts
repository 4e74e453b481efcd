/** What a judge process is asked, and the records with which it answers. */
import * as z from 'zod';
import { Mode } from '../checks/manifest.ts';
import {
  Diagnosis,
  DiagnosisRequest,
  Mutation,
  MutationRequest,
  Planting,
  PlantRequest,
} from '../diagnose/records.ts';
import { Failure, Replay } from '../run/failure.ts';
import type { States } from '../sim/traces/states.ts';
import { Trace } from '../sim/traces/trace.ts';
import { StallSchema } from '../sockets/reply-schema.ts';

/** What a check can find, from mild to severe: a wrong step, a failure, or a broken safety guarantee. */
const Finding = z.enum(['wrong-step', 'failure', 'unsafe']);
export type Finding = z.infer<typeof Finding>;

/** What each job has: the code that a judge process loads, and its limits. */
const JobCode = z.object({
  /** The bundled submission, an expression that evaluates to its factory. */
  submission: z.string(),
  /** Maps each export that checks use to the student file that should have it. */
  exports: z.record(z.string(), z.string()),
  /** As in the manifest. */
  returns: z.record(z.string(), z.string()).optional(),
  /** The bundled check files, in CommonJS. */
  checks: z.array(z.object({ name: z.string(), code: z.string() })),
  /** All checks of a job have the same mode. */
  mode: Mode,
  /** Limit on the processor time of a handler in ms. For processes: limit of each wait. */
  limitMs: z.number(),
  /** Lock the realm. False only for debugging, where the result does not count. */
  locked: z.boolean(),
});
export type JobCode = z.infer<typeof JobCode>;

/** How the process that runs checks is set up. */
const Setup = z.object({
  /** More submissions by name, for an audit: the id `name/check` runs a check on one of them. */
  others: z.record(z.string(), z.string()).optional(),
  /** The command line before `node …` that starts a student's process in a jail. */
  launcher: z.array(z.string()).readonly().optional(),
  /** Find the line at which a run uses up the memory. `heapMiB` is the memory limit. */
  locate: z.object({ heapMiB: z.number() }).optional(),
  /** Nothing else runs on the machine, so a timeout in a check with processes is a failure. */
  isAlone: z.boolean().optional(),
  /** Silent processes fail at a timeout even on a busy machine. Not for grades: correct code may be in a backoff that the load made long. */
  failsSilence: z.boolean().optional(),
  /** After its checks, the process waits for another job with the same code and limits. */
  isKept: z.boolean().optional(),
});

/** Which runs it makes. */
const Plan = z.object({
  /** The checks to run, in this order. */
  ids: z.array(z.string()),
  /** Properties are run with each seed, until one shows harm. */
  seeds: z.array(z.int()).min(1),
  /** The ids of the lab's safety guarantees. A wrong step that endangers one is dangerous. */
  safety: z.array(z.string()).readonly().optional(),
  /** Other seeds for single checks, by id. */
  seedsOf: z.record(z.string(), z.array(z.int()).min(1)).optional(),
  /** By id: the `extraRounds` of a check end after so many `newSteps`. */
  maxStepsOf: z.record(z.string(), z.int()).optional(),
  /** Runs to repeat instead of random ones, by check id or `name/check`. */
  replays: z.record(z.string(), z.array(Replay)).optional(),
  /** By id: skip the remaining checks of the same submission after this finding, or a worse one. */
  stopAt: z.record(z.string(), Finding).optional(),
});

/** How hard it searches, and how much it reports. */
const Effort = z.object({
  /** Ignore bounds that only keep explorations short. */
  deep: z.boolean().optional(),
  /** After its usual runs with a seed, a property makes so many more rounds of as many runs. */
  extraRounds: z.int().nonnegative().optional(),
  /** Make only these rounds, and report nothing but a broken safety guarantee. */
  seeksOnlyHarm: z.boolean().optional(),
  /** For unscored runs: after any failure, a property tries no further seed. */
  stopsAtFailedSeed: z.boolean().optional(),
  /** The maximum number of runs of a property for each seed. */
  maxRuns: z.int().positive().optional(),
  /** Stop a loop early if it was endless in an earlier check. This is faster, but wrong if the same loop is only long in the later check. */
  remembersLoops: z.boolean().optional(),
  /** Report failures as they were found, without shrinking or a trace. */
  skipsExplaining: z.boolean().optional(),
  /** Make each run of `replays` only once, for a debugger. */
  runsOnce: z.boolean().optional(),
  /** Don't search on for harm after a wrong step or a failure. The outcome says whether that is still to do. */
  defersSearch: z.boolean().optional(),
  /** Don't shrink simulated runs. Unlike `skipsExplaining`, this keeps all that points depend on. */
  defersShrinking: z.boolean().optional(),
  /** Repeat runs for an output with the prints of nodes: those of failures, also of one run of each check that passes, or of all runs. */
  prints: z.enum(['failures', 'samples', 'all']).optional(),
  /** Also report the trace of a run in `replays` that passes. */
  tracesReplays: z.boolean().optional(),
  /** Also report all steps and states of the first run of a check that passes. */
  recordsFirstRun: z.boolean().optional(),
  /** Also report the functions of the submission that each check calls. */
  listsCalls: z.boolean().optional(),
  /** Also report how many runs reach each of the lab's situations. */
  countsSituations: z.boolean().optional(),
});
export type Effort = z.infer<typeof Effort>;

/** The default kind, which runs checks. Only this job has outcomes, so only it decides points. */
export const CheckJob = JobCode.extend({
  kind: z.literal('checks').optional(),
  ...Setup.shape,
  ...Plan.shape,
  ...Effort.shape,
});
export type CheckJob = z.infer<typeof CheckJob>;

/** The other jobs watch the submission in runs with one seed, which they can't do in a student's process. */
const Observation = JobCode.extend({ mode: Mode.exclude(['processes']), seed: z.int() });

/** The input of a judge process. */
export const Job = z.discriminatedUnion('kind', [
  CheckJob,
  /** Searches for the cause of a failure. */
  Observation.extend({ kind: z.literal('diagnose'), request: DiagnosisRequest }),
  /** Lists changes to the submission, for `audit --mutate`. */
  Observation.extend({ kind: z.literal('mutate'), request: MutationRequest }),
  /** Lists bugs to put into the submission, for exams and quizzes. */
  Observation.extend({ kind: z.literal('plant'), request: PlantRequest }),
]);
export type Job = z.infer<typeof Job>;

/** What a check used. These numbers are the same on every machine. */
export const Budgets = z.object({
  /** Simulated steps, those for shrinking included. */
  steps: z.int().optional(),
  /** Distinct worlds of an exploration. */
  worlds: z.int().optional(),
  /** Characters that the submission printed, if that was too much to keep. */
  printed: z.int().optional(),
});
export type Budgets = z.infer<typeof Budgets>;

/** Returns only the counted budgets of an object. */
export function budgetsOf({ steps, worlds, printed }: Budgets): Budgets {
  return {
    ...(steps === undefined ? {} : { steps }),
    ...(worlds === undefined ? {} : { worlds }),
    ...(printed === undefined ? {} : { printed }),
  };
}

/**
 * Why a check has no verdict. `search`: a search reached its limit first. `busy`: the machine was busy with other programs. `unconfirmed`:
 * it was stopped, and not repeated to find out whether the machine was the cause. `not-run`: it did not run.
 */
export const InconclusiveCause = z.enum(['search', 'busy', 'unconfirmed', 'not-run']);
export type InconclusiveCause = z.infer<typeof InconclusiveCause>;

/** The outcome of one check. */
export const Outcome = z.object({
  id: z.string(),
  verdict: z.enum(['pass', 'fail', 'inconclusive']),
  /** How often the body of the check ran. */
  runs: z.int(),
  ...Budgets.shape,
  /** Wall-clock time, for information only. */
  ms: z.int(),
  /** What the submission printed, truncated. */
  output: z.string(),
  /** An inconclusive check has one too if it was stopped. */
  failure: Failure.optional(),
  /** Simulated steps without those for shrinking or of waiting in vain, so they depend neither on what is explained nor on stalls. */
  newSteps: z.int().optional(),
  /** The ids of the guarantees that wrong steps endanger, also in runs that are not reported. */
  endangered: z.array(z.string()).readonly().optional(),
  /** Some run failed for which no optional part is to blame. The reported run can be a graver one, for which such a part is. */
  failsWithoutPart: z.literal(true).optional(),
  /** Of a check that passed: runs with a wrong step that did no harm, one for each requirement. */
  wrongSteps: z.array(Failure).readonly().optional(),
  /** Why the check is inconclusive. `reason` is a sentence for people. */
  cause: InconclusiveCause.optional(),
  reason: z.string().optional(),
  /** With `tracesReplays`: the last run of a check that passed. With `recordsFirstRun`: its first. */
  trace: Trace.optional(),
  /** With `recordsFirstRun`: the nodes after the steps of `trace`. */
  states: z.custom<States>().optional(),
  /** How many reigns its runs played, and how many of them decided something. */
  reigns: z.object({ played: z.int(), decisive: z.int() }).optional(),
  /** With `countsSituations`: how many of its runs that passed reached each situation. */
  situations: z
    .array(z.object({ requirement: z.string(), title: z.string(), count: z.int() }))
    .readonly()
    .optional(),
  /** The check has changed since the run to repeat was saved, so all of it ran. */
  isOutdated: z.literal(true).optional(),
  /** With `defersSearch`: whether a search for harm can change this outcome. */
  needsSearch: z.boolean().optional(),
  /** With `listsCalls`: the sites of the functions that ran, unless they ran in other processes. */
  calls: z.array(z.int()).readonly().optional(),
  /** What an exploration searched. */
  note: z.string().optional(),
});
export type Outcome = z.infer<typeof Outcome>;

/** The output of a judge process, one JSON line each, on a descriptor that the submission can't reach. */
export const JudgeRecord = z.discriminatedUnion('type', [
  /** The ids of all checks that the files declare. Written before any code of the submission runs. */
  z.object({ type: z.literal('declared'), checks: z.array(z.string()).readonly() }),
  z.object({ type: z.literal('start'), id: z.string() }),
  z.object({ type: z.literal('end'), outcome: Outcome }),
  /** Written about once a second while a check makes progress. */
  z.object({ type: z.literal('alive') }),
  z.object({ type: z.literal('diagnosed'), diagnosis: Diagnosis }),
  z.object({ type: z.literal('mutation'), mutation: Mutation }),
  z.object({ type: z.literal('planted'), planting: Planting }),
  StallSchema,
  /** With `isKept`: the job is done, and the process waits for the next one. */
  z.object({ type: z.literal('waiting') }),
  z.object({ type: z.literal('finished') }),
]);
export type JudgeRecord = z.infer<typeof JudgeRecord>;
