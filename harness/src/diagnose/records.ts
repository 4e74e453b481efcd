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

/** What happened at a line. `text` continues "Line 7". */
const Evidence = z.object({ path: z.string(), line: z.int(), text: z.string() });
export type Evidence = z.infer<typeof Evidence>;

/** A small change of the code with which the failing run passes. */
const Repair = Lines.extend({
  /** Continues "the run passes". */
  how: z.string(),
  /** It also repairs most similar failures, breaks none of the runs that were tried, and survives a search with new seeds. */
  isConfirmed: z.boolean(),
  /** When the line ran, and its values. Continues "it ran". */
  values: z.string().optional(),
});
export type Repair = z.infer<typeof Repair>;

export const Diagnosis = z.object({
  /** The best first. */
  repairs: z.array(Repair),
  /** The assignments whose values reached the wrong step, the most suspect first. */
  origins: z.array(Evidence),
  /** The values at the lines where the wrong step had an effect. */
  effects: z.array(Evidence).optional(),
  /** The comparisons that led to the wrong step, the most suspect first. */
  tests: z.array(Evidence).optional(),
  /** Code that runs in all runs that fail alike, and in few of the `compared` ones that pass. */
  telltale: Lines.extend({ passed: z.int(), compared: z.int() }).optional(),
  /** The functions of `focus` that checks call directly, and whose file is part of no such check that fails. */
  cleared: z.array(Lines),
});
export type Diagnosis = z.infer<typeof Diagnosis>;

/** Asks a judge process for small changes to correct code, for an audit. */
export const MutationRequest = DiagnosisRequest.pick({ map: true, paths: true }).extend({
  /** The name of the code. */
  base: z.string(),
  /** Changes are made of the values that the code has in these checks. */
  checks: z.array(z.string()),
  /** Unless it is empty: names of bases or changes. */
  only: z.array(z.string()).readonly(),
  seed: z.int(),
  /** The size of the sample. Without it, all changes are returned. */
  count: z.int().optional(),
});
export type MutationRequest = z.infer<typeof MutationRequest>;

/** A text for an offset of a bundle. `order` sorts texts with the same offset. */
const Insertion = z.object({ at: z.int(), order: z.int(), text: z.string() });
export type Insertion = z.infer<typeof Insertion>;

/** A change as plain data. */
export const Mutation = z.object({
  /** `base@hash`. It stays the same as long as the base does. */
  name: z.string(),
  path: z.string(),
  line: z.int(),
  /** Describes the change, such as "without this statement". */
  how: z.string(),
  /** `old code → new code`, in the bundle's names. */
  edit: z.string(),
  /** A sample has the changes with the lowest ranks, also across bases. */
  rank: z.number(),
  /** The lines of the bundle that it affects. Changes without a common one can be combined. */
  bundleLines: z.array(z.int()),
  insertions: z.array(Insertion),
});
export type Mutation = z.infer<typeof Mutation>;

/** Asks a judge process for changes of one line that make a passing run fail. */
export const PlantRequest = z.object({
  map: z.string(),
  /** The files that the student can change, by path. */
  sources: z.record(z.string(), z.string()),
  /** Checks that the code passes. */
  checks: z.array(z.string()).readonly(),
  seed: z.int(),
  /** How many lines to change, and how many others to remove. */
  changes: z.int(),
  removals: z.int(),
  /** Lines with these texts are tried last. */
  avoid: z.array(z.string()).readonly(),
});
export type PlantRequest = z.infer<typeof PlantRequest>;

/** `before` and `after` are the line without its indentation. `after` is empty if the line is removed. */
export const LineChange = z.object({
  path: z.string(),
  line: z.int(),
  before: z.string(),
  after: z.string(),
});
export type LineChange = z.infer<typeof LineChange>;

export const Planted = z.object({ change: LineChange, check: z.string() });
export type Planted = z.infer<typeof Planted>;
