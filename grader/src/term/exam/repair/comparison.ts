/** Compares repaired code with the student's unchanged code, under the same runs. */
import { isUnsafe, Replay } from 'harness/runtime';
import * as z from 'zod';
import type { ReportedOutcome } from '../../../judging/result/judging-records.ts';

export const WantedComparison = z.object({
  unchanged: z.array(z.object({ path: z.string(), text: z.string() })).readonly(),
  /** The run that showed the bug. */
  shown: z.object({ id: z.string(), replay: Replay }),
  /** The checks to run after it, in this order. */
  ids: z.array(z.string()).readonly(),
  /** The requirements that the unchanged code is known to break. */
  slips: z.array(z.string()).readonly(),
});
export type WantedComparison = z.infer<typeof WantedComparison>;

export const Comparison = z.discriminatedUnion('type', [
  z.object({ type: z.literal(['as-good', 'unknown']) }),
  /** With a `requirement`, the check passes, but has a new wrong step. */
  z.object({ type: z.literal('worse'), check: z.string(), requirement: z.string().optional() }),
]);
export type Comparison = z.infer<typeof Comparison>;

/** May end early, and leave the other checks out. */
export type RunVersion = (
  version: 'repaired' | 'unchanged',
  ids: readonly string[],
) => Promise<readonly ReportedOutcome[]>;

/** The unchanged code runs only in checks that find something in the repaired code. */
export async function compare(
  ids: readonly string[],
  slips: readonly string[],
  run: RunVersion,
): Promise<Comparison> {
  const own = new Set(slips);
  const newSlip = (outcome: ReportedOutcome): string | undefined =>
    slipsIn(outcome).find((id) => !own.has(id));
  let isKnown = true;
  for (let rest = ids; rest.length > 0; ) {
    const outcomes = await run('repaired', rest);
    if (outcomes.length === 0) return { type: 'unknown' };
    for (const repaired of outcomes) {
      if (repaired.verdict === 'pass' && newSlip(repaired) === undefined) continue;
      const [unchanged] = await run('unchanged', [repaired.id]);
      for (const id of unchanged ? slipsIn(unchanged) : []) own.add(id);
      if (unchanged?.verdict === 'fail') {
        if (isUnsafe(repaired.failure ?? {}) && !isUnsafe(unchanged.failure ?? {}))
          return { type: 'worse', check: repaired.id };
        continue;
      }
      const requirement = newSlip(repaired);
      if (unchanged?.verdict !== 'pass' || repaired.verdict === 'inconclusive') isKnown = false;
      else if (repaired.verdict === 'fail') return { type: 'worse', check: repaired.id };
      else if (requirement !== undefined) return { type: 'worse', check: repaired.id, requirement };
    }
    rest = rest.filter((id) => !outcomes.some((one) => one.id === id));
  }
  return { type: isKnown ? 'as-good' : 'unknown' };
}

function slipsIn({ wrongSteps = [] }: ReportedOutcome): readonly string[] {
  return wrongSteps.flatMap(({ requirement }) => requirement ?? []);
}
