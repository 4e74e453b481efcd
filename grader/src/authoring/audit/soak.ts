import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import { type Filter, implementations, isCorrect } from './implementations.ts';
import { bundled, type Entry, judgeMany, WORKERS } from './judge-many.ts';

/** A check that fails on a correct implementation, or sees a wrong step. */
interface FalsePositive {
  readonly name: string;
  readonly check: string;
  readonly seed: number | undefined;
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
export const RUNS_EACH = 10;
const SEEDS_AT_ONCE = 25;

interface SoakOptions {
  /** Chooses the correct implementations besides the reference. By default: the variants. */
  readonly includes?: Filter | undefined;
  readonly workers?: number | undefined;
  readonly onProgress?: (done: number) => void;
}

/** Runs the property-based checks on correct implementations with these seeds, in order. */
export async function soak(
  lab: Lab,
  seeds: readonly number[],
  { includes = ({ kind }) => kind !== 'design', workers = WORKERS, onProgress = () => {} }: SoakOptions = {},
): Promise<SoakResult> {
  const correct = implementations(lab).filter(
    (one) => one.kind === 'reference' || (isCorrect(one) && includes(one)),
  );
  const checks = lab.expected.filter(({ kind }) => kind === 'property');
  if (checks.length === 0) throw new Error(`no check of ${lab.manifest.id} depends on a seed`);
  const entries: (Entry & { readonly name: string })[] = [];
  for (const { name, files } of correct)
    entries.push({ name, checks, bundles: await bundled(lab, name, files) });
  const chunks: number[][] = [];
  for (let at = 0; at < seeds.length; at += SEEDS_AT_ONCE) chunks.push(seeds.slice(at, at + SEEDS_AT_ONCE));
  const falsePositives: FalsePositive[] = [];
  let runs = 0;
  let done = 0;
  const worker = async () => {
    for (let chunk = chunks.shift(); chunk !== undefined; chunk = chunks.shift()) {
      const job = { seeds: chunk, maxRuns: RUNS_EACH, skipsExplaining: true };
      for (const { name, outcomes } of await judgeMany(lab, entries, job, 1)) {
        for (const [check, outcome] of outcomes) {
          runs += outcome.runs;
          const failure = outcome.failure ?? outcome.wrongSteps?.[0];
          if (outcome.verdict === 'pass' && failure === undefined) continue;
          const message = failure?.message ?? outcome.reason ?? outcome.verdict;
          falsePositives.push({ name, check, seed: failure?.seed, message });
        }
      }
      done += chunk.length;
      onProgress(done);
    }
  };
  await Promise.all(Array.from({ length: workers }, worker));
  return { checks, implementations: correct.length, runs, falsePositives };
}
