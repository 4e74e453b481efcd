/** What the tool asks of the program in the jail for an oral exam, and the records that it gets back. */

import { LabManifest, Outcome, Trace } from 'harness/runtime';
import * as z from 'zod';
import { Plants, WantedBugs } from '../../feedback/questions/planted-bugs.ts';
import { FailingRun } from '../../feedback/questions/question.ts';
import { ResultProblem } from '../../judging/result/schema.ts';
import { Comparison, WantedComparison } from './repair/comparison.ts';

/** A run to make: the failing run of the check `id`. */
export const WantedRun = z.object({
  id: z.string(),
  failing: FailingRun,
  /** The steps of a question, by `stepKey`. The trace has them even if a report would leave them out. */
  steps: z.array(z.string()).optional(),
});
export type WantedRun = z.infer<typeof WantedRun>;

/** Asks `oral-runs` to inspect one submission of one lab and to repeat runs with it. */
export const OralRequest = z.object({
  manifest: LabManifest,
  /** The student's files. */
  files: z.array(z.object({ path: z.string(), text: z.string() })),
  /** Bundled check files. */
  checks: z.array(z.object({ name: z.string(), code: z.string() })),
  runs: z.array(WantedRun),
  plant: WantedBugs.optional(),
  /** Set if `files` has the repair of a bug. */
  compare: WantedComparison.optional(),
});
export type OralRequest = z.infer<typeof OralRequest>;

/** The trace of a run, with the error if the code crashed (`broken`); or the reason why there is none. */
export const MadeRun = z.union([
  z.object({ trace: Trace, broken: z.string().optional(), verdict: Outcome.shape.verdict }),
  z.object({ reason: z.string(), verdict: Outcome.shape.verdict.optional() }),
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
  z.object({ type: z.literal('planted'), plants: Plants }),
  z.object({ type: z.literal('compared'), on: z.enum(['shown', 'checks']), comparison: Comparison }),
  /** The last record. */
  z.object({ type: z.literal('end') }),
]);
export type OralRecord = z.infer<typeof OralRecord>;

/** Identifies a step of a node in each trace of its run. Its number depends on which steps a trace leaves out. */
export function stepKey({ node, event, clock, time }: Trace['steps'][number], { nodes }: Trace): string {
  const isOwn = node !== undefined && !['lose', 'pause', 'resume'].includes(event.type);
  return `${node} ${event.type} ${isOwn ? clock[nodes.indexOf(node)] : time}`;
}
