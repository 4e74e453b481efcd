/** Turns the purpose of a check into its plan. Each purpose starts from `usualPlan`, and changes only the fields that differ. */
import type { ExpectedCheck, JudgedLab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { DEFAULT_SEARCH_FACTOR, searchFactorOf } from '../../course/policy/search-factor.ts';
import { hasGuarantees } from '../points/score.ts';
import { shownReplay } from '../result/saved-runs.ts';
import { checkOfFailure, chooseChecks, withCurrentCheck } from './choose-checks.ts';
import type { Plan, Runs, ScoredRuns } from './plan.ts';
import type {
  Asked,
  FindFailure,
  Official,
  OwnTests,
  Purpose,
  ReplayFailure,
  StudentCheck,
} from './purpose.ts';

type Rules = Pick<Course, 'safetyLimit' | 'suggestEdits' | 'searchFactor' | 'isSelfStudy'>;

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

/** A plan that is still being written. */
type Draft<R extends Runs = ScoredRuns> = { [Part in Exclude<keyof Plan, 'runs'>]: Writable<Plan[Part]> } & {
  runs: Writable<R>;
};

const MAX_WORKERS = 2;
/** A complete exploration can collect garbage for seconds. */
const DEEP_CPU_LIMIT_MS = 60_000;
/** A complete exploration keeps many worlds in memory. */
const DEEP_HEAP_MIB = 8192;

/** A pure function. Throws `UsageError` if the purpose names no check of the lab. */
export function planCheck(lab: JudgedLab, rules: Rules, purpose: Purpose): Plan {
  switch (purpose.type) {
    case 'check':
    case 'find':
    case 'replay':
      return planAsked(lab, rules, purpose);
    case 'debugger':
      return inDebugger(planAsked(lab, rules, purpose.of), purpose.address);
    case 'ci':
      return planCi(lab, rules);
    case 'own-tests':
      return planOwnTests(lab, rules, purpose);
    case 'demo':
      return planDemo(lab, rules);
    case 'official':
      return planOfficial(lab, rules, purpose);
  }
}

/** One round with the public seed, for a user who is waiting. Nothing is remembered. */
function usualPlan(lab: JudgedLab, rules: Rules, checks: readonly ExpectedCheck[] = lab.expected): Draft {
  const { seed, processes } = lab.manifest;
  const safetyLimit = rules.safetyLimit === true;
  const isSimulated = processes === undefined;
  // Code that fails a basic scenario isn't limited without a course, so the search for harm must go on.
  const isThrifty = safetyLimit && isSimulated && !rules.isSelfStudy;
  const phases = { isThrifty, mayGoLonger: isSimulated, isPublicFirst: false };
  return {
    notes: [],
    loading: { lab, own: undefined, allowsBreakpoints: false },
    judges: {
      lab,
      checks,
      job: { seeds: [seed], remembersLoops: true, failsSilence: true, prints: 'failures' },
      supervisor: {},
      patience: 1,
      maxWorkers: MAX_WORKERS,
      isLong: false,
      isSequential: false,
    },
    runs: {
      type: 'scored',
      extraRounds: 0,
      freshSeedCount: 0,
      first: undefined,
      defersShrinking: false,
      phases: hasGuarantees(lab) ? phases : undefined,
    },
    scoring: { checks, seed, safetyLimit, only: undefined, unofficial: [] },
    explaining: { followsFailure: true, isDrawn: false, suggestEdits: rules.suggestEdits === true },
    memory: { failures: { type: 'none' }, history: 'none' },
  };
}

function planAsked(lab: JudgedLab, rules: Rules, purpose: Asked): Draft<Runs> {
  if (purpose.type === 'check') return planStudentCheck(lab, rules, purpose);
  return purpose.type === 'find' ? planFind(lab, rules, purpose) : planReplay(lab, rules, purpose);
}

function planStudentCheck(lab: JudgedLab, rules: Rules, purpose: StudentCheck): Draft {
  const { only, seed, isDeep, own, first, freshSeedCount = 0 } = purpose;
  const plan = usualPlan(lab, rules, chooseChecks(lab, only));
  if (only !== undefined) markAsSelection(plan, only);
  if (isDeep) goDeep(plan, rules);
  serveStudent(plan, { ...purpose, shrinksAll: purpose.shrinksAll || isDeep });
  if (seed !== undefined) useSeed(plan, seed);
  plan.runs.first = first;
  plan.runs.freshSeedCount = freshSeedCount;
  if (freshSeedCount > 0) plan.judges.isLong = true;
  // With other runs than last time, a new failure need not come from the edit.
  if (!isDeep && own === undefined && seed === undefined) plan.memory.history = 'compare';
  return plan;
}

function planFind(lab: JudgedLab, rules: Rules, purpose: FindFailure): Draft {
  const { check } = purpose;
  const checks = lab.expected.filter(({ id }) => check === undefined || id === check);
  const plan = usualPlan(lab, rules, checks);
  if (check !== undefined) markAsSelection(plan, check);
  serveStudent(plan, purpose);
  return plan;
}

function planReplay(lab: JudgedLab, rules: Rules, purpose: ReplayFailure): Draft<Runs> {
  const failure = withCurrentCheck(lab, purpose.failure);
  const plan = usualPlan(lab, rules, [checkOfFailure(lab, failure)]);
  serveStudent(plan, purpose);
  plan.memory.failures = { type: 'replayed', failure };
  plan.scoring.only = failure.check;
  // One repeated run says nothing about the score of the lab.
  plan.scoring.safetyLimit = false;
  markAsUnofficial(plan, 'only a saved failure was repeated');
  return { ...plan, runs: { type: 'saved', failure } };
}

function planCi(lab: JudgedLab, rules: Rules): Plan {
  const plan = usualPlan(lab, rules);
  plan.memory.failures = { type: 'all' };
  plan.explaining.isDrawn = true;
  return plan;
}

function planOwnTests(lab: JudgedLab, rules: Rules, { ids, seed, showsPrints }: OwnTests): Plan {
  const checks = lab.expected.filter(({ id }) => ids.includes(id));
  const plan = usualPlan(lab, rules, checks);
  if (seed !== undefined) useSeed(plan, seed);
  if (showsPrints) plan.judges.job.prints = 'all';
  plan.explaining.isDrawn = true;
  return plan;
}

function planDemo(lab: JudgedLab, rules: Rules): Plan {
  const plan = usualPlan(lab, { ...rules, safetyLimit: true });
  plan.runs.defersShrinking = true;
  return plan;
}

/** No user is waiting, so the judge makes no guess about loops or silence. A check that times out is inconclusive, and the caller retries it with more patience. */
function planOfficial(lab: JudgedLab, rules: Rules, purpose: Official): Plan {
  const { seeds, seedsOf, launcher, patience, workers, heapMiB, searchFactor } = purpose;
  const isRetry = patience > 1;
  const plan = usualPlan(lab, rules);
  plan.judges.job = { seeds, seedsOf, launcher, isAlone: isRetry };
  plan.judges.supervisor = {
    confirm: 'none',
    isSeparate: isRetry,
    ...(heapMiB !== undefined && { heapMiB }),
  };
  plan.judges.patience = patience;
  plan.judges.maxWorkers = workers;
  plan.judges.isSequential = isRetry;
  plan.scoring.seed = seeds[0] ?? 0;
  if (searchFactor !== undefined) {
    plan.judges.maxWorkers = 1;
    plan.explaining.followsFailure = false;
    return { ...plan, runs: { type: 'harm', factor: searchFactor } };
  }
  const { phases } = plan.runs;
  // With real processes, each phase has a jail of its own, which the caller starts.
  const hasPhasesHere = phases !== undefined && lab.manifest.processes === undefined;
  plan.runs.phases = hasPhasesHere ? { ...phases, mayGoLonger: !isRetry, isPublicFirst: true } : undefined;
  return plan;
}

/** Each new process would wait for another debugger, so as few as possible start, one at a time. They have no limits, and nothing is remembered. */
function inDebugger(plan: Draft<Runs>, address: string): Plan {
  const { runs, judges } = plan;
  plan.loading.allowsBreakpoints = true;
  judges.job = { ...judges.job, locked: false, prints: undefined };
  judges.supervisor = { ...judges.supervisor, inspect: address, confirm: 'none' };
  judges.maxWorkers = 1;
  judges.isSequential = true;
  plan.scoring.unofficial = ['it ran in the debugger, without limits', ...plan.scoring.unofficial];
  plan.explaining = { ...plan.explaining, followsFailure: false, isDrawn: false };
  plan.memory = { failures: { type: 'none' }, history: 'none' };
  if (runs.type === 'scored') {
    const extraRounds = runs.phases === undefined ? runs.extraRounds : 0;
    plan.runs = { ...runs, extraRounds, defersShrinking: false, phases: undefined };
  } else if (runs.type === 'saved') {
    const { failure } = runs;
    plan.runs = { type: 'shown', failure };
    if (shownReplay(failure, checkOfFailure(judges.lab, failure).kind) === undefined)
      plan.notes.push(`this failure has no single run to repeat, so all of ${failure.check} runs.`);
  }
  return plan;
}

/** A student's own command remembers its failures, and draws them. */
function serveStudent(plan: Draft, { own, showsPrints, samplesPrints, shrinksAll }: Asked): void {
  plan.memory = { failures: { type: 'all' }, history: 'read' };
  plan.explaining.isDrawn = true;
  plan.runs.defersShrinking = !shrinksAll;
  if (showsPrints) plan.judges.job.prints = 'all';
  else if (samplesPrints) plan.judges.job.prints = 'samples';
  plan.loading.own = own;
  if (own !== undefined) markAsUnofficial(plan, 'it used your own solution of the earlier lab');
}

/** Makes as many rounds as official grading does with the public seed, all in one phase. */
function goDeep(plan: Draft, rules: Rules): void {
  const { judges, runs } = plan;
  runs.extraRounds = Math.max(DEFAULT_SEARCH_FACTOR, searchFactorOf(rules)) - 1;
  runs.phases &&= { ...runs.phases, isThrifty: false, mayGoLonger: false };
  judges.job = { ...judges.job, deep: true, limitMs: DEEP_CPU_LIMIT_MS };
  judges.supervisor = { heapMiB: DEEP_HEAP_MIB };
  judges.isLong = true;
  markAsUnofficial(plan, 'it searched longer than a plain --check');
}

function useSeed(plan: Draft, seed: number): void {
  if (seed !== plan.scoring.seed) markAsUnofficial(plan, `it used another seed than ${plan.scoring.seed}`);
  plan.judges.job.seeds = [seed];
  plan.scoring.seed = seed;
}

function markAsSelection(plan: Draft, only: string): void {
  plan.scoring.only = only;
  markAsUnofficial(plan, 'only some checks were run');
}

function markAsUnofficial({ scoring }: Draft, reason: string): void {
  scoring.unofficial = [...scoring.unofficial, reason];
}
