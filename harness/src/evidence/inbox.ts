/**
 * A picture has every message and request that the failing node received, its *inputs*. But a result stores only some steps of a
 * run. So between each two of these, it also stores the node's inputs, or their numbers by type if there are more than three.
 */
import type { JsonValue, TraceStep } from '../sim/traces/trace.ts';
import type { Inbox, KeyStep } from './evidence.ts';
import { groupsOf, nameOf } from './steps.ts';

/** More inputs in a row are counted. */
export const MAX_DRAWN_INPUTS = 3;

/** The node that broke a rule, or else that of the most important step. */
export function failingNode(
  wrong: { readonly node: number } | undefined,
  keys: readonly KeyStep[],
  steps: readonly TraceStep[],
): number | undefined {
  const ranked = [...keys.filter(({ role }) => role !== 'progress' && role !== 'context'), ...keys];
  return wrong?.node ?? ranked.flatMap((key) => steps.find(({ step }) => step === key.step)?.node ?? [])[0];
}

/** The message or request that a step received, unless it belongs to the `background`. */
export function inputOf({ event }: TraceStep, background: readonly string[] = []): JsonValue | undefined {
  if (background.includes(nameOf(event))) return undefined;
  if (event.type === 'request') return event.request;
  return event.type === 'deliver' ? event.message : undefined;
}

/** What a report has of a run. Its steps have their numbers in the whole run. */
interface Reported {
  readonly node: number;
  readonly shownSteps: readonly number[];
  readonly background?: readonly string[] | undefined;
}

/** The inputs of a node that a report lacks between its first and last step. */
export function inboxOf(whole: readonly TraceStep[], { node, shownSteps, background }: Reported): Inbox {
  const shown = new Set(shownSteps);
  const gaps: { after: number; inputs: TraceStep[] }[] = [];
  for (const one of whole) {
    if (shown.has(one.step)) gaps.push({ after: one.step, inputs: [] });
    else if (one.node === node && inputOf(one, background) !== undefined) gaps.at(-1)?.inputs.push(one);
  }
  const inner = gaps.slice(0, -1);
  const counts = inner
    .filter(({ inputs }) => inputs.length > MAX_DRAWN_INPUTS)
    .flatMap(({ after, inputs }) =>
      groupsOf(inputs, ({ event }) => nameOf(event)).map((same) => ({
        after,
        example: inputOf(same[0]) ?? null,
        count: same.length,
      })),
    );
  return {
    node,
    counts,
    steps: inner.flatMap(({ inputs }) => (inputs.length > MAX_DRAWN_INPUTS ? [] : inputs)),
  };
}
