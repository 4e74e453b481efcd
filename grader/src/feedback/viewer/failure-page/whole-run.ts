import type { Outcome } from 'harness/core';
import type { Picture } from '../../picture/row.ts';
import type { PageData } from './page-data.ts';

export type RecordedRun = NonNullable<NonNullable<Outcome['failure']>['run']>;

/** Replaces the shortened trace of a page by the whole run. Its steps keep their details, and get the numbers of that run. */
export function withWholeRun(
  page: PageData,
  { original, originalViolation }: RecordedRun,
  shownSteps: readonly number[] = [],
): PageData {
  if (original === undefined) return page;
  const { trace, keys, explanation } = page;
  const numberOf = (step: number): number => shownSteps[step - 1] ?? step;
  const details = new Map(trace?.steps.map(({ step, details }) => [numberOf(step), details]));
  const steps = original.steps.map((step) => {
    const known = details.get(step.step);
    return known === undefined ? step : { ...step, details: known };
  });
  return {
    ...page,
    trace: { ...original, steps },
    wrong: originalViolation,
    keys: keys?.map((key) => ({ ...key, step: numberOf(key.step) })),
    explanation: explanation && {
      ...explanation,
      picture: explanation.picture && renumbered(explanation.picture, numberOf),
    },
  };
}

function renumbered(picture: Picture, numberOf: (step: number) => number): Picture {
  const rows = picture.rows.map((row) => ({
    ...row,
    steps: row.steps.map((one) => ({ ...one, step: numberOf(one.step) })),
    arrows: row.arrows.map((one) => ({ ...one, since: one.since && numberOf(one.since) })),
  }));
  return { ...picture, rows };
}
