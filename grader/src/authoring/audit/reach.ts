/** How far the reigns get with each safe solution. A run that achieves nothing tests nothing, so a bug in such a design would pass. */
import type { Audited } from './audit.ts';
import { isCorrect } from './runs/implementations.ts';

/** The share of reigns that must decide something, in percent. */
const MIN_PERCENT = 10;

interface Reach {
  readonly name: string;
  readonly check: string;
  readonly percent: number;
}

export function reachFaults(audited: readonly Audited[]): string[] {
  return reachesOf(audited)
    .filter(({ percent }) => percent < MIN_PERCENT)
    .map(
      ({ name, check, percent }) =>
        `only ${percent} % of the reigns of ${check} decide something with ${name}, so its bugs would pass; steer this design too`,
    );
}

export function reachSummary(audited: readonly Audited[]): string[] {
  const reaches = reachesOf(audited).toSorted((a, b) => a.percent - b.percent);
  const [least, median] = [reaches[0], reaches[reaches.length >> 1]];
  if (least === undefined || median === undefined) return [];
  return [
    `Reigns that decide something: ${median.percent} % in the median, and at least ${least.percent} % (${least.name} in ${least.check}).`,
  ];
}

function reachesOf(audited: readonly Audited[]): readonly Reach[] {
  return audited
    .filter((one) => isCorrect(one) || one.class === 'safe-design')
    .flatMap(({ name, outcomes }) =>
      [...outcomes].flatMap(([check, { verdict, reigns }]) =>
        verdict === 'pass' && reigns !== undefined
          ? { name, check, percent: Math.floor((100 * reigns.decisive) / reigns.played) }
          : [],
      ),
    );
}
