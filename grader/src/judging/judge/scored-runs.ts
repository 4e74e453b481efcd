/** Runs the checks that earn points, so that `--check` and official grading agree, and no search is made that the score doesn't need. */
import {
  hasFinding,
  type Judgement,
  KeptJudge,
  type Outcome,
  runChecks,
  type SupervisorOptions,
} from 'harness/core';
import type { ExpectedCheck, JudgedLab } from '../../course/catalogue.ts';
import type { ScoredRuns } from '../plan/plan.ts';
import { canLimit, isGrave, isLimiting } from '../points/limit.ts';
import { positionOf } from '../points/next-failure.ts';
import { type Run, searchingLonger } from './longer-search.ts';
import { merge, publicFirst } from './public-first.ts';
import type { Team } from './teams.ts';

export function runScored(lab: JudgedLab, team: Team, runs: ScoredRuns): Promise<Judgement> {
  const { checks, supervisor } = team;
  const { phases, defersShrinking } = runs;
  // Runs with real processes take real time, so they make no further rounds.
  const extraRounds = team.job.mode === 'processes' ? 0 : runs.extraRounds;
  const job = { ...team.job, extraRounds, defersShrinking };
  if (phases === undefined) return runChecks(job, supervisor);

  const kept = new KeptJudge();
  const run: Run = (changes, amend = (outcome) => outcome) =>
    runChecks(
      { ...job, ...changes },
      {
        ...supervisor,
        kept,
        ...(Object.keys(changes.stopAt ?? {}).length > 0 && { workers: 1 }),
        ...(phases.isPublicFirst
          ? amending(supervisor, amend)
          : { needed: (outcomes) => neededForLimit(lab, checks, outcomes) }),
      },
    );
  const usual = phases.isThrifty ? searchingWhereNeeded(lab, checks, run) : run;
  // With some checks only, the search would find a limit that the whole lab doesn't have.
  const goesLonger = phases.mayGoLonger && checks.length === lab.expected.length;
  const searching = goesLonger ? searchingLonger(lab, checks, usual, run) : usual;
  // The searches go on in the process that made the usual runs. Each phase of official grading has its own.
  const search: Run = (changes, amend) =>
    searching(changes, amend).finally(() => kept.close(supervisor.guardMs));
  if (!phases.isPublicFirst) return search({});
  const ordered = job.ids.flatMap((id) => checks.find((check) => check.id === id) ?? []);
  return publicFirst(ordered, job.seeds, ({ ids, seeds, seedsOf, amend }) =>
    search({ ids, seeds, seedsOf }, amend),
  );
}

/** Reports each outcome as that of all phases so far, because the caller keeps it if the later ones never run. */
function amending(
  { onProgress }: SupervisorOptions,
  amend: (outcome: Outcome) => Outcome,
): Pick<SupervisorOptions, 'onProgress'> {
  return {
    onProgress: (one) => onProgress?.(one.type === 'end' ? { ...one, outcome: amend(one.outcome) } : one),
  };
}

/**
 * Searching on for harm takes most of the time of wrong code. So the checks first run without it. Then they search stage by stage until the
 * score is limited, and in optional parts only if these can still earn points. The first call must have all public checks, with the public seed.
 */
export function searchingWhereNeeded(
  lab: Pick<JudgedLab, 'manifest'>,
  checks: readonly ExpectedCheck[],
  run: Run,
): Run {
  let publicOutcomes: readonly Outcome[] | undefined;
  return async (changes, amend = (outcome) => outcome) => {
    // If the jail is stopped before the search, such a check must not count as passed.
    const asOpen = (outcome: Outcome): Outcome =>
      outcome.needsSearch
        ? { ...outcome, verdict: 'inconclusive', cause: 'not-run', reason: 'not searched for harm' }
        : amend(outcome);
    const first = await run({ ...changes, defersSearch: true }, asOpen);
    const isPublic = publicOutcomes === undefined;
    const known = publicOutcomes ?? first.outcomes;
    const mayLimit = (check: ExpectedCheck): boolean => isPublic && canLimit(lab, check);
    const lost = checks.filter((check) => !check.hidden && known.some((one) => isGrave(check, one)));
    const isLimited = lost.some((check) => known.some((one) => isLimiting(lab, check, one)));
    const wanted = checks
      .filter(({ id }) => first.outcomes.some((one) => one.id === id && one.needsSearch))
      .filter(({ part }) => !isLimited && !lost.some((check) => check.part === part))
      .sort(
        (a, b) =>
          Number(mayLimit(b)) - Number(mayLimit(a)) ||
          positionOf(a, lab.manifest) - positionOf(b, lab.manifest) ||
          Number(a.id > b.id) - Number(a.id < b.id),
      );
    const stopAt = Object.fromEntries(wanted.filter(mayLimit).map(({ id }) => [id, 'unsafe' as const]));
    const ids = wanted.map(({ id }) => id);
    let all = first;
    if (ids.length > 0) {
      const second = await run({ ...changes, ids, stopAt }, amend);
      // What follows the check that limits the score may or may not have run.
      const end = second.outcomes.findIndex((one) => one.id in stopAt && hasFinding(one, 'unsafe'));
      all = merge(first, { ...second, outcomes: second.outcomes.slice(0, end < 0 ? undefined : end + 1) });
    }
    publicOutcomes ??= all.outcomes;
    return all;
  };
}

/** `--check` skips checks after several have ended their process. These must still run: those that can limit the score, until one does. */
export function neededForLimit(
  lab: Pick<JudgedLab, 'manifest'>,
  checks: readonly ExpectedCheck[],
  outcomes: readonly Outcome[],
): string[] {
  const deciding = checks.filter((check) => canLimit(lab, check));
  if (deciding.some((check) => outcomes.some((outcome) => isGrave(check, outcome)))) return [];
  return deciding
    .toSorted((a, b) => Number(b.isBasic === true) - Number(a.isBasic === true))
    .map(({ id }) => id);
}
