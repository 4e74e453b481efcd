/** Makes the runs that the plan asks for, with one team of judge processes for each mode. */
import { type CheckJob, type Judgement, type Outcome, runChecks, type SupervisorOptions } from 'harness/core';
import type { JudgedLab } from '../../course/catalogue.ts';
import type { Bundled } from '../load/load.ts';
import type { Plan, Runs, ScoredRuns } from '../plan/plan.ts';
import type { SavedFailure } from '../result/failure-record.ts';
import type { Progress } from './events.ts';
import {
  type Extra,
  NOTHING,
  repeat,
  repeatOnce,
  searchAgain,
  together,
  tryFresh,
  trySaved,
  verdictOn,
} from './extra-runs.ts';
import { searchJob } from './longer-search.ts';
import { runScored } from './scored-runs.ts';
import { type Team, teamsOf } from './teams.ts';

/** The combined results of all judge processes for a submission. */
export interface Judged extends Judgement {
  /** The results of unscored runs, if there were any. */
  readonly extra?: Extra;
  /** Runs one check again in a new process, with shrinking and with these changes to its job. `signal` replaces that of the check. */
  readonly rerun?: (
    id: string,
    changes?: Partial<CheckJob>,
    signal?: AbortSignal,
  ) => Promise<Outcome | undefined>;
}

type Report = (progress: Progress) => void;

export async function makeRuns(
  bundled: Bundled,
  { judges, runs }: Pick<Plan, 'judges' | 'runs'>,
  saved: readonly SavedFailure[],
  { report, signal }: { readonly report: Report; readonly signal: AbortSignal },
): Promise<Judged> {
  const teams = teamsOf(bundled, judges, signal);
  const run = (team: Team): Promise<Judged> => runTeam(bundled.lab, team, runs, saved, report);
  const judged: Judged[] = [];
  if (judges.isSequential) for (const team of teams) judged.push(await run(team));
  else judged.push(...(await Promise.all(teams.map(run))));
  const extras = judged.flatMap(({ extra }) => extra ?? []);
  return {
    outcomes: judged.flatMap(({ outcomes }) => outcomes),
    // Each team loads all check files, so any of them knows what is declared.
    declared: judged[0]?.declared ?? [],
    starts: judged.reduce((starts, one) => starts + one.starts, 0),
    ...(extras.length > 0 && { extra: together(extras) }),
    rerun: async (id, changes, rerunSignal = signal) => {
      const team = teams.find(({ job }) => job.ids.includes(id));
      if (team === undefined) return undefined;
      const supervisor = { ...team.supervisor, signal: rerunSignal };
      return (await runChecks({ ...team.job, ids: [id], ...changes }, supervisor)).outcomes[0];
    },
  };
}

function runTeam(
  lab: JudgedLab,
  team: Team,
  runs: Runs,
  saved: readonly SavedFailure[],
  report: Report,
): Promise<Judged> {
  const { job, checks } = team;
  switch (runs.type) {
    case 'scored':
      return runScoredAndExtra(lab, team, runs, saved, report);
    case 'harm':
      return runChecks({ ...job, ...searchJob(lab, checks, runs.factor) }, reporting(team, report));
    case 'saved':
      return runSaved(team, runs.failure, report);
    case 'shown':
      return repeatOnce(job, reporting(team, report), runs.failure, checks[0]?.kind);
  }
}

/** The team's supervisor, which here also reports when each check starts and ends. Unscored runs are not reported. */
function reporting({ checks, supervisor }: Team, report: Report): SupervisorOptions {
  const byId = new Map(checks.map((check) => [check.id, check]));
  return {
    ...supervisor,
    onProgress: (progress) => {
      const check = byId.get(progress.type === 'start' ? progress.id : progress.outcome.id);
      if (check === undefined) return;
      if (progress.type === 'start') report({ type: 'started', check });
      else report({ type: 'ended', check, outcome: progress.outcome });
    },
  };
}

/** In this order: the failure that was asked for first, the scored runs, saved failures, new seeds, and searches for saved violations. */
async function runScoredAndExtra(
  lab: JudgedLab,
  team: Team,
  runs: ScoredRuns,
  saved: readonly SavedFailure[],
  report: Report,
): Promise<Judged> {
  const { job, checks, supervisor } = team;
  if (runs.first !== undefined) await reportVerdict(team, runs.first, report);
  const judged = await runScored(lab, { ...team, supervisor: reporting(team, report) }, runs);

  // A new failure replaces the saved one, which a report of only the next failure doesn't show.
  const isReplaced = ({ check }: SavedFailure): boolean =>
    runs.defersShrinking && judged.outcomes.some(({ id, verdict }) => id === check && verdict === 'fail');
  const remaining = saved.filter((one) => !isReplaced(one));
  const replayed = await trySaved(job, supervisor, remaining);
  const random = checks.filter(({ kind }) => kind === 'property');
  const fresh = await tryFresh({ ...job, ids: random.map(({ id }) => id) }, supervisor, runs.freshSeedCount);
  const others = [...replayed.outcomes, ...fresh.outcomes].map(({ outcome }) => outcome);
  const searched = await searchAgain(job, supervisor, saved, random, { scored: judged.outcomes, others });

  const extras = [replayed, fresh, searched];
  return extras.every((extra) => extra === NOTHING) ? judged : { ...judged, extra: together(extras) };
}

async function reportVerdict(team: Team, failure: SavedFailure, report: Report): Promise<void> {
  const check = team.checks.find(({ id }) => id === failure.check);
  if (check === undefined) return;
  const outcome = await verdictOn(team.job, team.supervisor, failure);
  if (outcome !== undefined) report({ type: 'repeated', check, outcome });
}

async function runSaved(team: Team, failure: SavedFailure, report: Report): Promise<Judged> {
  const { job, checks, supervisor } = team;
  const repeated = await repeat(job, reporting(team, report), failure);
  // A scripted check has only one run, so it has nothing else to search.
  const searching = checks.filter(({ kind }) => kind !== 'example');
  const soFar = { scored: [], others: repeated.outcomes };
  const search = await searchAgain(job, supervisor, [failure], searching, soFar);
  if (search === NOTHING) return repeated;
  // Unless the search found another run, the prints of the saved one are of interest.
  const { output = '', isOutdated } = repeated.outcomes[0] ?? {};
  const outcomes = search.outcomes.map(({ outcome }) =>
    outcome.verdict === 'pass' ? { ...outcome, output, isOutdated } : outcome,
  );
  return { ...repeated, outcomes, extra: search };
}
