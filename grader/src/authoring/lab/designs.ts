import type { SourceFile } from 'harness/runtime';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import { UsageError } from '../../usage-error.ts';
import { BugClass, Mutant, mutated, readReference } from './mutants.ts';
import { placeOf, readEntries, variantNames } from './private-part.ts';
import { readUntouched, readVariant } from './sources.ts';

export const DesignClass = z.enum(['allowed', 'safe-design', ...BugClass.options, 'incomplete']);
export type DesignClass = z.infer<typeof DesignClass>;

/** A whole submission whose points are known: an unusual design, a bug in several files, or unfinished work. */
export const Design = z.strictObject({
  name: z.string(),
  title: z.string(),
  class: DesignClass,
  isMissed: Mutant.shape.isMissed,
  reported: Mutant.shape.reported,
  /** The variant that it starts from, instead of the reference. */
  base: z.string().optional(),
  /** The last stage that it has finished. */
  stage: z.string().optional(),
  /** A quick audit judges the correct designs of one group as one submission. */
  group: z.string().optional(),
  changes: z.array(Mutant.pick({ file: true, edits: true })).default([]),
  /** Files that are as in the starter code. */
  untouched: z.array(z.string()).default([]),
});
export type Design = z.infer<typeof Design> & { readonly source?: string };

/** The designs of a lab, from `designs/*.json` in its private folder. */
export function readDesigns(lab: Lab): readonly Design[] {
  const designs = readEntries(lab, 'designs', Design);
  const stages = lab.manifest.stages?.map(({ id }) => id) ?? [];
  for (const { stage, ...design } of designs) {
    if (stage !== undefined && !stages.includes(stage))
      throw new UsageError(
        `${placeOf(design)}: unknown stage "${stage}". The stages are: ${stages.join(', ') || 'none'}`,
      );
  }
  return designs;
}

/** The files of a design. Its changes apply last, so they can edit starter code too. */
export function filesOfDesign(lab: Lab, design: Omit<Design, 'class'>): readonly SourceFile[] {
  const { untouched, changes } = design;
  const files = new Map(readBase(lab, design).map((file) => [file.path, file]));
  for (const file of readUntouched(lab, untouched, placeOf(design))) files.set(file.path, file);
  return changes.reduce<readonly SourceFile[]>(
    (changed, change) => mutated(changed, { ...design, ...change }),
    [...files.values()],
  );
}

export function readBase(
  lab: Lab,
  { base, ...design }: Pick<Design, 'name' | 'source' | 'base'>,
): readonly SourceFile[] {
  if (base === undefined) return readReference(lab);
  const names = variantNames(lab);
  if (!names.includes(base))
    throw new UsageError(
      `${placeOf(design)}: unknown base "${base}". The variants are: ${names.join(', ') || 'none'}`,
    );
  return readVariant(lab, base);
}
