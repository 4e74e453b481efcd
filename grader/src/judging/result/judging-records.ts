import { ExpectedCheck, LabManifest, Outcome } from 'harness/runtime';
import * as z from 'zod';
import { CheckFailure, ResultProblem } from './schema.ts';

/** One submission of one lab, as the program in the jail reads it from standard input. */
export const JudgingRequest = z.object({
  lab: z.object({
    manifest: LabManifest,
    /** The checks to run. */
    expected: z.array(ExpectedCheck),
    /** Bundled check files. No file in the jail has them. */
    checks: z.array(z.object({ name: z.string(), code: z.string() })),
  }),
  /** The student's files. */
  files: z.array(z.object({ path: z.string(), text: z.string() })),
  /** Seeds of all random checks. */
  seeds: z.array(z.int()).min(1),
  /** Other seeds for single checks, by id. */
  seedsOf: z.record(z.string(), z.array(z.int()).min(1)).optional(),
  /** Instead of the usual runs, search for harm until the checks have made so many times as many. */
  searchFactor: z.int().min(2).optional(),
  /** Multiplies all timeouts. 1: a check that times out is inconclusive. More: it runs again, and nothing else runs on the machine. */
  patience: z.int().min(1),
  /** Judge processes side by side. */
  workers: z.int().min(1),
  /** The command that starts a student's process in a jail of its own, up to `node`. */
  launcher: z.array(z.string()).optional(),
  heapMiB: z.int().optional(),
  /** As in the course. */
  safetyLimit: z.boolean().optional(),
  suggestEdits: z.boolean().optional(),
});
export type JudgingRequest = z.infer<typeof JudgingRequest>;

/** The outcome of a check, with places in the student's files. */
export const ReportedOutcome = Outcome.extend({
  failure: CheckFailure.optional(),
  wrongSteps: z.array(CheckFailure).optional(),
});
export type ReportedOutcome = z.infer<typeof ReportedOutcome>;

/** The records that the program in the jail writes, one JSON line each. */
export const JudgingRecord = z.discriminatedUnion('type', [
  /** The result of checking structure, types and imports. */
  z.object({ type: z.literal('examined'), problems: z.array(ResultProblem) }),
  /** These checks timed out or crashed. The last record. */
  z.object({ type: z.literal('unexamined'), why: z.string() }),
  z.object({ type: z.literal('started'), id: z.string() }),
  z.object({ type: z.literal('ended'), outcome: ReportedOutcome }),
  /** The code to show for a check's failure, or for its wrong step that broke `requirement`. It may follow `judged`. */
  z.object({
    type: z.literal('suspected'),
    id: z.string(),
    requirement: z.string().optional(),
    suspects: CheckFailure.shape.suspects,
    ignored: CheckFailure.shape.ignored,
    chain: CheckFailure.shape.chain,
    callers: CheckFailure.shape.callers,
    restart: CheckFailure.shape.restart,
    /** With the steps of the chain. */
    run: CheckFailure.shape.run,
  }),
  /** All outcomes are final. */
  z.object({
    type: z.literal('judged'),
    declared: z.array(z.string()),
    outcomes: z.array(ReportedOutcome),
    starts: z.int(),
  }),
]);
export type JudgingRecord = z.infer<typeof JudgingRecord>;
