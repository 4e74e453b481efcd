import * as z from 'zod';
import { Replay } from '../run/failure.ts';

const Lines = z.object({ path: z.string(), line: z.int(), endLine: z.int() });
export type Lines = z.infer<typeof Lines>;

/** A check that failed or saw a wrong step. */
const FailedCheck = z.object({
  id: z.string(),
  seed: z.int().optional(),
  replay: Replay.optional(),
  /** The rule that its first wrong step broke. */
  rule: z.string().optional(),
});
export type FailedCheck = z.infer<typeof FailedCheck>;

/** Asks a judge process for the code that causes a failure. */
export const DiagnosisRequest = z.object({
  target: FailedCheck,
  alsoFailed: z.array(FailedCheck),
  /** Further checks, to compare with. */
  others: z.array(z.string()),
  /** The source map of the submission. */
  map: z.string(),
  /** The files that the student can change. */
  paths: z.array(z.string()),
  /** The functions that the failure names. */
  focus: z.array(Lines),
});
export type DiagnosisRequest = z.infer<typeof DiagnosisRequest>;

/** A small change of the code with which the failing run passes. */
const Repair = Lines.extend({
  /** Continues "the run passes". */
  how: z.string(),
  /** It also repairs most similar failures, and breaks none of the runs that were tried. */
  isConfirmed: z.boolean(),
});
export type Repair = z.infer<typeof Repair>;

export const Diagnosis = z.object({
  /** The best first. */
  repairs: z.array(Repair),
  /** Code that runs in all runs that fail alike, and in few of the `compared` ones that pass. */
  telltale: Lines.extend({ passed: z.int(), compared: z.int() }).optional(),
  /** The functions of `focus` that checks call directly, and whose file is part of no such check that fails. */
  cleared: z.array(Lines),
});
export type Diagnosis = z.infer<typeof Diagnosis>;
