import * as z from 'zod';
import { Frame } from '../evidence/run-report.ts';
import { Choice } from '../explore/choice.ts';
import { Replay } from '../run/failure.ts';
import type { SessionView } from './session.ts';
import type { SearchReport } from './violation-search.ts';

/** The number of a position in the session's tree. */
const at = z.int().nonnegative();

const StepBegin = z.object({
  id: z.int(),
  type: z.literal('begin'),
  job: z.object({
    submission: z.string(),
    exports: z.record(z.string(), z.string()),
    checks: z.array(z.object({ name: z.string(), code: z.string() })),
    /** The limit on the processor time of a handler. */
    limitMs: z.number(),
    locked: z.boolean(),
  }),
  /** The id of the check with the exploration. By default the last one that starts. */
  check: z.string().optional(),
  /** Choices to make first, or a trace that contains them. */
  path: z.array(Choice).optional(),
  trace: z.unknown().optional(),
  /** Instead of an exploration: a simulated run of `check`, and how many of its steps come before `path`. By default, all. */
  timed: z.object({ replay: Replay, after: z.int().optional() }).optional(),
});
export type StepBegin = z.infer<typeof StepBegin>;

/** A request to the process of an interactive run. */
export const StepRequest = z.discriminatedUnion('type', [
  StepBegin,
  z.object({ id: z.int(), type: z.literal('choose'), at, choice: Choice }),
  z.object({ id: z.int(), type: z.literal('view'), at }),
  /** Continues the search for a violation from `at`, for a moment. Repeat it until the report says how the search ended. */
  z.object({ id: z.int(), type: z.literal('search'), at }),
]);
export type StepRequest = z.infer<typeof StepRequest>;

const isObject = (value: unknown) => typeof value === 'object' && value !== null;

export const StepAnswer = z.object({
  /** The id of the request. */
  id: z.int(),
  view: z.custom<SessionView>(isObject).optional(),
  search: z.custom<SearchReport>(isObject).optional(),
  /** Why the path or trace could not be followed to its end. */
  stopped: z.string().optional(),
  /** The ids of all checks with an exploration, and of the current one. */
  explorations: z.array(z.string()).optional(),
  check: z.string().optional(),
  error: z.string().optional(),
  /** Where the submission caused the error. */
  frames: z.array(Frame).readonly().optional(),
  /** The process has ended, because a handler used up its processor time or memory. */
  ended: z.literal(true).optional(),
});
export type StepAnswer = z.infer<typeof StepAnswer>;
