import { budgetsOf } from 'harness/core';
import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import { highestFailing, type PassMark, type PassTerms, passes } from '../../course/policy/pass-mark.ts';
import { sum } from '../../course/stages.ts';
import type { ReportedOutcome } from '../result/judging-records.ts';
import type { CheckFailure, CheckResult, Reason, Result } from '../result/schema.ts';
import { type ChargedCheck, type Deducted, deduct } from './deductions.ts';
import {
  blamedPart,
  isAboutRequiredPart,
  isDangerous,
  isUnsafe,
  isUnwritten,
  reasonToForfeit,
  reasonToLimit,
} from './limit.ts';
import { turnOf } from './next-failure.ts';

export type Score = Pick<
  Result,
  | 'points'
  | 'pointsBeforeLimit'
  | 'safetyLimit'
  | 'limit'
  | 'deductions'
  | 'of'
  | 'hiddenNotRun'
  | 'outlook'
  | 'provisional'
  | 'parts'
  | 'stages'
  | 'checks'
  | 'flags'
  | 'scope'
>;

/** The findings of the judge processes. */
interface Findings {
  readonly outcomes: readonly ReportedOutcome[];
  readonly declared: readonly string[];
}

interface ScoringRules extends PassTerms {
  readonly safetyLimit?: boolean | undefined;
  /** Failures with other seeds never limit the score. By default, the public seed of the lab. */
  readonly seed?: number | undefined;
}

/**
 * Computes points from outcomes. An expected check earns its points if it passes. Missing, duplicate and
 * unknown checks earn nothing and are flagged. A lab with guarantees also has deductions, forfeited parts and
 * the limit. `chosen`: the checks in scope.
 */
export function score(
  lab: Pick<Lab, 'manifest' | 'expected' | 'requirements' | 'staff' | 'hiddenPoints'>,
  chosen: readonly ExpectedCheck[],
  findings: Findings | undefined,
  { safetyLimit = false, seed = lab.manifest.seed, ...mark }: ScoringRules,
): Score {
  const { parts, stages } = lab.manifest;
  const declaredTimes = countDeclared(findings?.declared ?? []);
  const chosenIds = new Set(chosen.map((check) => check.id));
  const counting = new Set(chosen.filter(({ bonus }) => !bonus).map(({ id }) => id));
  const judged = lab.expected.map((check): ChargedCheck => {
    const isOptional = parts.some(({ id, isOptional }) => id === check.part && isOptional === true);
    const unjudged: ChargedCheck = {
      ...check,
      isOptional,
      verdict: 'not-run',
      earned: 0,
      runs: 0,
      ms: 0,
      output: '',
      wrongSteps: [],
    };
    if (findings === undefined || !chosenIds.has(check.id)) return unjudged;
    const outcome = findings.outcomes.findLast(({ id }) => id === check.id);
    return withOutcome(unjudged, outcome, declaredTimes.get(check.id) ?? 0, lab);
  });
  const weighed = hasGuarantees(lab)
    ? weigh(
        judged.filter(({ id }) => counting.has(id)),
        seed,
        lab,
      )
    : undefined;
  const checks = judged.map(
    ({ requires: _, wrongSteps: __, isOptional: ___, failsWithoutPart: ____, ...check }): CheckResult => ({
      ...check,
      ...(weighed?.forfeits.has(check.part) ? { earned: 0 } : weighed?.charged.get(check.id)),
    }),
  );
  const counted = checks.filter(({ id }) => counting.has(id));
  const { points: pointsBeforeLimit, of } = totalOf(counted);
  const limit = safetyLimit && weighed?.limit ? limitFor(weighed.limit, checks, mark) : undefined;
  const points = Math.min(pointsBeforeLimit, limit?.points ?? pointsBeforeLimit);
  const hiddenNotRun = lab.staff ? 0 : lab.hiddenPoints;
  return {
    points,
    ...(weighed && { pointsBeforeLimit, safetyLimit, deductions: weighed.deductions }),
    ...(limit && { limit }),
    of,
    hiddenNotRun,
    scope: lab.staff ? 'all' : 'public',
    outlook: limit && hiddenNotRun > 0 ? 'out-of-reach' : outlookOf(points, hiddenNotRun, mark),
    provisional: counted.some(({ verdict, cause }) => verdict === 'inconclusive' && cause !== 'search'),
    parts: parts.map(({ id, title, bonus, isOptional }) => ({
      id,
      title,
      ...totalOf(checks.filter((check) => check.part === id && chosenIds.has(check.id))),
      ...(bonus === true ? { bonus } : {}),
      ...(isOptional === true ? { isOptional } : {}),
      ...(weighed?.forfeits.has(id) && { forfeited: weighed.forfeits.get(id) }),
    })),
    ...(stages !== undefined &&
      stages.length > 0 && {
        stages: stages.map(({ id, title }) => ({
          id,
          title,
          ...totalOf(counted.filter(({ stage }) => stage === id)),
        })),
      }),
    checks,
    flags: findings === undefined ? [] : declarationFlags(chosen, declaredTimes),
  };
}

/** The limit without a course, which is that of the default course. One point below a learner's mark of 100 would look finished. */
const SELF_STUDY_LIMIT = 60;

/** A course keeps code below its pass mark. A learner has no mark to miss, so only unsafe code is limited. */
function limitFor(reason: Reason, checks: readonly CheckResult[], terms: PassTerms): Result['limit'] {
  if (!terms.isSelfStudy) return { points: highestFailing(terms), ...reason };
  const isHarm = checks.some((check) => check.id === reason.check && isUnsafe(check));
  return isHarm ? { points: SELF_STUDY_LIMIT, ...reason } : undefined;
}

/** Whether the lab is scored by outcomes. Otherwise each check earns all of its points or none. */
export function hasGuarantees({ manifest }: Pick<Lab, 'manifest'>): boolean {
  return (manifest.guarantees?.length ?? 0) > 0;
}

/** How bad the failures of a submission are. */
interface Weighed extends Deducted {
  readonly limit: Reason | undefined;
  /** By part. */
  readonly forfeits: ReadonlyMap<string, Reason>;
}

function weigh(checks: readonly ChargedCheck[], seed: number, lab: Pick<Lab, 'manifest'>): Weighed {
  const forfeits = new Map<string, Reason>();
  for (const part of new Set(checks.filter(({ isOptional }) => isOptional).map(({ part }) => part))) {
    const reason = reasonToForfeit(
      checks.filter((check) => (blamedPart(check) ?? check.part) === part),
      seed,
    );
    if (reason !== undefined) forfeits.set(part, reason);
  }
  // The harm that a part's feature does elsewhere costs only that part, or trying would get less than leaving it out.
  const excused = checks.filter((check) => forfeits.has(blamedPart(check) ?? '') && !check.failsWithoutPart);
  const outline = { ...lab.manifest, checks };
  const turn = (check: ChargedCheck): number => turnOf({ check, failure: check.failure }, outline);
  const limit = reasonToLimit(
    checks.filter((check) => isAboutRequiredPart(check, lab.manifest)).sort((a, b) => turn(a) - turn(b)),
    seed,
  );
  // The earliest stage that shows a mistake pays for it, because that stage teaches the rule.
  const stages = lab.manifest.stages?.map(({ id }): string | undefined => id) ?? [];
  const { deductions, charged } = deduct(
    checks
      .filter((check) => !forfeits.has(check.part) && !excused.includes(check))
      .sort((a, b) => stages.indexOf(a.stage) - stages.indexOf(b.stage)),
    seed,
    limit === undefined,
  );
  const isUntouched = checks.every((check) => check.earned === 0 && (check.hidden || isUnwritten(check)));
  return {
    limit: isUntouched ? undefined : limit,
    forfeits,
    deductions,
    charged: new Map([...charged, ...excused.map(({ id, points }) => [id, { earned: points }] as const)]),
  };
}

/** `times`: how often the check files declare the check. */
function withOutcome(
  check: ChargedCheck,
  outcome: ReportedOutcome | undefined,
  times: number,
  lab: Pick<Lab, 'manifest' | 'requirements'>,
): ChargedCheck {
  if (times !== 1 || outcome === undefined) {
    const reason =
      times > 1 ? 'declared more than once' : times === 0 ? 'no check file declares it' : 'not run';
    return { ...check, verdict: 'inconclusive', cause: 'not-run', reason };
  }
  const { verdict, runs, ms, output, failure, wrongSteps = [], cause, reason, note } = outcome;
  const rated = (one: CheckFailure, requires: readonly string[]): CheckFailure => ({
    ...withRequirements(one, requires, lab),
    ...(isDangerous(lab, one) && { isDangerous: true }),
  });
  return {
    ...check,
    earned: verdict === 'pass' ? check.points : 0,
    verdict,
    runs,
    failsWithoutPart: outcome.failsWithoutPart,
    ...budgetsOf(outcome),
    ms,
    output,
    wrongSteps: wrongSteps.map((step) => rated(step, [])),
    ...(failure === undefined ? {} : { failure: rated(failure, check.requires) }),
    ...(cause === undefined ? {} : { cause }),
    ...(reason === undefined ? {} : { reason }),
    ...(note === undefined ? {} : { note }),
  };
}

/** Adds the text of the requirement that was broken, or of those that the check `requires`, and last of the one that it `quotes`. */
export function withRequirements(
  failure: CheckFailure,
  requires: readonly string[],
  { requirements }: Pick<Lab, 'requirements'>,
): CheckFailure {
  const broken = failure.requirement === undefined ? requires : [failure.requirement];
  const quoted = requirements.filter(({ id }) => id === failure.quotes && !broken.includes(id));
  if (broken.length + quoted.length === 0) return failure;
  return { ...failure, requirements: [...requirements.filter(({ id }) => broken.includes(id)), ...quoted] };
}

export function totalOf(checks: readonly CheckResult[]): Pick<Result, 'points' | 'of'> {
  return { points: sum(checks.map(({ earned }) => earned)), of: sum(checks.map(({ points }) => points)) };
}

/** Returns whether `points` are enough to pass, if `hiddenNotRun` more points are possible. */
export function outlookOf(points: number, hiddenNotRun: number, mark: PassMark): Result['outlook'] {
  if (hiddenNotRun === 0) return passes(points, mark) ? 'passed' : 'failed';
  if (passes(points, mark)) return 'certain';
  return passes(points + hiddenNotRun, mark) ? 'possible' : 'out-of-reach';
}

function declarationFlags(chosen: readonly ExpectedCheck[], times: ReadonlyMap<string, number>): string[] {
  return chosen.flatMap(({ id }) => {
    const count = times.get(id) ?? 0;
    if (count === 0) return [`check ${id} is in the manifest, but no check file declares it: 0 points`];
    if (count > 1) return [`check ${id} is declared ${count} times: 0 points`];
    return [];
  });
}

function countDeclared(declared: readonly string[]): Map<string, number> {
  const times = new Map<string, number>();
  for (const id of declared) times.set(id, (times.get(id) ?? 0) + 1);
  return times;
}
