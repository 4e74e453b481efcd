/** The searches beyond a check's usual runs. They look only for broken safety guarantees. */
import { type CheckJob, hasFinding, type Judgement, type Outcome } from 'harness/core';
import type { ExpectedCheck, JudgedLab } from '../../course/catalogue.ts';
import { DEFAULT_SEARCH_FACTOR } from '../../course/policy/search-factor.ts';
import { canLimit, includesSafety, isDangerous, isLimiting, isUnsafe } from '../points/limit.ts';
import { positionOf } from '../points/next-failure.ts';
import { merge } from './public-first.ts';

/** Runs some checks of a submission. `amend` turns an outcome into that of the check so far. */
export type Run = (changes: Partial<CheckJob>, amend?: (outcome: Outcome) => Outcome) => Promise<Judgement>;

type Lab = Pick<JudgedLab, 'manifest'>;

/** The steps of all public checks, with their searches. So `--check` takes at most three times as long as for the reference of Labs 4 to 6, unless runs get stuck. */
const MAX_STEPS = 700_000;
/** Code with many timers uses that up in its usual runs. */
const MIN_SEARCH_STEPS = 150_000;

/** The job that makes the runs of these checks `factor` times in all, until one shows harm in a required part. Public checks come first. */
export function searchJob(
  lab: Lab,
  checks: readonly ExpectedCheck[],
  factor: number,
): Partial<CheckJob> & Pick<CheckJob, 'ids'> {
  const isRequired = (check: ExpectedCheck): boolean => canLimit(lab, { ...check, hidden: false });
  const ordered = checks.toSorted(
    (a, b) =>
      Number(isRequired(b)) - Number(isRequired(a)) ||
      Number(a.hidden) - Number(b.hidden) ||
      positionOf(a, lab.manifest) - positionOf(b, lab.manifest) ||
      Number(a.id > b.id) - Number(a.id < b.id),
  );
  return {
    ids: ordered.map(({ id }) => id),
    stopAt: Object.fromEntries(ordered.filter(isRequired).map(({ id }) => [id, 'unsafe'])),
    extraRounds: factor - 1,
    seeksOnlyHarm: true,
    defersShrinking: false,
  };
}

/**
 * If the score isn't limited, but a public run had a dangerous step, or harm that an optional part pays for, the checks that can limit the
 * score make more runs. The first call must have all public checks, with the public seed.
 */
export function searchingLonger(lab: Lab, checks: readonly ExpectedCheck[], first: Run, more: Run): Run {
  let isPublic = true;
  return async (changes, amend = (outcome) => outcome) => {
    const judged = await first(changes, amend);
    if (!isPublic) return judged;
    isPublic = false;
    const seen = checks.flatMap((check) => {
      const outcome = judged.outcomes.find(({ id }) => id === check.id);
      return check.hidden || outcome === undefined ? [] : [{ check, outcome, steps: outcome.newSteps ?? 0 }];
    });
    const required = seen.filter(({ check }) => canLimit(lab, check));
    const random = required.filter(({ check, steps }) => check.kind === 'property' && steps > 0);
    if (random.length === 0 || !isSuspicious(lab, seen)) return judged;

    const stepsOf = (some: typeof seen): number => some.reduce((sum, { steps }) => sum + steps, 0);
    const share = Math.max(MIN_SEARCH_STEPS, MAX_STEPS - stepsOf(seen)) / stepsOf(random);
    const job = searchJob(
      lab,
      random.map(({ check }) => check),
      DEFAULT_SEARCH_FACTOR,
    );
    const maxStepsOf = Object.fromEntries(
      random.map(({ check, steps }) => [check.id, Math.ceil(steps * share)]),
    );
    const ifHarmful = (outcome: Outcome): Outcome =>
      hasFinding(outcome, 'unsafe')
        ? outcome
        : (judged.outcomes.find(({ id }) => id === outcome.id) ?? outcome);
    const found = await more({ ...changes, ...job, maxStepsOf }, (outcome) => amend(ifHarmful(outcome)));
    const harm = found.outcomes.filter((outcome) => hasFinding(outcome, 'unsafe'));
    return merge(judged, { ...found, outcomes: harm.slice(0, 1) });
  };
}

function isSuspicious(lab: Lab, seen: readonly { check: ExpectedCheck; outcome: Outcome }[]): boolean {
  const isStuck = (part: string): boolean =>
    seen.some(
      ({ check, outcome }) =>
        check.part === part && check.isBasic && outcome.verdict === 'fail' && !isUnsafe(outcome),
    );
  return (
    !seen.some(({ check, outcome }) => isLimiting(lab, check, outcome)) &&
    seen.some(({ check, outcome }) => {
      const shown = [outcome.failure ?? [], outcome.wrongSteps ?? []].flat();
      const hasDanger = includesSafety(lab, outcome.endangered) || shown.some((one) => isDangerous(lab, one));
      return (canLimit(lab, check) && hasDanger) || (isUnsafe(outcome) && !isStuck(check.part));
    })
  );
}
