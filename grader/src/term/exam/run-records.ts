import { LabManifest, Replay, Trace } from 'harness/runtime';
import * as z from 'zod';
import { PlantedBug, WantedBugs } from '../../judging/planted-bugs.ts';
import { ResultProblem } from '../../judging/result/schema.ts';

/** A fault in a scenario. Only packets of earlier releases have one. */
export const Change = z.object({
  /** The `count`th message (from 0) between two nodes is lost. Nodes are given by their index in the trace. */
  lost: z.object({ from: z.int(), to: z.int(), count: z.int() }).optional(),
  /** A node crashes after this number of steps of all nodes. */
  crash: z.object({ node: z.int(), afterSteps: z.int() }).optional(),
  /** Quorums are smaller by one node. */
  smaller: z.literal(true).optional(),
});
export type Change = z.infer<typeof Change>;

/** Reproduces a failing run: by its values, or else by its seed. */
export const FailingRun = z.object({ replay: Replay.optional(), seed: z.int().optional() });
export type FailingRun = z.infer<typeof FailingRun>;

/** A run to make: the scenario `id` with a change, or the failing run of the check `id`. */
export const WantedRun = z.object({ id: z.string(), change: Change, failing: FailingRun.optional() });
export type WantedRun = z.infer<typeof WantedRun>;

/** Asks `oral-runs` to inspect one submission of one lab and to run scenarios with it. */
export const OralRequest = z.object({
  manifest: LabManifest,
  /** The student's files. */
  files: z.array(z.object({ path: z.string(), text: z.string() })),
  /** Bundled check files with the scenarios and checks. */
  checks: z.array(z.object({ name: z.string(), code: z.string() })),
  runs: z.array(WantedRun),
  plant: WantedBugs.optional(),
});
export type OralRequest = z.infer<typeof OralRequest>;

/** The trace of a run, with the error if the code crashed (`broken`); or the reason why there is none. */
export const MadeRun = z.union([
  z.object({ trace: Trace, broken: z.string().optional() }),
  z.object({ reason: z.string(), isPassed: z.boolean().optional() }),
]);
export type MadeRun = z.infer<typeof MadeRun>;

/** The records that the program in the jail writes, one JSON line each. */
export const OralRecord = z.discriminatedUnion('type', [
  /** If there are problems, nothing runs. */
  z.object({
    type: z.literal('inspected'),
    problems: z.array(ResultProblem),
  }),
  /** `run`: its index in the request. */
  z.object({ type: z.literal('made'), run: z.int().nonnegative(), made: MadeRun }),
  z.object({ type: z.literal('planted'), bugs: z.array(PlantedBug) }),
  /** The last record. */
  z.object({ type: z.literal('end') }),
]);
export type OralRecord = z.infer<typeof OralRecord>;
