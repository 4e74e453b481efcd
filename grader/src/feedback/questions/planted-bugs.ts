/** Changes one line of working code so that a short public run does harm. This runs the code. */
import {
  bundleSubmission,
  exportsFor,
  type LineChange,
  Planted,
  PlantRequest,
  Prediction,
  type Problem,
  type Replay,
  runChecks,
  runJudgeProcess,
  type SourceFile,
} from 'harness/runtime';
import * as z from 'zod';
import { builtPart } from '../../course/built-labs.ts';
import type { JudgedLab, Lab } from '../../course/catalogue.ts';
import { modeOf } from '../../course/mode-of.ts';
import { createJob, GUARD_MS, jobCode, supervision } from '../../judging/judge/job.ts';
import { reportOutcome } from '../../judging/load/locate.ts';
import { findTypeErrors } from '../../judging/load/type-errors.ts';
import { CheckFailure } from '../../judging/result/schema.ts';
import { UsageError } from '../../usage-error.ts';

export const WantedBugs = PlantRequest.omit({ map: true, sources: true, runCount: true });
export type WantedBugs = z.infer<typeof WantedBugs>;

/** Its failure doesn't occur without the change. */
export const PlantedBug = Planted.extend({ failure: CheckFailure });
export type PlantedBug = z.infer<typeof PlantedBug>;

export const Plants = z.object({
  bugs: z.array(PlantedBug).readonly(),
  predictions: z.array(Prediction).readonly(),
});
export type Plants = z.infer<typeof Plants>;

type CheckedLab = Pick<JudgedLab, 'manifest' | 'checks'>;

/** So many are tried for each that is wanted: some don't compile, or have only long runs. */
const SPARE = 1.5;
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
): Pick<WantedBugs, 'checks' | 'unrelated' | 'topics' | 'labels'> {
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
  return {
    topics,
    labels: builtPart(lab.manifest.folder, 'labels'),
    checks: related.map(({ id }) => id),
    unrelated: unrelated.map(({ id }) => id),
  };
}

/** Returns some more bugs than wanted, or fewer if the code has no more. Each has been compiled and run as source. */
export async function plantBugs(
  lab: CheckedLab,
  files: readonly SourceFile[],
  wanted: WantedBugs,
): Promise<Plants> {
  const { code, map, loads } = await bundleSubmission(files, exportsFor(lab.manifest, 'simulated'));
  const own = files.filter(({ path }) => !lab.manifest.given.includes(path));
  const request = {
    ...wanted,
    map,
    sources: Object.fromEntries(own.map(({ path, text }) => [path, text])),
    runCount: RUN_COUNT,
    changes: Math.ceil(SPARE * wanted.changes),
    removals: Math.ceil(SPARE * wanted.removals),
  };
  const { planted, breakdown } = await runJudgeProcess(
    { kind: 'plant', ...jobCode(lab, 'simulated', code), seed: lab.manifest.seed, request },
    supervision(),
    GUARD_MS,
  );
  if (planted === undefined) {
    const subject = breakdown?.cause === 'silence' ? '' : 'the code ';
    throw new UsageError(`No bug could be planted: ${subject}${breakdown?.message}.`);
  }
  const loaded = [...loads.values()].flatMap((paths) => [...paths]);
  const bugs = await withFailures(lab, files, await compiling(planted.bugs, files, loaded));
  return { bugs, predictions: planted.predictions };
}

/** The bugs that add no type error to those of the unchanged code. One run of the compiler checks a copy of the code for each. */
export async function compiling(
  bugs: readonly Planted[],
  files: readonly SourceFile[],
  loaded: readonly string[],
): Promise<readonly Planted[]> {
  if (bugs.length === 0) return [];
  const versions = [files, ...bugs.map(({ change }) => withChange(files, change))];
  const copies = versions.flatMap((version, i) =>
    version.map(({ path, text }) => ({ path: `${i}/${path}`, text })),
  );
  const only = new Set(versions.flatMap((_, i) => loaded.map((path) => `${i}/${path}`)));
  const errors = await findTypeErrors(copies, { only });
  const errorsOf = (version: number): readonly Problem[] =>
    errors.filter(({ path }) => path.startsWith(`${version}/`));
  const keyOf = ({ path, line, code }: Problem): string => `${path.replace(/^\d+\//, '')}:${line}:${code}`;
  const existing = new Set(errorsOf(0).map(keyOf));
  const added = bugs.map((_, i) => errorsOf(i + 1).filter((error) => !existing.has(keyOf(error))));
  const rest = bugs.filter((_, i) => added[i]?.length === 0);
  // After a syntax error in one copy, the compiler checks the types of none.
  return added.flat().some(({ code = 0 }) => code < FIRST_TYPE_ERROR) ? compiling(rest, files, loaded) : rest;
}

/** Repeats the run of each bug with the changed source, and keeps those that end in the same way. */
async function withFailures(
  lab: CheckedLab,
  files: readonly SourceFile[],
  bugs: readonly Planted[],
): Promise<readonly PlantedBug[]> {
  const others: Record<string, string> = {};
  const replays: Record<string, Replay[]> = {};
  for (const [i, { change, harm }] of bugs.entries()) {
    const bundle = await bundleSubmission(withChange(files, change), exportsFor(lab.manifest, 'simulated'));
    if (bundle.problems.length > 0) continue;
    others[i] = bundle.code;
    replays[`${i}/${harm.check}`] = [harm.replay];
  }
  const ids = Object.keys(replays);
  if (ids.length === 0) return [];
  const job = createJob(lab, 'simulated', '', { others, ids, replays });
  const { outcomes } = await runChecks(job, supervision({ confirm: 'none' }));
  return bugs.flatMap((bug, i): PlantedBug[] => {
    const outcome = outcomes.find(({ id }) => id === `${i}/${bug.harm.check}`);
    const failure = outcome?.failure?.message === bug.harm.message && reportOutcome(outcome).failure;
    return failure ? [{ ...bug, failure }] : [];
  });
}
