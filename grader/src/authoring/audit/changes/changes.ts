/** A sample of one-line changes to the correct solutions of a lab, and its file. */
import { Mutation, runJudgeProcess, withInsertions } from 'harness/runtime';
import * as z from 'zod';
import type { Lab } from '../../../course/catalogue.ts';
import { parseValidJson, readJson } from '../../../files/json.ts';
import { GUARD_MS, jobCode, supervision } from '../../../judging/judge/job.ts';
import { canLimit } from '../../../judging/points/limit.ts';
import { UsageError } from '../../../usage-error.ts';
import { implementations } from '../runs/implementations.ts';
import { bundled } from '../runs/judge-many.ts';

/** A run that broke a safety guarantee. A scripted one has no seed. */
const Harm = z.object({ check: z.string(), seed: z.int().optional() });
export type Harm = z.infer<typeof Harm>;

const Change = Mutation.extend({
  /** The reference or a variant. */
  base: z.string(),
  /** The line before the change. */
  source: z.string(),
  /** Only `caught` and `escape` have a harm. `stuck` fails a basic scenario, and `survivor` nothing that limits the score. */
  verdict: z.enum(['invalid', 'stuck', 'survivor', 'caught', 'escape']).optional(),
  harm: Harm.optional(),
  /** Of a harmful change that isn't limited. */
  points: z.number().optional(),
});
export type Change = z.infer<typeof Change>;

const Sample = z.object({
  lab: z.string(),
  changes: z.array(Change),
  /** The bundled code by name. With it, the changes don't depend on the files of the lab. */
  bases: z.record(z.string(), z.string()),
});
export type Sample = z.infer<typeof Sample>;

interface Sampling {
  /** Without it, all changes are made. */
  readonly count?: number | undefined;
  readonly seed: number;
  /** Unless it is empty: names of bases or changes. */
  readonly only: readonly string[];
}

export async function drawSample(lab: Lab, { count, seed, only }: Sampling): Promise<Sample> {
  const checks = lab.expected.filter((check) => canLimit(lab, check)).map(({ id }) => id);
  const changes: Change[] = [];
  const bases: Sample['bases'] = {};
  for (const { name, kind, files } of implementations(lab)) {
    const isChosen = only.length === 0 || only.some((word) => word.split('@')[0] === name);
    if (!isChosen || (kind !== 'reference' && kind !== 'variant')) continue;
    const { code = '', map = '' } = (await bundled(lab, name, files)).get('simulated') ?? {};
    const paths = files.map(({ path }) => path).filter((path) => !lab.manifest.given.includes(path));
    const request = { base: name, map, paths, checks, only, seed, count };
    const job = {
      kind: 'mutate',
      ...jobCode(lab, 'simulated', code),
      seed: lab.manifest.seed,
      request,
    } as const;
    const { mutations = [], breakdown } = await runJudgeProcess(job, supervision(), GUARD_MS);
    if (breakdown !== undefined) throw new Error(`no changes to ${name}: ${breakdown.message}`);
    const lines = new Map(files.map(({ path, text }) => [path, text.split('\n')]));
    for (const one of mutations)
      changes.push({ ...one, base: name, source: lines.get(one.path)?.[one.line - 1]?.trim() ?? '' });
    bases[name] = code;
  }
  changes.sort((a, b) => a.rank - b.rank);
  return { lab: lab.manifest.id, changes: changes.slice(0, count), bases };
}

export function isSample(content: Buffer): boolean {
  return parseValidJson(content.toString(), Sample) !== undefined;
}

/** Keeps the harm that was found, which is a fact about the code. Verdicts depend on the checks. */
export function readSample(lab: Lab, file: string, { count, only }: Sampling): Sample {
  const sample = readJson(file, Sample, { limit: 'result', advice: 'Use a file that --save has written.' });
  if (sample.lab !== lab.manifest.id)
    throw new UsageError(`${file} has changes of ${sample.lab}. Audit that lab, or use another file.`);
  const changes = sample.changes
    .filter(({ base, name }) => only.length === 0 || only.includes(base) || only.includes(name))
    .map(({ verdict: _, points: __, ...change }) => change);
  return { ...sample, changes: changes.slice(0, count) };
}

/** The code of a base with some of its changes. */
export function codeWith({ bases }: Sample, base: string, changes: readonly Change[]): string {
  return withInsertions(
    bases[base] ?? '',
    changes.flatMap(({ insertions }) => insertions),
  );
}
