import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, type SourceFile } from 'harness/runtime';
import * as z from 'zod';
import { type Lab, privateFolder, skeletonFolder } from '../course/catalogue.ts';
import { readJson } from '../files/json.ts';
import { UsageError } from '../usage-error.ts';
import { BugClass, Mutant, mutated, readReference } from './mutants.ts';

export const DesignClass = z.enum(['allowed', 'safe-design', ...BugClass.options, 'incomplete']);
export type DesignClass = z.infer<typeof DesignClass>;

/** A whole submission whose points are known: an unusual design, a bug in several files, or unfinished work. */
const Design = z.strictObject({
  name: z.string(),
  title: z.string(),
  class: DesignClass,
  isMissed: Mutant.shape.isMissed,
  /** The variant that it starts from, instead of the reference. */
  base: z.string().optional(),
  /** The last stage that it has finished. */
  stage: z.string().optional(),
  changes: z.array(Mutant.pick({ file: true, edits: true })).default([]),
  /** Files that are as in the starter code. */
  untouched: z.array(z.string()).default([]),
});
export type Design = z.infer<typeof Design>;

/** The designs of a lab, from `designs/*.json` in its private folder. */
export function readDesigns(lab: Lab): readonly Design[] {
  const folder = join(privateFolder(lab), 'designs');
  if (!existsSync(folder)) return [];
  const designs = readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .sort()
    .flatMap((name) => readJson(join(folder, name), z.array(Design)));
  const stages = lab.manifest.stages?.map(({ id }) => id) ?? [];
  for (const { name, stage } of designs) {
    if (stage !== undefined && !stages.includes(stage))
      throw new UsageError(
        `Design ${name}: unknown stage "${stage}". The stages are: ${stages.join(', ') || 'none'}`,
      );
  }
  return designs;
}

/** The files of a design. Its changes apply last, so they can edit starter code too. */
export function filesOfDesign(lab: Lab, design: Design): readonly SourceFile[] {
  const { name, untouched, changes } = design;
  const files = new Map(readBase(lab, design).map((file) => [file.path, file]));
  const starter = readSubmission(skeletonFolder(lab), lab.manifest.files).files;
  for (const path of untouched) {
    const file = starter.find((one) => one.path === path);
    if (file === undefined) throw new UsageError(`Design ${name}: the starter code has no file ${path}.`);
    files.set(path, file);
  }
  return changes.reduce<readonly SourceFile[]>(
    (changed, change) => mutated(changed, { name, ...change }),
    [...files.values()],
  );
}

export function readBase(lab: Lab, { name, base }: Pick<Design, 'name' | 'base'>): readonly SourceFile[] {
  if (base === undefined) return readReference(lab);
  const variants = join(privateFolder(lab), 'variants');
  const names = readdirSync(variants).sort();
  if (!names.includes(base))
    throw new UsageError(`Design ${name}: unknown base "${base}". The variants are: ${names.join(', ')}`);
  return readSubmission(join(variants, base), lab.manifest.files).files;
}
