import * as z from 'zod';
import { Inbox, KeyStep } from '../evidence/evidence.ts';
import { Replay } from '../run/failure.ts';
import { TraceStep } from '../sim/traces/trace.ts';
import { CallPlace, Chain, type Recording, Restart } from './chain-records.ts';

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
  /** How its run ended. */
  ending: z.object({ hasThrown: z.boolean(), steps: z.int().optional() }).optional(),
  /** Of an exploration: the steps that lead to the failure, and those that show it. */
  path: z.object({ steps: z.array(TraceStep).readonly(), keys: z.array(KeyStep).readonly() }).optional(),
});
export type FailedCheck = z.infer<typeof FailedCheck>;

/** Asks a judge process for the code that causes a failure. */
export const DiagnosisRequest = z.object({
  target: FailedCheck,
  /** The failing node, and what the report has of the run. */
  reported: z
    .object({
      node: z.int(),
      shownSteps: z.array(z.int()).readonly(),
      background: z.array(z.string()).readonly().optional(),
    })
    .optional(),
  /** The source map of the submission. */
  map: z.string(),
  /** The files that the student can change, by path. */
  sources: z.record(z.string(), z.string()),
  /** A page will show the run. */
  isDrawn: z.boolean(),
  /** Search for a repair. */
  suggestEdits: z.boolean().optional(),
  /** Further checks that failed in the same way, and checks that passed. */
  failed: z.array(FailedCheck),
  passed: z.array(z.string()),
  /** Where the report puts the wrong step. */
  place: CallPlace.optional(),
  /** The public checks of the earlier stages that passed. */
  passedEarlier: z.array(z.string()).readonly().optional(),
  /** The files that were edited since one of them passed. */
  editedFiles: z.array(z.string()).readonly().optional(),
});
export type DiagnosisRequest = z.infer<typeof DiagnosisRequest>;

export const Diagnosis = z.object({
  chain: Chain,
  /** The step of the last write that the excerpt quotes. */
  writeStep: z.int().optional(),
  /** What that write took away, if it is a removal. */
  removed: z.string().optional(),
  /** The stack at the wrong effect, the innermost call first. */
  callers: z.array(CallPlace).optional(),
  restart: Restart.optional(),
  /** An earlier stage found the method at the request's `place` right. */
  isPlaceTested: z.boolean().optional(),
  /** The steps that the excerpt is about, with their numbers in the whole run. */
  steps: z.array(TraceStep).readonly(),
  /** What the failing node received between these steps and the reported ones. */
  inbox: Inbox.optional(),
  /** The lines that ran in the failing run. */
  ran: LineSet,
  /** Only pages show it, and validating it would take longer than making it. */
  recording: z.custom<Recording>().optional(),
  /** `how` continues "the run passes". */
  repair: z.object({ path: z.string(), line: z.int(), how: z.string() }).optional(),
});
export type Diagnosis = z.infer<typeof Diagnosis>;

/** Asks a judge process for small changes to correct code, for an audit. */
export const MutationRequest = z.object({
  map: z.string(),
  /** The files that the student can change. */
  paths: z.array(z.string()),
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
  /** The lab's `labels.ts` as CommonJS, if it has one. */
  labels: z.string().optional(),
  /** How many of the first runs of each check are used. */
  runCount: z.int(),
  seed: z.int(),
  /** How many lines to change, how many others to remove, and how many steps to predict. */
  changes: z.int(),
  removals: z.int(),
  predictions: z.int(),
  /** Lines with these texts are tried last, after the mistakes that break rules with these ids. */
  avoid: z.array(z.string()).readonly(),
  /** By the text of a line, or by a topic: how often the class was asked about it. */
  asked: z.record(z.string(), z.int()).optional(),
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

/** A run of a check in which a mistake does harm. */
export const Harm = z.object({
  check: z.string(),
  replay: Replay,
  /** Of its failure. */
  message: z.string(),
  /** What a rule says about the mistake's first effect, to be read after "node 3". Absent if only a guarantee calls it wrong. */
  violation: z.string().optional(),
  /** The requirement of that rule, if it is known to apply. */
  requirement: z.string().optional(),
  /** The id of that rule, or else of the guarantee. */
  rule: z.string().optional(),
  /** The node restarted before that effect. `steps` may lack the restart. */
  isAfterRestart: z.boolean().optional(),
  /** If no node acts differently until a later restart: the first step that differs, as the unchanged code takes it. */
  rightAfterCrash: TraceStep.optional(),
  /** The mistake stalls a run without any fault. */
  isPlain: z.boolean().optional(),
  /** The step with the mistake's first effect, as the unchanged code takes it. */
  right: TraceStep,
  /** The steps that show it, the most important first. */
  keys: z.array(KeyStep).readonly(),
  /** The node of that effect, and the counts of its inputs that `steps` lacks. */
  inbox: Inbox.omit({ steps: true }),
  /** The keys, and the node's inputs between them. */
  steps: z.array(TraceStep).readonly(),
});
export type Harm = z.infer<typeof Harm>;

const Mistake = z.object({ change: LineChange, topic: z.string() });

/** A mistake, with the function around it. */
export const Planted = Mistake.extend({
  fn: Lines,
  harm: Harm,
  /** No check calls its class or function directly, so the student designed it. */
  isOfNode: z.boolean().optional(),
});
export type Planted = z.infer<typeof Planted>;

/** A step of the unchanged code in which a mistake would make the node send or emit something else. It reads `fields`, and runs `functions`. */
export const Prediction = Mistake.extend({
  nodes: z.array(z.int()).readonly(),
  step: TraceStep,
  fields: z.array(z.object({ name: z.string(), value: z.string() })).readonly(),
  functions: z.array(Lines).readonly(),
});
export type Prediction = z.infer<typeof Prediction>;

export const Planting = z.object({
  bugs: z.array(Planted).readonly(),
  predictions: z.array(Prediction).readonly(),
});
export type Planting = z.infer<typeof Planting>;
