/** What broken requirements cost in a lab with guarantees, as long as they do no harm. */

import type { CheckFailure, CheckResult, Deduction, Result } from '../result/schema.ts';
import { isPublicFailure } from './limit.ts';

/** What a requirement or a faulty method costs at most, however many checks fail because of it. */
const MAX_DEDUCTION = 5;
/** What a dangerous step costs if no check fails because of it. Any other wrong step is a warning. */
const DANGEROUS_STEP_DEDUCTION = 2;

export interface ChargedCheck extends CheckResult {
  readonly requires: readonly string[];
  readonly wrongSteps: readonly CheckFailure[];
  /** Whether its part is optional. */
  readonly isOptional: boolean;
  readonly failsWithoutPart?: true | undefined;
}

interface Charge extends Deduction {
  /** The points that each check loses, by id. */
  readonly shares: Map<string, number>;
}

export interface Deducted {
  readonly deductions: Deduction[];
  /** The checks that share them, by id. */
  readonly charged: ReadonlyMap<string, Pick<CheckResult, 'earned' | 'chargedFor'>>;
}

/** A harmless failure, with the requirements and the method that may have caused it. */
interface Suspected extends ChargedCheck {
  readonly causes: readonly string[];
}

/**
 * `seed` is the public seed. `isWorking`: the code is safe and passes the basic scenarios. Only then do the wrong answers of a method
 * count as one mistake, because a method that does nothing has wrong answers too.
 */
export function deduct(checks: readonly ChargedCheck[], seed: number, isWorking: boolean): Deducted {
  // Required parts pay first. Then come public checks, which students can repeat.
  const ordered = checks.toSorted(
    (a, b) => Number(a.isOptional) - Number(b.isOptional) || Number(a.hidden) - Number(b.hidden),
  );
  const failed = ordered.filter(({ verdict, points }) => verdict === 'fail' && points > 0);
  const harmless = failed.filter((check) => isHarmless(check, checks, seed));
  const paid = new Set([
    ...harmless.flatMap(suspectsOf),
    ...failed.flatMap(({ failure }) => failure?.requirement ?? []),
  ]);
  const suspected = harmless.map((check) => ({
    ...check,
    causes: [...suspectsOf(check), ...(isWorking ? methodOf(check) : [])],
  }));
  const charges = [...chargeFailures(suspected), ...chargeWrongSteps(ordered, paid, seed)];
  const charged = checks.flatMap(({ id, points }) => {
    const own = charges.filter(({ shares }) => shares.has(id));
    const earned = own.reduce((left, { shares }) => left - (shares.get(id) ?? 0), points);
    return own.length === 0
      ? []
      : [[id, { earned, chargedFor: own.map(({ requirement }) => requirement) }] as const];
  });
  return { deductions: charges.map(({ shares: _, ...deduction }) => deduction), charged: new Map(charged) };
}

/** The requirements that may have failed a check. */
function suspectsOf({ failure, requires }: ChargedCheck): readonly string[] {
  return failure?.requirement === undefined ? requires : [failure.requirement];
}

/** The method whose answer was wrong, if the check called it directly. In a run, the last call says nothing about the cause. */
function methodOf(check: ChargedCheck): string[] {
  const { lastCall, run } = check.failure ?? {};
  if (lastCall === undefined || run !== undefined || suspectsOf(check).length === 0) return [];
  return [`${lastCall.path} ${lastCall.fn}`];
}

/** Whether a failed check shows only a broken requirement, in code that works otherwise. */
function isHarmless(check: ChargedCheck, all: readonly ChargedCheck[], seed: number): boolean {
  const { failure, isBasic, stage, part } = check;
  if (failure === undefined || failure.guarantee !== undefined || isBasic === true) return false;
  // An exploration that achieves nothing names no property.
  const isAboutRequirement =
    failure.kind === 'expectation' || (failure.kind === 'property' && failure.property !== undefined);
  // An optional part never changes what the others cost.
  const related = all.filter((other) => !other.isOptional || other.part === part);
  const isBuilt = related.some(
    (other) =>
      other.verdict === 'pass' && (stage === undefined ? other.part === part : other.stage === stage),
  );
  // Harm that students can't see costs only the points of the check that found it.
  const harmful = related
    .filter((other) => other.verdict === 'fail' && isPublicFailure(other, seed))
    .flatMap(({ failure }) => (failure?.guarantee && failure.requirement) ?? []);
  return isAboutRequirement && isBuilt && !suspectsOf(check).some((id) => harmful.includes(id));
}

function chargeFailures(checks: readonly Suspected[]): Charge[] {
  const { blamed } = cheapestBlame(
    checks,
    [...new Set(checks.flatMap(({ causes }) => causes))],
    Number.POSITIVE_INFINITY,
  );
  const charges = new Map<string, Charge>();
  const costs = new Map<string, number>();
  for (const check of checks) {
    const suspects = suspectsOf(check);
    // Of several suspects, one is named only if that saves points.
    const cause =
      blamed.find((id) => check.causes.includes(id)) ?? (suspects.length === 1 ? suspects[0] : undefined);
    const requirement =
      suspects.find((id) => id === cause) ?? suspects.find((id) => charges.has(id)) ?? suspects[0];
    if (cause === undefined || requirement === undefined) continue;
    const charge = charges.get(requirement) ?? { requirement, points: 0, check: check.id, shares: new Map() };
    charges.set(requirement, charge);
    const cost = costs.get(cause) ?? 0;
    const share = Math.min(check.points, MAX_DEDUCTION - Math.max(cost, charge.points));
    costs.set(cause, cost + share);
    pay(charge, check.id, share);
  }
  return [...charges.values()];
}

/**
 * Chooses the causes that explain failed checks at the lowest cost: each costs `MAX_DEDUCTION`, and a check that none
 * explains costs its points. The search is exact below `maxCost`, because with a greedy one, a fix could lower the score.
 */
function cheapestBlame(
  checks: readonly Suspected[],
  candidates: readonly string[],
  maxCost: number,
): { readonly blamed: readonly string[]; readonly cost: number } {
  const [next, ...others] = candidates
    .map((id) => ({ id, points: pointsOf(checks.filter((check) => check.causes.includes(id))) }))
    .filter(({ points }) => points > MAX_DEDUCTION)
    .sort((a, b) => b.points - a.points)
    .map(({ id }) => id);
  const unexplained = checks.filter(
    (check) => !check.causes.some((id) => id === next || others.includes(id)),
  );
  if (next === undefined || pointsOf(unexplained) + MAX_DEDUCTION >= maxCost)
    return { blamed: [], cost: pointsOf(checks) };
  const rest = cheapestBlame(
    checks.filter((check) => !check.causes.includes(next)),
    others,
    maxCost - MAX_DEDUCTION,
  );
  const cost = MAX_DEDUCTION + rest.cost;
  const without = cheapestBlame(checks, others, Math.min(maxCost, cost));
  return without.cost < cost ? without : { blamed: [next, ...rest.blamed], cost };
}

function chargeWrongSteps(
  checks: readonly ChargedCheck[],
  paid: ReadonlySet<string>,
  seed: number,
): Charge[] {
  const seen = checks
    .filter(({ verdict }) => verdict === 'pass')
    .flatMap((check) =>
      check.wrongSteps.map((failure) => ({
        check,
        failure,
        isDangerous: failure.isDangerous === true,
        isPublic: isPublicFailure({ ...check, failure }, seed),
      })),
    )
    .sort(
      (a, b) =>
        Number(b.isDangerous) - Number(a.isDangerous) ||
        Number(a.check.isOptional) - Number(b.check.isOptional) ||
        Number(b.isPublic) - Number(a.isPublic),
    );
  const charges = new Map<string, Charge>();
  const left = new Map<string, number>();
  for (const { check, failure, isDangerous, isPublic } of seen) {
    const { requirement } = failure;
    const points = left.get(check.id) ?? check.points;
    if (requirement === undefined || paid.has(requirement)) continue;
    // Without its run and without a cost, students could not tell it from a warning.
    if (isDangerous && points === 0 && !isPublic) continue;
    const charge = charges.get(requirement) ?? {
      requirement,
      points: 0,
      check: check.id,
      failure,
      shares: new Map(),
    };
    charges.set(requirement, charge);
    const share = isDangerous ? Math.min(points, DANGEROUS_STEP_DEDUCTION - charge.points) : 0;
    if (share > 0) pay(charge, check.id, share);
    left.set(check.id, points - share);
  }
  return [...charges.values()];
}

/** Whether it is a wrong step that is not dangerous and costs nothing. If a stored result charged for such a step, it keeps that cost. */
export function isWarning(
  { points, check, failure }: Deduction,
  { checks }: Pick<Result, 'checks'>,
): boolean {
  const hasPassed = checks.some(({ id, verdict }) => id === check && verdict === 'pass');
  return points === 0 && hasPassed && failure?.isDangerous !== true;
}

function pay(charge: Charge, check: string, points: number): void {
  charge.points += points;
  charge.shares.set(check, (charge.shares.get(check) ?? 0) + points);
}

function pointsOf(checks: readonly ChargedCheck[]): number {
  return checks.reduce((sum, { points }) => sum + points, 0);
}
