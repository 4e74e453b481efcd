import * as z from 'zod';
import { Replay } from '../run/failure.ts';
import { TraceStep } from '../sim/traces/trace.ts';

export const Lines = z.object({ path: z.string(), line: z.int(), endLine: z.int() });
export type Lines = z.infer<typeof Lines>;

/** Line numbers by path. */
const LineSet = z.record(z.string(), z.array(z.int()).readonly()).readonly();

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
  /** The lines that were edited since the student's last check. They are tried first. */
  changed: LineSet.optional(),
});
export type DiagnosisRequest = z.infer<typeof DiagnosisRequest>;

/** A line, with the evidence against it. */
const Clue = z.object({
  path: z.string(),
  line: z.int(),
  /**
   * `repair`: changing it repairs the failure. `omission`: so does a new statement next to it. `removal`: it removed what a stalled
   * handler looks for. `frozen`: it kept the frozen value that the run tried to change. `missing`: it looked up an entry that
   * isn't there, and the run threw because of that.
   */
  evidence: z.enum(['repair', 'omission', 'removal', 'frozen', 'missing']),
  /** The evidence as a clause, without the fix. */
  text: z.string(),
  /** The fix. Continues "the run passes". */
  how: z.string().optional(),
});
export type Clue = z.infer<typeof Clue>;

export const Diagnosis = z.object({
  /** The best first. */
  clues: z.array(Clue),
  /** The lines that ran in the failing run. */
  ran: LineSet,
  /** In a stall: a handler that got a message and did nothing, and the condition that stopped it. */
  ignored: z.object({ step: TraceStep, text: z.string() }).optional(),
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
  /** Checks about the algorithm that the code passes, and those about other requirements. */
  checks: z.array(z.string()).readonly(),
  unrelated: z.array(z.string()).readonly(),
  /** By the id of a requirement, a guarantee or a check: its topic. A mistake that breaks none of them is of no use. */
  topics: z.record(z.string(), z.string()),
  /** How many of the first runs of each check are used. */
  runCount: z.int(),
  seed: z.int(),
  /** How many lines to change, how many others to remove, and how many steps to predict. */
  changes: z.int(),
  removals: z.int(),
  predictions: z.int(),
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

/** A mistake, with the check in which it shows, and the function around it. */
export const Planted = z.object({
  change: LineChange,
  check: z.string(),
  topic: z.string(),
  requirement: z.string().optional(),
  fn: Lines,
});
export type Planted = z.infer<typeof Planted>;

/** A step of the unchanged code in which a mistake would make the node send or emit something else. `fields` are what the step reads. */
export const Prediction = Planted.extend({
  nodes: z.array(z.int()).readonly(),
  step: TraceStep,
  fields: z.array(z.object({ path: z.string(), name: z.string(), value: z.string() })).readonly(),
});
export type Prediction = z.infer<typeof Prediction>;

export const Planting = z.object({
  bugs: z.array(Planted).readonly(),
  predictions: z.array(Prediction).readonly(),
});
export type Planting = z.infer<typeof Planting>;
