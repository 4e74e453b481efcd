/**
 * Tests a lab's checks on code that is known to be right or wrong.
 *
 * `runs/` lists these implementations, plans their checks and judges them. This file collects the results. `faults.ts` and
 * `classes.ts` say what is wrong with them, and `tables.ts` formats them. Other kinds of audit, such as `soak.ts`,
 * use `runs/` directly. So does `changes/`, which alters the code first.
 */
import {
  type Bundles,
  bundleForModes,
  type CheckJob,
  hasFinding,
  inProcess,
  inspectStructure,
  isBlocking,
  type Outcome,
  promisesAllowed,
} from 'harness/runtime';
import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import { canLimit } from '../../judging/points/limit.ts';
import { readReference } from '../lab/mutants.ts';
import { placeOf } from '../lab/private-part.ts';
import { withGroupsJoined } from './runs/groups.ts';
import { type Filter, type Implementation, implementations } from './runs/implementations.ts';
import { bundled, type Entry, judgeMany, type Outcomes } from './runs/judge-many.ts';
import { earnMinPoints } from './runs/min-points.ts';
import type { OutcomeStore } from './runs/outcome-store.ts';
import { decisiveFinding, isBugDesign, isLimitedDesign, likeliestFirst } from './runs/plan.ts';
import { keyOf, readRemembered } from './runs/remembered.ts';
import { scoreOf } from './runs/score-of.ts';
import { unaffectedChecks } from './runs/unaffected.ts';

/** An implementation with the results of the checks. */
export interface Audited extends Implementation {
  readonly outcomes: Outcomes;
  /** Whether the judge stopped early. The points are then those if all skipped checks pass. */
  readonly isPartial: boolean;
  /** The score in a course with the safety limit. */
  readonly points: number;
  readonly pointsBeforeLimit: number;
  /** The score if the skipped checks earn nothing. */
  readonly minPoints: number;
  /** The id of the check that sets the limit, even if the score is lower anyway. */
  readonly limitedBy?: string | undefined;
  /** The id of a public check that shows a broken safety guarantee, outside of optional parts. */
  readonly shownBy?: string | undefined;
  /** The id of the check after which the remaining ones were skipped. */
  readonly settledBy?: string | undefined;
  /** Errors of the structure check, which is not run on mutants. */
  readonly refused: readonly string[];
  /** For a mutant: the first check that failed or saw a wrong step. */
  readonly caught?: { readonly check: ExpectedCheck; readonly outcome: Outcome };
  /** For a mutant: the id of a public check that fails or sees a wrong step, even if a hidden one was first. */
  readonly publicCatch?: string | undefined;
}

export interface AuditOptions {
  /** Run all checks on each mutant and design, not only until its range of points is certain. */
  readonly full?: boolean;
  /**
   * Like `isPointsOnly`, but try the remembered check of each bug first, stop early on trivial submissions and all designs with bugs, skip
   * the checks that a harmless bug can afford to fail, and judge each group of correct designs as one submission.
   */
  readonly isQuick?: boolean;
  /** Find no counterexamples, and judge the reference only if it is included. */
  readonly isPointsOnly?: boolean;
  /** Judge only these implementations, and the reference. */
  readonly includes?: Filter;
  /** The number of judge processes at a time. */
  readonly workers?: number | undefined;
  /** Supplies the outcomes of earlier audits, and keeps the new ones. */
  readonly store?: OutcomeStore;
}

type Planned = Entry & { readonly one: Implementation };
type Judged = Planned & { readonly outcomes: Outcomes };

/** Runs the checks of a lab on all its implementations, many in one judge process. */
export async function audit(
  lab: Lab,
  passAbove: number,
  options: AuditOptions = {},
): Promise<readonly Audited[]> {
  const { includes = () => true, full = false, isQuick = false, workers, store } = options;
  const isPointsOnly = isQuick || options.isPointsOnly === true;
  const remembered = isQuick ? readRemembered(lab) : {};
  const hasRanges = lab.manifest.guarantees !== undefined;
  const mayStopEarly = ({ one }: Planned) =>
    one.kind === 'mutant' ||
    (hasRanges && isLimitedDesign(one)) ||
    (isQuick && (isBugDesign(one) || (hasRanges && one.kind === 'trivial')));
  const reusesOutcomes = hasRanges && !full;
  // These need the outcomes of the reference, so they come after it.
  const isDerived = (entry: Planned) =>
    mayStopEarly(entry) || (reusesOutcomes && entry.one.kind !== 'reference');
  const chosen = implementations(lab).filter(
    (one) => includes(one) || (one.kind === 'reference' && !isPointsOnly),
  );
  const all = isQuick ? withGroupsJoined(lab, chosen) : chosen;
  const planned: Planned[] = [];
  for (const one of all)
    planned.push({ one, bundles: await bundled(lab, placeOf(one), one.files), checks: lab.expected });
  const judge = (entries: readonly Planned[], job: Partial<CheckJob>) =>
    judgeMany(lab, entries, job, workers, store);

  const first = await judge(
    planned.filter((entry) => !isDerived(entry)),
    { skipsExplaining: true, listsCalls: reusesOutcomes, countsSituations: true },
  );
  const reference = first.find(({ one }) => one.kind === 'reference');
  const unchanged = reference?.bundles ?? (await bundled(lab, 'reference', readReference(lab)));
  const sizes: Outcomes = reference?.outcomes ?? new Map();
  const unaffected = reference && reusesOutcomes ? unaffectedChecks(lab, reference) : undefined;
  const plan = (entry: Planned): Planned => {
    const { one, bundles } = entry;
    const known = unaffected?.(bundles);
    if (!mayStopEarly(entry)) return { ...entry, known };
    const checks = likeliestFirst(lab, one, sizes, remembered[keyOf(one)]);
    if (full) return { one, bundles, checks };
    if (hasRanges)
      return { one, bundles, checks, known, stopAt: (check) => decisiveFinding(lab, one, check, isQuick) };
    return { one, bundles: changedOnly(bundles, unchanged), checks, stopAt: () => 'wrong-step' };
  };
  const derived = await judge(planned.filter(isDerived).map(plan), {
    skipsExplaining: hasRanges || isPointsOnly,
  });
  const others = [...first, ...derived.filter((entry) => !mayStopEarly(entry))];
  const stopped = derived.filter(mayStopEarly);
  const harmless = stopped.filter(({ one }) => isQuick && one.class === 'harmless');
  const bounded = await earnMinPoints(lab, harmless, sizes, workers, store);
  const bugs = stopped.map((entry) => bounded.find(({ one }) => one === entry.one) ?? entry);

  // A range can take many failures, and only the first needs a counterexample.
  const reported = bugs.filter(({ one }) => one.kind === 'mutant' && !isPointsOnly);
  const catching = reported.map((entry) => ({ ...entry, checks: flawedChecks(entry).slice(0, 1) }));
  const explained = hasRanges ? await judge(catching, {}) : catching;
  const rechecked = await judge(reported.flatMap(skippedPublicChecks), { skipsExplaining: true });
  const publicCatchOf = ({ one }: Judged): string | undefined =>
    [...bugs, ...rechecked]
      .filter((entry) => entry.one === one)
      .flatMap(flawedChecks)
      .find(({ hidden }) => !hidden)?.id;
  return Promise.all(
    [...others, ...bugs].map(async (judged) => ({
      ...judged.one,
      publicCatch: publicCatchOf(judged),
      ...pointsOf(lab, judged, passAbove),
      ...(await inspect(
        lab,
        judged.one,
        explained.find(({ one }) => one === judged.one),
      )),
    })),
  );
}

/** Removes the bundles that a mutant doesn't change: their checks would have the same results as for the reference. */
function changedOnly(bundles: Bundles, reference: Bundles): Bundles {
  return new Map([...bundles].filter(([mode, { code }]) => code !== reference.get(mode)?.code));
}

/** A hidden check can end the judging of a mutant before the public ones have had their turn. */
function skippedPublicChecks(judged: Judged): Planned[] {
  if (flawedChecks(judged).some(({ hidden }) => !hidden)) return [];
  const checks = judged.checks.filter(({ id, hidden }) => !hidden && !judged.outcomes.has(id));
  return [{ ...judged, checks, stopAt: () => 'wrong-step' }];
}

function flawedChecks(judged: Judged): readonly ExpectedCheck[] {
  return checksWith(judged, () => 'wrong-step');
}

function checksWith({ checks, outcomes }: Judged, findingOf: Entry['stopAt']): readonly ExpectedCheck[] {
  return checks.filter((check) => {
    const [outcome, finding] = [outcomes.get(check.id), findingOf?.(check)];
    return outcome !== undefined && finding !== undefined && hasFinding(outcome, finding);
  });
}

function pointsOf(
  lab: Lab,
  judged: Judged,
  passAbove: number,
): Omit<Audited, keyof Implementation | 'refused'> {
  const { outcomes } = judged;
  const settledBy = checksWith(judged, judged.stopAt)[0]?.id;
  const isPartial = outcomes.size < lab.expected.length && settledBy !== undefined;
  const skipped = lab.expected
    .filter(({ id }) => isPartial && !outcomes.has(id))
    .map(({ id }): Outcome => ({ id, verdict: 'pass', runs: 0, ms: 0, output: '' }));
  const {
    points,
    pointsBeforeLimit = points,
    limit,
  } = scoreOf(lab, [...outcomes.values(), ...skipped], passAbove);
  const [shown] = checksWith(judged, (check) => (canLimit(lab, check) ? 'unsafe' : undefined));
  return {
    outcomes,
    isPartial,
    points,
    pointsBeforeLimit,
    minPoints: scoreOf(lab, outcomes.values(), passAbove).points,
    limitedBy: limit?.check,
    shownBy: shown?.id,
    settledBy,
  };
}

async function inspect(
  lab: Lab,
  one: Implementation,
  explained: Judged | undefined,
): Promise<Pick<Audited, 'refused' | 'caught'>> {
  if (one.kind !== 'mutant') {
    const bundles = lab.manifest.promises && (await bundleForModes(one.files, lab.manifest));
    const { errors } = await inspectStructure(one.files, {
      allowPromises: promisesAllowed(lab.manifest, bundles),
      inProcess: inProcess(lab.manifest),
    });
    return {
      refused: errors.filter(isBlocking).map(({ path, line, message }) => `${path}:${line} ${message}`),
    };
  }
  const check = explained?.checks[0];
  const outcome = check && explained?.outcomes.get(check.id);
  if (check === undefined || outcome === undefined) return { refused: [] };
  return { refused: [], caught: { check, outcome } };
}
