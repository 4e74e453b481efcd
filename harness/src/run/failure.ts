import * as z from 'zod';
import { Frame, RunReport } from '../evidence/run-report.ts';
import { Choice } from '../explore/choice.ts';
import { HistoryReport } from '../linearizability/history-report.ts';
import { BrokenGuarantee } from '../node/guarantee.ts';
import type { FirstViolation } from '../sim/monitors/monitor-set.ts';
import { JsonValue } from '../sim/traces/trace.ts';
import { Wire } from '../sockets/wire/records.ts';

/** Repeats one run of a check. */
export const Replay = z.object({
  /** The values of a property. */
  values: z.array(JsonValue).readonly(),
  /**
   * Larger values with which the whole check fails. Only these tell whether a bug is fixed: a correct node may do nothing when its
   * messages are lost.
   */
  drawn: z.array(JsonValue).readonly().optional(),
  /** Messages that shrinking removed. */
  lost: z.array(z.object({ from: z.int(), to: z.int(), count: z.int() })).readonly(),
  /** End the run at the first step that breaks a rule: later expectations need the lost messages. */
  stopAtViolation: z.boolean(),
  /** With `stopAtViolation`: only this rule ends the run. */
  rule: z.string().optional(),
  /** The steps that were chosen in an interactive run. */
  path: z.array(Choice).readonly().optional(),
});
export type Replay = z.infer<typeof Replay>;

/** Why a run had to be stopped: it used up its budget, processor time or memory, or ended its process. */
export const StopCause = z.enum(['loop', 'memory', 'crash']);
export type StopCause = z.infer<typeof StopCause>;

/** The first place where a value differs from the expected one. */
export const Difference = z.object({
  /**
   * `changed`: `received` stands in the place of `expected`. `missing`: a collection lacks `expected`. `extra`: it also has
   * `received`. `order`: a list has the right items, but `received` comes before `expected`. `lookalike`: `received` is formatted
   * like the expected value, but is another object.
   */
  kind: z.enum(['changed', 'missing', 'extra', 'order', 'lookalike']),
  /** If two lists were compared: the item that differs, such as `item 2` or `the one with slot 5`. */
  item: z.string().optional(),
  /** The field of the value or item, such as `slots[0].vrnd`. Empty for all of it. */
  path: z.string(),
  expected: z.string().optional(),
  received: z.string().optional(),
  /** How many items are missing or extra. */
  count: z.int().optional(),
});
export type Difference = z.infer<typeof Difference>;

/** Why a run failed, as plain data. */
export const Failure = z.object({
  /**
   * `expectation`: an `expect` of the check failed. `property`: a property of a simulated run does not hold. `thrown`: the submission
   * threw or was stopped. `not-implemented`: it called a function of the starter code that has no body yet. `missing-export`: it lacks
   * an export. `check`: the check itself is broken.
   */
  kind: z.enum(['expectation', 'property', 'thrown', 'not-implemented', 'missing-export', 'check']),
  message: z.string(),
  /** The name of the property or expectation. It is the beginning of `message`. */
  property: z.string().optional(),
  /** The guarantee that the run broke. */
  guarantee: BrokenGuarantee.optional(),
  /** The check belongs to an optional part, but this run didn't use its feature. */
  isWithoutPart: z.literal(true).optional(),
  /** The one requirement that the failed expectation is about. */
  requirement: z.string().optional(),
  /** The requirement that the reported run shows to be broken, or `null` if it shows none. Absent: that of the expectation or check. */
  quotes: z.string().nullable().optional(),
  /** A step before the reported wrong step broke another rule. */
  hasEarlierViolation: z.literal(true).optional(),
  cause: StopCause.optional(),
  /** The name of the missing export. */
  missing: z.string().optional(),
  /** A function or method that was missing in this run, or returned the wrong kind of value. */
  mismatch: z.object({ name: z.string(), text: z.string() }).optional(),
  /** Of an error in the check's own code, for its author. Results don't have it. */
  stack: z.string().optional(),
  expected: z.string().optional(),
  received: z.string().optional(),
  /** Of two values that had to be equal. `expected` and `received` may be shortened before that place. */
  difference: Difference.optional(),
  /** Stack frames in the bundled submission, innermost first. */
  frames: z.array(Frame).readonly(),
  /** The network of the run loses messages, so shrinking may remove more. */
  isLossy: z.literal(true).optional(),
  /** Messages went back and forth without progress. */
  isLoop: z.literal(true).optional(),
  /** The last call into the submission, such as `MonLeaderDetector.suspect`. */
  call: z.string().optional(),
  /** The run, one line for each call or step. */
  counterexample: z.array(z.string()).readonly(),
  /** Of a run with sockets. */
  wire: Wire.optional(),
  /** The code behind the end of such a run, with captions. The most telling place comes first. */
  sites: z
    .array(z.object({ text: z.string(), frames: z.array(Frame).readonly().optional() }))
    .readonly()
    .optional(),
  /** The seed of the property. */
  seed: z.int().optional(),
  /** Absent if the values are not plain JSON. */
  replay: Replay.optional(),
  /** Of a simulated run. */
  run: RunReport.optional(),
  /** A history that is not linearizable. */
  history: HistoryReport.optional(),
  /** The search for a linearization reached its limit: no verdict. */
  undecided: z.literal(true).optional(),
  /** The check passed an unknown option to the harness: no verdict. */
  isMistakeOfLab: z.literal(true).optional(),
  /** The property needs a network that delivers messages. */
  liveness: z.literal(true).optional(),
});
export type Failure = z.infer<typeof Failure>;

/** What a report may say about its wrong step. */
export function claimsAbout(
  wrong: FirstViolation | undefined,
): Pick<Failure, 'quotes' | 'hasEarlierViolation'> {
  if (wrong === undefined) return {};
  const { requirement, isAcrossCrash, quotes = isAcrossCrash ? null : requirement } = wrong.violation;
  return { ...(quotes !== undefined && { quotes }), ...(wrong.isLater && { hasEarlierViolation: true }) };
}

/** Whether a run broke a safety guarantee. */
export function isUnsafe({ guarantee }: Pick<Failure, 'guarantee'>): boolean {
  return guarantee?.kind === 'safety';
}

/** Whether a shrunk run may have failed only because it lacks messages, as it can once its bug is fixed. */
export function mayLackMessages({ lost, stopAtViolation }: Replay, failure: Failure): boolean {
  if (lost.length === 0 || failure.kind === 'thrown' || isUnsafe(failure)) return false;
  return failure.run?.firstViolation === undefined && (stopAtViolation || failure.liveness === true);
}
