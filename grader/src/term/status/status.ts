/** The plan of a term, and its table. */

import type { Seen } from '../gradebook/tables/seen.ts';
import { isSource } from '../gradebook/tables/seen.ts';
import type { Term } from '../gradebook/term.ts';
import { groupBy } from '../lookup.ts';
import { factsOf } from './facts.ts';
import type { LabPlan } from './lab-plan.ts';
import { labNames } from './next-step.ts';
import type { Plan } from './plan.ts';
import { planOf } from './plan.ts';

const known = new WeakMap<Term, Plan>();

export function statusOf(term: Term): Plan {
  const plan = known.get(term) ?? planOf(factsOf(term));
  known.set(term, plan);
  return plan;
}

/** One sentence for all labs with the same reason. */
export function whyNotFinal(labs: readonly Pick<LabPlan, 'lab' | 'whyOpen'>[]): string[] {
  return [...groupBy(labs, ({ whyOpen = '' }) => whyOpen)].flatMap(([why, same]) =>
    why === '' ? [] : `${labNames(same)} ${same.length === 1 ? 'is' : 'are'} not final: ${why}.`,
  );
}

export const STATUS_COLUMNS = ['collected', 'work', 'released', 'next'] as const;

/** A row of the table. `format` gets the time of the last collection. */
export function statusCells(
  { lab, workCount, ownerCount, releasedCount, summary }: LabPlan,
  seen: readonly Seen[],
  format: (at: number) => string,
): string[] {
  const times = seen.flatMap((line) =>
    line.lab === lab && isSource(line.what) && line.at ? Date.parse(line.at) : [],
  );
  return [
    times.length === 0 ? '' : format(Math.max(...times)),
    times.length + workCount === 0 ? '' : `${workCount} of ${ownerCount}`,
    releasedCount === 0 ? '' : String(releasedCount),
    summary,
  ];
}
