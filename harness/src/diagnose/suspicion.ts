import type { Observations, Observed } from './observe.ts';
import type { Diagnosis, Lines } from './records.ts';
import type { Site, Sites } from './sites.ts';

export function isIn({ path, line }: Site, lines: Lines): boolean {
  return path === lines.path && lines.line <= line && line <= lines.endLine;
}

/** Constants of modules are evaluated once for all runs. */
export function isConstant({ fn, owner }: Site): boolean {
  return fn === undefined && owner === undefined;
}

export function ranIn(run: Observed, site: Site): boolean {
  return run.hits[site.id] !== 0 || isConstant(site);
}

/** The sites that checks reach by direct calls, in files where all such checks pass. */
export function clearedSites(sites: Sites, { target, failing, passing }: Observations): ReadonlySet<Site> {
  const reachedBy = (runs: readonly Observed[]): readonly Site[] => {
    const direct = runs.filter(({ isSimulated }) => !isSimulated);
    return sites.all.filter((site) => !isConstant(site) && direct.some((run) => ranIn(run, site)));
  };
  const doubted = new Set(reachedBy([target, ...failing]).map(({ path }) => path));
  return new Set(reachedBy(passing).filter(({ path }) => !doubted.has(path)));
}

/**
 * Weighs the sites of the failing run. A site weighs more if it runs mostly in failing runs (the Ochiai coefficient), ran shortly before
 * the failure, runs in few steps, is in a function that the failure names, or has a short one of the `distances` to the wrong step.
 */
export function weigh(
  sites: Sites,
  { target, shortest, failing, passing }: Observations,
  focus: readonly Lines[],
  cleared: ReadonlySet<Site>,
  distances: ReadonlyMap<Site, number> | undefined,
): ReadonlyMap<Site, number> {
  const alike = [target, ...failing.filter(({ rule }) => rule === target.rule)];
  const ran = sites.all.filter((site) => ranIn(shortest, site) && ranIn(target, site));
  const calls = [...new Set(shortest.lastCalls)].sort((a, b) => b - a);
  const weightOf = (site: Site): number => {
    const failed = alike.filter((run) => ranIn(run, site)).length;
    const passed = passing.filter((run) => ranIn(run, site)).length;
    const spectrum = failed / Math.sqrt(alike.length * (failed + passed));
    const recency = 1 / (1 + calls.indexOf(shortest.lastCalls[site.id] ?? 0));
    const rarity = 1 / Math.sqrt(shortest.hits[site.id] || calls.length);
    const named = focus.some((lines) => isIn(site, lines)) ? 1 : 0;
    const nearness = 3 / (3 + (distances?.get(site) ?? Number.POSITIVE_INFINITY));
    return spectrum * (0.4 + recency + rarity / 2 + named / 2 + nearness) * (cleared.has(site) ? 0.05 : 1);
  };
  return new Map(ran.map((site) => [site, weightOf(site)]));
}

/** Fewer runs say nothing, and neither does code that many passing runs reach. */
const TELLTALE = { minCompared: 5, maxShare: 0.25 };

/** The statement that tells failing runs from passing ones best, unless another function does that equally well. */
export function telltaleOf(
  weights: ReadonlyMap<Site, number>,
  { target, failing, passing }: Observations,
): Diagnosis['telltale'] {
  const alike = failing.filter(
    ({ rule, isSimulated }) => rule === target.rule && isSimulated === target.isSimulated,
  );
  const compared = passing.filter(({ isSimulated }) => isSimulated === target.isSimulated);
  const ranked = [...weights]
    .filter(([site]) => site.isStatement && alike.every((run) => ranIn(run, site)))
    .map(([site, weight]) => ({ site, weight, passed: compared.filter((run) => ranIn(run, site)).length }))
    .sort((a, b) => a.passed - b.passed || b.weight - a.weight);
  const [best] = ranked;
  if (best === undefined || alike.length === 0 || compared.length < TELLTALE.minCompared) return undefined;
  const { site, passed } = best;
  const hasRival = ranked.some((other) => other.passed === passed && other.site.fn !== site.fn);
  if (hasRival || passed > TELLTALE.maxShare * compared.length) return undefined;
  return { path: site.path, line: site.line, endLine: site.line, passed, compared: compared.length };
}
