/** Changes one line of working code so that a short public run goes wrong. This runs the code. */
import {
  bundleSubmission,
  exportsFor,
  LineChange,
  Replay,
  runChecks,
  runJudgeProcess,
  type SourceFile,
  Trace,
} from 'harness/runtime';
import * as z from 'zod';
import type { JudgedLab } from '../course/catalogue.ts';
import { UsageError } from '../usage-error.ts';
import { createJob, GUARD_MS, supervision } from './job.ts';
import { findTypeErrors } from './type-errors.ts';

export const WantedBugs = z.object({
  /** Public checks in the simulator that the code passes. */
  checks: z.array(z.string()).readonly(),
  seed: z.int(),
  /** How many lines to change, and how many others to remove. */
  changes: z.int(),
  removals: z.int(),
  /** Lines with these texts are used last. */
  avoid: z.array(z.string()).readonly(),
});
export type WantedBugs = z.infer<typeof WantedBugs>;

export const PlantedBug = z.object({
  change: LineChange,
  /** It fails with the public seed. */
  check: z.string(),
  /** What goes wrong in the run. */
  why: z.string(),
  trace: Trace,
  replay: Replay.optional(),
});
export type PlantedBug = z.infer<typeof PlantedBug>;

/** A shorter run gives the line away. A longer one is used only if need be, up to `MAX_STEPS`. */
const STEPS = { min: 4, max: 15 };
export const MAX_STEPS = 30;
/** So many are tried for each that is wanted: some don't compile, or have only long runs. */
const SPARE = 3;
/** The failure was seen in one of the first runs. */
const MAX_RUNS = 10;

export function withChange(
  files: readonly SourceFile[],
  { path, line, before, after }: LineChange,
): SourceFile[] {
  return files.map((file) => {
    if (file.path !== path) return file;
    const lines = file.text.split(/\r\n?|\n/);
    return {
      ...file,
      text: lines.with(line - 1, lines[line - 1]?.replace(before, () => after) ?? '').join('\n'),
    };
  });
}

/** Returns fewer bugs than wanted if the code has no more. Each has been compiled and run as source. */
export async function plantBugs(
  lab: Pick<JudgedLab, 'manifest' | 'checks'>,
  files: readonly SourceFile[],
  wanted: WantedBugs,
): Promise<readonly PlantedBug[]> {
  const exports = exportsFor(lab.manifest, 'simulated');
  const { code, map, loads } = await bundleSubmission(files, exports);
  const own = files.filter(({ path }) => !lab.manifest.given.includes(path));
  const sources = Object.fromEntries(own.map(({ path, text }) => [path, text]));
  const plant = {
    ...wanted,
    map,
    sources,
    changes: SPARE * wanted.changes,
    removals: SPARE * wanted.removals,
  };
  const { planted, breakdown } = await runJudgeProcess(
    createJob(lab, 'simulated', code, { plant }),
    supervision(),
    GUARD_MS,
  );
  if (planted === undefined) {
    const subject = breakdown?.cause === 'silence' ? '' : 'the code ';
    throw new UsageError(`No bug could be planted: ${subject}${breakdown?.message}.`);
  }

  const others: Record<string, string> = {};
  for (const [i, { change }] of planted.entries()) {
    const bundle = await bundleSubmission(withChange(files, change), exports);
    if (bundle.problems.length === 0) others[i] = bundle.code;
  }
  const ids = planted.flatMap(({ check }, i) => (i in others ? `${i}/${check}` : []));
  const job = createJob(lab, 'simulated', '', { others, ids, maxRuns: MAX_RUNS, defersSearch: true });
  const { outcomes } = await runChecks(job, supervision({ confirm: 'none' }));
  const bugs = planted.flatMap((one, i): PlantedBug[] => {
    const { verdict, failure } = outcomes.find(({ id }) => id === `${i}/${one.check}`) ?? {};
    const { trace, firstViolation: wrong } = failure?.run ?? {};
    if (verdict !== 'fail' || trace === undefined || trace.steps.length > MAX_STEPS) return [];
    if (failure?.kind !== 'property' && failure?.kind !== 'expectation') return [];
    const values =
      failure.expected === undefined ? '' : `: expected ${failure.expected}, was ${failure.received}`;
    const why =
      wrong === undefined
        ? failure.message + values
        : `in step ${wrong.step}, node ${wrong.node} ${wrong.text}`;
    return [{ ...one, why, trace, replay: failure.replay }];
  });

  const kept: PlantedBug[] = [];
  const rank = ({ change, why, trace: { steps } }: PlantedBug): number =>
    100 * Number(wanted.avoid.includes(change.before)) +
    10 * Number(steps.length > STEPS.max) +
    3 * Number(steps.length < STEPS.min) +
    2 * kept.filter((one) => one.why === why).length +
    kept.filter((one) => one.change.path === change.path).length;
  const only = new Set([...loads.values()].flatMap((paths) => [...paths]));
  const left = { changes: wanted.changes, removals: wanted.removals };
  const next = (): PlantedBug | undefined => bugs.sort((a, b) => rank(a) - rank(b)).shift();
  for (let bug = next(); bug !== undefined; bug = next()) {
    const kind = bug.change.after === '' ? 'removals' : 'changes';
    if (left[kind] === 0 || (await findTypeErrors(withChange(files, bug.change), { only })).length > 0)
      continue;
    left[kind]--;
    kept.push(bug);
  }
  return kept;
}
