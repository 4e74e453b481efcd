import type { Observations, Observed } from './observe.ts';
import type { DiagnosisRequest, Lines } from './records.ts';
import type { Site, Sites } from './sites.ts';

/** Most mistakes are in the latest edit. */
const WEIGHT_OF_EDIT = 6;
const MAX_LINES_OF_SMALL_EDIT = 10;

/** Whether a site is in or next to an edited line. A removed statement has only neighbors. */
function isEdited({ path, line }: Site, { changed }: Pick<DiagnosisRequest, 'changed'>): boolean {
  return changed?.[path]?.some((one) => Math.abs(one - line) <= 1) === true;
}

/** Among many new lines, being new is no evidence. */
export function isInSmallEdit(site: Site, request: Pick<DiagnosisRequest, 'changed'>): boolean {
  return (
    isEdited(site, request) && Object.values(request.changed ?? {}).flat().length <= MAX_LINES_OF_SMALL_EDIT
  );
}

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
function clearedSites(sites: Sites, { target, failing, passing }: Observations): ReadonlySet<Site> {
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
  seen: Observations,
  request: Pick<DiagnosisRequest, 'focus' | 'changed'>,
  distances: ReadonlyMap<Site, number> | undefined,
): ReadonlyMap<Site, number> {
  const { target, shortest, failing, passing } = seen;
  const cleared = clearedSites(sites, seen);
  const alike = [target, ...failing.filter(({ rule }) => rule === target.rule)];
  const ran = sites.all.filter((site) => ranIn(shortest, site) && ranIn(target, site));
  const calls = [...new Set(shortest.lastCalls)].sort((a, b) => b - a);
  const weightOf = (site: Site): number => {
    const failed = alike.filter((run) => ranIn(run, site)).length;
    const passed = passing.filter((run) => ranIn(run, site)).length;
    const spectrum = failed / Math.sqrt(alike.length * (failed + passed));
    const recency = 1 / (1 + calls.indexOf(shortest.lastCalls[site.id] ?? 0));
    const rarity = 1 / Math.sqrt(shortest.hits[site.id] || calls.length);
    const named = request.focus.some((lines) => isIn(site, lines)) ? 1 : 0;
    const nearness = 3 / (3 + (distances?.get(site) ?? Number.POSITIVE_INFINITY));
    const prior = isEdited(site, request) ? WEIGHT_OF_EDIT : cleared.has(site) ? 0.05 : 1;
    return spectrum * (0.4 + recency + rarity / 2 + named / 2 + nearness) * prior;
  };
  return new Map(ran.map((site) => [site, weightOf(site)]));
}
