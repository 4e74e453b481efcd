/** Looks for runs in which the checks accuse safe code. */
import type { CheckJob, Outcome, Replay } from 'harness/runtime';
import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import { type Filter, type Implementation, implementations, isCorrect } from './runs/implementations.ts';
import { bundled, type Entry, judgeMany, WORKERS } from './runs/judge-many.ts';
import { likeliestFirst } from './runs/plan.ts';

/** A check that fails on a correct implementation, or sees a wrong step. */
interface FalsePositive {
  readonly name: string;
  readonly check: string;
  /** Absent for the run of another submission. */
  readonly seed: number | undefined;
  readonly isWrongStep: boolean;
  readonly message: string;
}

interface SoakResult {
  readonly checks: readonly ExpectedCheck[];
  readonly implementations: number;
  /** The total number of runs. */
  readonly runs: number;
  readonly falsePositives: readonly FalsePositive[];
}

/** Runs of each check per seed. More seeds find more than more runs with the same seed. */
const RUNS_EACH = 10;
/** A design shares most of its code with a solution. */
const RUNS_OF_DESIGNS = 3;
const SEEDS_AT_ONCE = 25;
/** A bug is tried on so many checks. */
const MAX_CHECKS_OF_BUG = 4;

interface SoakOptions {
  /** Chooses the implementations besides the reference. By default: all. */
  readonly includes?: Filter | undefined;
  readonly workers?: number | undefined;
  readonly onProgress?: (done: number) => void;
}

type Named = Entry & { readonly one: Implementation };

/** Runs the property-based checks on safe implementations with these seeds, in order. */
export async function soak(
  lab: Lab,
  seeds: readonly number[],
  { includes = () => true, workers = WORKERS, onProgress = () => {} }: SoakOptions = {},
): Promise<SoakResult> {
  const checks = randomChecks(lab);
  const entries = await safeEntries(lab, includes, checks);
  const chunks: number[][] = [];
  for (let at = 0; at < seeds.length; at += SEEDS_AT_ONCE) chunks.push(seeds.slice(at, at + SEEDS_AT_ONCE));
  const judged: Judged[] = [];
  let done = 0;
  const worker = async () => {
    for (let chunk = chunks.shift(); chunk !== undefined; chunk = chunks.shift()) {
      for (const isDesign of [false, true]) {
        const job = { seeds: chunk, maxRuns: isDesign ? RUNS_OF_DESIGNS : RUNS_EACH };
        const some = entries.filter(({ one }) => (one.kind === 'design') === isDesign);
        judged.push(...(await judgeSafe(lab, some, job, 1)));
      }
      done += chunk.length;
      onProgress(done);
    }
  };
  await Promise.all(Array.from({ length: workers }, worker));
  return { checks, implementations: entries.length, ...tally(judged) };
}

/** Students replay a failure after they have fixed it. So the runs in which seeded bugs fail are repeated on the safe implementations. */
export async function soakWithFailures(
  lab: Lab,
  { includes = () => true, workers }: SoakOptions = {},
): Promise<Pick<SoakResult, 'runs' | 'falsePositives'> & { readonly failures: number }> {
  const random = randomChecks(lab).filter(({ hidden }) => !hidden);
  const [reference] = await judgeSafe(lab, await safeEntries(lab, () => false, random), { maxRuns: 1 }, 1);
  const simulated = random.filter(({ id }) => reference?.outcomes.get(id)?.steps !== undefined);
  const bugs: Entry[] = [];
  for (const one of implementations(lab)) {
    if (isSafe(one) || (one.kind !== 'mutant' && one.kind !== 'design') || !includes(one)) continue;
    const checks = likeliestFirst({ ...lab, expected: simulated }, one, new Map()).slice(
      0,
      MAX_CHECKS_OF_BUG,
    );
    bugs.push({ checks, bundles: await bundled(lab, one.name, one.files), stopAt: () => 'wrong-step' });
  }
  const replays: Record<string, Replay[]> = {};
  for (const { outcomes } of await judgeMany(lab, bugs, {}, workers)) {
    for (const { id, failure, wrongSteps = [] } of outcomes.values()) {
      const { values, drawn = values } = (failure ?? wrongSteps[0])?.replay ?? {};
      if (drawn !== undefined)
        replays[id] = [...(replays[id] ?? []), { values: drawn, lost: [], stopAtViolation: false }];
    }
  }
  const entries = await safeEntries(
    lab,
    includes,
    simulated.filter(({ id }) => id in replays),
  );
  return {
    failures: Object.values(replays).flat().length,
    ...tally(await judgeSafe(lab, entries, { replays }, workers)),
  };
}

function randomChecks(lab: Lab): readonly ExpectedCheck[] {
  const checks = lab.expected.filter(({ kind }) => kind === 'property');
  if (checks.length === 0) throw new Error(`no check of ${lab.manifest.id} depends on a seed`);
  return checks;
}

function isSafe(one: Implementation): boolean {
  return isCorrect(one) || one.class === 'safe-design';
}

async function safeEntries(
  lab: Lab,
  includes: Filter,
  checks: readonly ExpectedCheck[],
): Promise<readonly Named[]> {
  const entries: Named[] = [];
  for (const one of implementations(lab))
    if (one.kind === 'reference' || (isSafe(one) && includes(one)))
      entries.push({ one, checks, bundles: await bundled(lab, one.name, one.files) });
  return entries;
}

type Judged = Named & { readonly outcomes: ReadonlyMap<string, Outcome> };

/** The search for harm would go on from each wrong step of a safe design. */
function judgeSafe(
  lab: Lab,
  entries: readonly Named[],
  job: Partial<CheckJob>,
  workers: number | undefined,
): Promise<Judged[]> {
  return judgeMany(lab, entries, { ...job, skipsExplaining: true, defersSearch: true }, workers);
}

function tally(judged: readonly Judged[]): Pick<SoakResult, 'runs' | 'falsePositives'> {
  const all = judged.flatMap(({ one, outcomes }) =>
    [...outcomes.values()].map((outcome) => ({ one, outcome })),
  );
  return {
    runs: all.reduce((sum, { outcome }) => sum + outcome.runs, 0),
    falsePositives: all.flatMap(({ one, outcome }) => accusations(one, outcome)),
  };
}

/** A safe design may break a requirement, but no guarantee. */
function accusations(
  one: Implementation,
  { id: check, verdict, failure, reason, wrongSteps = [] }: Outcome,
): FalsePositive[] {
  const { name } = one;
  if (!isCorrect(one) && failure?.guarantee === undefined) return [];
  if (verdict !== 'pass')
    return [
      {
        name,
        check,
        seed: failure?.seed,
        isWrongStep: false,
        message: failure?.message ?? reason ?? verdict,
      },
    ];
  return wrongSteps.map(({ seed, message, run }) => ({
    ...{ name, check, seed, isWrongStep: true },
    message: run?.firstViolation ? `node ${run.firstViolation.node} ${run.firstViolation.text}` : message,
  }));
}
