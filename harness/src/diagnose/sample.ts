import { stream } from '../sim/random/random.ts';

const MAX_PER_SITE = 2;

interface Candidate {
  readonly name: string;
  readonly odds: number;
  readonly site: unknown;
}

/**
 * Draws `count` candidates by their odds, without replacement (Efraimidis and Spirakis 2006), or ranks all. A rank doesn't depend on
 * the other candidates, so a sample mostly stays the same when other checks reach other code.
 */
export function sample<C extends Candidate>(
  candidates: readonly C[],
  seed: number,
  count?: number,
): (C & { readonly rank: number })[] {
  const ranked = candidates
    .map((one) => ({ ...one, rank: -Math.log((stream(seed, one.name).next() + 1) / 2 ** 32) / one.odds }))
    .sort((a, b) => a.rank - b.rank);
  if (count === undefined) return ranked;
  const counts = new Map<unknown, number>();
  const spread = ranked.filter(({ site }) => {
    const earlier = counts.get(site) ?? 0;
    counts.set(site, earlier + 1);
    return earlier < MAX_PER_SITE;
  });
  return spread.slice(0, count);
}
