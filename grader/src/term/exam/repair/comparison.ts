/** Compares repaired code with the student's unchanged code, under the same runs. */
import { isUnsafe, Replay } from 'harness/runtime';
import * as z from 'zod';
import type { ReportedOutcome } from '../../../judging/result/judging-records.ts';

const FailedCheck = z.object({
  id: z.string(),
  seed: z.int(),
  requirement: z.string().optional(),
  /** Whether the check failed without a run, for example because of a syntax error. */
  isBlocked: z.boolean(),
});

export const WantedComparison = z.object({
  unchanged: z.array(z.object({ path: z.string(), text: z.string() })).readonly(),
  /** The run that showed a planted bug, or the check that the unchanged code failed. */
  shown: z.union([z.object({ id: z.string(), replay: Replay }), FailedCheck]),
  /** The checks to run after `shown`, in this order. */
  ids: z.array(z.string()).readonly(),
  /** The requirements that the unchanged code is known to break. */
  slips: z.array(z.string()).readonly(),
});
export type WantedComparison = z.infer<typeof WantedComparison>;

export const Comparison = z.discriminatedUnion('type', [
  z.object({ type: z.literal(['as-good', 'unknown', 'not-reproduced']) }),
  /** With a `requirement`, the check passes, but has a wrong step. */
  z.object({ type: z.literal('worse'), check: z.string(), requirement: z.string().optional() }),
]);
export type Comparison = z.infer<typeof Comparison>;

/** Runs checks on one version of the code. It may end early, and then returns no outcome for the remaining checks. */
export type RunVersion = (
  version: 'repaired' | 'unchanged',
  ids: readonly string[],
) => Promise<readonly ReportedOutcome[]>;

/** Whether the repaired code is as good as the unchanged code. The unchanged code runs only in checks that find something in the repaired code. */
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
      const comparison = compareCheck(repaired, unchanged, newSlip(repaired));
      if (comparison.type === 'worse') return comparison;
      if (comparison.type === 'unknown') isKnown = false;
    }
    rest = rest.filter((id) => !outcomes.some((one) => one.id === id));
  }
  return { type: isKnown ? 'as-good' : 'unknown' };
}

/** Compares the two outcomes of one check. `requirement` is one that only the repaired code breaks. */
function compareCheck(
  repaired: ReportedOutcome,
  unchanged: ReportedOutcome | undefined,
  requirement: string | undefined,
): Comparison {
  const check = repaired.id;
  if (unchanged?.verdict === 'fail') {
    const isNewlyUnsafe = isUnsafe(repaired.failure ?? {}) && !isUnsafe(unchanged.failure ?? {});
    return isNewlyUnsafe ? { type: 'worse', check } : { type: 'as-good' };
  }
  if (unchanged?.verdict !== 'pass' || repaired.verdict === 'inconclusive') return { type: 'unknown' };
  if (repaired.verdict === 'fail') return { type: 'worse', check };
  return requirement === undefined ? { type: 'as-good' } : { type: 'worse', check, requirement };
}

/** Whether a repair makes a failed check pass. That says something only if the unchanged code fails it here too. */
export async function retry(
  { id, requirement, isBlocked }: z.infer<typeof FailedCheck>,
  run: RunVersion,
): Promise<Comparison> {
  const [repaired] = await run('repaired', [id]);
  if (repaired?.verdict === 'fail') return { type: 'worse', check: id };
  if (repaired?.verdict !== 'pass') return { type: 'unknown' };
  if (slipsIn(repaired).some((one) => one === requirement)) return { type: 'worse', check: id, requirement };
  if (isBlocked) return { type: 'as-good' };
  const [unchanged] = await run('unchanged', [id]);
  if (unchanged?.verdict === 'fail') return { type: 'as-good' };
  return { type: unchanged?.verdict === 'pass' ? 'not-reproduced' : 'unknown' };
}

function slipsIn({ wrongSteps = [] }: ReportedOutcome): readonly string[] {
  return wrongSteps.flatMap(({ requirement }) => requirement ?? []);
}
