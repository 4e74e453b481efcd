/** Changes one line of working code so that a short public run breaks a rule of the algorithm. This runs the code. */
import {
  bundleSubmission,
  exportsFor,
  type LineChange,
  type Outcome,
  Planted,
  PlantRequest,
  Prediction,
  runChecks,
  runJudgeProcess,
  type SourceFile,
} from 'harness/runtime';
import * as z from 'zod';
import { type JudgedLab, type Lab, modeOf } from '../course/catalogue.ts';
import { UsageError } from '../usage-error.ts';
import { reportOutcome } from './explain.ts';
import { createJob, GUARD_MS, supervision } from './job.ts';
import { CheckFailure } from './result/schema.ts';
import { findTypeErrors } from './type-errors.ts';

export const WantedBugs = PlantRequest.omit({ map: true, sources: true, runCount: true });
export type WantedBugs = z.infer<typeof WantedBugs>;

/** Its failure occurs with the public seed, and not without the change. */
export const PlantedBug = Planted.extend({ failure: CheckFailure });
export type PlantedBug = z.infer<typeof PlantedBug>;

export const Plants = z.object({
  bugs: z.array(PlantedBug).readonly(),
  predictions: z.array(Prediction).readonly(),
});
export type Plants = z.infer<typeof Plants>;

type CheckedLab = Pick<JudgedLab, 'manifest' | 'checks'>;

/** So many are tried for each that is wanted: some don't compile, or have only long runs. */
const SPARE = 2;
const RUN_COUNT = 3;
/** The compiler's lower codes are for syntax. */
const FIRST_TYPE_ERROR = 2000;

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

/** What bugs may be about. `isPassed` tells whether the code passes a check. */
export function scopeOf(
  lab: Lab,
  isPassed: (check: string) => boolean,
): Pick<WantedBugs, 'checks' | 'unrelated' | 'topics'> {
  const { topics: declared, guarantees = [] } = lab.manifest;
  const topics: Record<string, string> = Object.fromEntries(
    declared === undefined
      ? lab.requirements.map(({ id }) => [id, `requirement ${id}`])
      : Object.entries(declared).flatMap(([topic, ids]) => ids.map((id) => [id, topic])),
  );
  const open = lab.expected.filter(({ id, hidden }) => !hidden && modeOf(lab, id) === 'simulated');
  const unrelated = open.filter(
    ({ requires }) => requires.length > 0 && requires.every((id) => !(id in topics)),
  );
  const related = open.filter(
    (check) => !unrelated.includes(check) && check.points > 0 && isPassed(check.id),
  );
  for (const { id, requires } of related) {
    const topic = requires.length === 1 ? topics[requires[0] ?? ''] : undefined;
    if (topic !== undefined) topics[id] = topic;
  }
  for (const { id, title } of guarantees) topics[id] = title.toLowerCase();
  return { topics, checks: related.map(({ id }) => id), unrelated: unrelated.map(({ id }) => id) };
}

/** Returns some more bugs than wanted, or fewer if the code has no more. Each has been compiled and run as source. */
export async function plantBugs(
  lab: CheckedLab,
  files: readonly SourceFile[],
  wanted: WantedBugs,
): Promise<Plants> {
  const { code, map, loads } = await bundleSubmission(files, exportsFor(lab.manifest, 'simulated'));
  const own = files.filter(({ path }) => !lab.manifest.given.includes(path));
  const plant = {
    ...wanted,
    map,
    sources: Object.fromEntries(own.map(({ path, text }) => [path, text])),
    runCount: RUN_COUNT,
    changes: SPARE * wanted.changes + Math.min(1, wanted.changes),
    removals: SPARE * wanted.removals + Math.min(1, wanted.removals),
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
  const loaded = [...loads.values()].flatMap((paths) => [...paths]);
  const bugs = await withFailures(lab, files, code, await compiling(planted.bugs, files, loaded));
  return { bugs, predictions: planted.predictions };
}

/** One run of the compiler checks a copy of the code for each change. Code without a line is only talked about. */
export async function compiling(
  bugs: readonly Planted[],
  files: readonly SourceFile[],
  loaded: readonly string[],
): Promise<readonly Planted[]> {
  const copies = bugs.flatMap(({ change }, i) =>
    change.after === ''
      ? []
      : withChange(files, change).map(({ path, text }) => ({
          path: `${i}/${path}`,
          text,
          isLoaded: loaded.includes(path),
        })),
  );
  const only = new Set(copies.flatMap(({ path, isLoaded }) => (isLoaded ? path : [])));
  const errors = only.size === 0 ? [] : await findTypeErrors(copies, { only });
  const rest = bugs.filter((_, i) => !errors.some(({ path }) => path.startsWith(`${i}/`)));
  // After a syntax error in one copy, the compiler checks the types of none.
  return errors.some(({ code = 0 }) => code < FIRST_TYPE_ERROR) ? compiling(rest, files, loaded) : rest;
}

/** Makes the same runs with each change and with the unchanged `code`, and keeps what only the change does. */
async function withFailures(
  lab: CheckedLab,
  files: readonly SourceFile[],
  code: string,
  bugs: readonly Planted[],
): Promise<readonly PlantedBug[]> {
  if (bugs.length === 0) return [];
  const others: Record<string, string> = { own: code };
  for (const [i, { change }] of bugs.entries()) {
    const bundle = await bundleSubmission(withChange(files, change), exportsFor(lab.manifest, 'simulated'));
    if (bundle.problems.length === 0) others[i] = bundle.code;
  }
  const ids = [
    ...new Set(bugs.flatMap(({ check }, i) => (i in others ? [`own/${check}`, `${i}/${check}`] : []))),
  ];
  const job = createJob(lab, 'simulated', '', { others, ids, maxRuns: RUN_COUNT, defersSearch: true });
  const { outcomes } = await runChecks(job, supervision({ confirm: 'none' }));
  return bugs.flatMap((bug, i): PlantedBug[] => {
    const [own, changed] = ['own', i].map((name) => outcomes.find(({ id }) => id === `${name}/${bug.check}`));
    if (own?.verdict !== 'pass' || changed === undefined) return [];
    const slips = failuresOf(own, lab).map(({ requirement }) => requirement);
    const failure = failuresOf(changed, lab).find(
      ({ kind, requirement, run }) =>
        (kind === 'property' || kind === 'expectation') &&
        requirement === bug.requirement &&
        !slips.includes(requirement) &&
        run?.trace !== undefined,
    );
    return failure === undefined ? [] : [{ ...bug, failure }];
  });
}

/** A wrong step without harm costs points only in a lab with guarantees. */
function failuresOf(outcome: Outcome, { manifest }: CheckedLab): readonly CheckFailure[] {
  const { verdict, failure, wrongSteps = [] } = reportOutcome(outcome);
  if (verdict === 'fail' && failure !== undefined) return [failure];
  return manifest.guarantees === undefined ? [] : wrongSteps;
}
