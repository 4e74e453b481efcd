import * as z from 'zod';
import { type Claim, titleOf } from '../node/guarantee.ts';
import { type CheckOptions, checkLinearizability, type Verdict } from './check.ts';
import { lastWriteBefore, neededAnswers, withOnlyAnswers } from './conflict.ts';
import { DEFAULT_FORMAT, formatConflict, type HistoryFormat, nameAmong } from './format-violation.ts';
import type { Model } from './model.ts';
import type { History, Operation } from './operation.ts';

/** Longer histories are shortened to the last operations that were called before the blocked one returned. */
const MAX_OPERATIONS = 500;

/** A history that is not linearizable, as plain data for reports and diagrams. */
export const HistoryReport = z.object({
  operations: z
    .array(
      z.object({
        id: z.string(),
        client: z.string(),
        /** Input and output, such as `put(x, 1) → ok`. */
        text: z.string(),
        call: z.number(),
        /** Missing if the client never got a reply. */
        return: z.number().optional(),
        /** The object of the operation, such as an account or a key. */
        object: z.string().optional(),
      }),
    )
    .readonly(),
  /** How many operations are missing in `operations`. */
  omittedCount: z.int(),
  /** The longest legal order, with the state after each operation. */
  order: z.array(z.object({ id: z.string(), state: z.string() })).readonly(),
  /** The operation that can't come next, and the state before it. */
  blocked: z.string(),
  state: z.string(),
  /** The object whose history is illegal, if the model has several. */
  object: z.string().optional(),
  /** The answers of which none can be left out, as a sentence. Only a failure that is shown has it. */
  conflict: z.string().optional(),
});
export type HistoryReport = z.infer<typeof HistoryReport>;

export interface Conflict {
  readonly text: string;
  /** The operations to draw, the last answer first. Those that `text` lists have a `name`. */
  readonly operations: readonly (Operation<unknown, unknown> & { readonly name?: string | undefined })[];
}

export class NotLinearizable extends Error {
  override readonly name = 'NotLinearizable';

  constructor(
    readonly claim: Claim,
    explanation: string,
    readonly report: HistoryReport,
    /** The first call takes many searches. */
    readonly conflict: () => Conflict,
  ) {
    super(`${titleOf(claim)}: ${explanation}`);
  }

  get property(): string {
    return titleOf(this.claim);
  }
}

/** The search used up its budget without a verdict. */
export class LinearizabilityUnknown extends Error {
  override readonly name = 'LinearizabilityUnknown';
}

/**
 * Throws `NotLinearizable` if the history is not linearizable, or `LinearizabilityUnknown` if the budget is too small to decide.
 */
export function expectLinearizable<Input, Output, State>(
  property: Claim,
  model: Model<Input, Output, State>,
  history: History<Input, Output>,
  format: HistoryFormat<Input, Output, State> = DEFAULT_FORMAT,
  options: CheckOptions = {},
): void {
  const verdict = checkLinearizability(model, history, options);
  if (verdict.verdict === 'ok') return;
  if (verdict.verdict === 'unknown') {
    throw new LinearizabilityUnknown(
      `${titleOf(property)}: not decided within ${verdict.steps} search steps`,
    );
  }
  let conflict: Conflict | undefined;
  throw new NotLinearizable(
    property,
    formatConflict([verdict.blocked], format, verdict),
    reportOf(model, history, verdict, format),
    () => (conflict ??= conflictOf(model, verdict, format, options)),
  );
}

function conflictOf<Input, Output, State>(
  model: Model<Input, Output, State>,
  verdict: Verdict<Input, Output, State> & { readonly verdict: 'illegal' },
  format: HistoryFormat<Input, Output, State>,
  options: CheckOptions,
): Conflict {
  const history = verdict.part.operations;
  const named = neededAnswers(model, history, verdict.blocked, (kept, budget) =>
    checkLinearizability(model, withOnlyAnswers(model, history, kept), { ...options, budget }),
  );
  const listed = named
    .map((one) => ({ ...one, name: nameAmong(named, one) }))
    .filter(({ name }) => name !== undefined);
  const [first, second] = named;
  const write = first && !second ? lastWriteBefore(model, history, first) : undefined;
  return {
    text: formatConflict(named, format, verdict),
    operations: [...listed.reverse(), ...(write ? [write] : [])],
  };
}

function reportOf<Input, Output, State>(
  model: Model<Input, Output, State>,
  history: History<Input, Output>,
  { part, prefix, blocked, state }: Verdict<Input, Output, State> & { readonly verdict: 'illegal' },
  format: HistoryFormat<Input, Output, State>,
): HistoryReport {
  const end = blocked.return ?? Number.POSITIVE_INFINITY;
  const inOrder = new Set(prefix.map(({ operation }) => operation.id));
  // Operations that were called later can't be the reason.
  const candidates = history.filter(({ id, call }) => call <= end || inOrder.has(id) || id === blocked.id);
  const kept = candidates.toSorted((a, b) => a.call - b.call).slice(-MAX_OPERATIONS);
  const keptIds = new Set(kept.map(({ id }) => id));
  return {
    operations: kept.map((operation) => {
      const object = model.partition?.(operation.input);
      return {
        id: String(operation.id),
        client: String(operation.client),
        text: format.operation(operation.input, operation.output),
        call: operation.call,
        ...(operation.return === undefined ? {} : { return: operation.return }),
        ...(object === undefined ? {} : { object: String(object) }),
      };
    }),
    omittedCount: history.length - kept.length,
    order: prefix
      .filter(({ operation }) => keptIds.has(operation.id))
      .map(({ operation, state }) => ({
        id: String(operation.id),
        state: format.state(state, operation.input),
      })),
    blocked: String(blocked.id),
    state: format.state(state, blocked.input),
    ...(part.object === undefined ? {} : { object: String(part.object) }),
  };
}
