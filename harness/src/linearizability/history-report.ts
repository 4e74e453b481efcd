import * as z from 'zod';
import { type Claim, titleOf } from '../node/guarantee.ts';
import { type CheckOptions, checkLinearizability, type Verdict } from './check.ts';
import { DEFAULT_FORMAT, formatIllegal, type HistoryFormat } from './format-violation.ts';
import type { Model } from './model.ts';
import type { History } from './operation.ts';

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
});
export type HistoryReport = z.infer<typeof HistoryReport>;

export class NotLinearizable extends Error {
  override readonly name = 'NotLinearizable';

  constructor(
    readonly claim: Claim,
    explanation: string,
    readonly report: HistoryReport,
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
  throw new NotLinearizable(
    property,
    formatIllegal(verdict, format),
    reportOf(model, history, verdict, format),
  );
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
