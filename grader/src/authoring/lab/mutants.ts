import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import { UsageError } from '../../usage-error.ts';
import { placeOf, readEntries } from './private-part.ts';
import { readPrivateCode } from './sources.ts';

/** What a bug really does, whatever the checks find. `audit/classes.ts` has the points that each class deserves. */
export const BugClass = z.enum(['unsafe', 'stuck', 'liveness', 'harmless', 'unsafe-optional', 'wrong']);

/** A small change that breaks the reference solution, as text edits. */
export const Mutant = z.strictObject({
  name: z.string(),
  title: z.string(),
  file: z.string(),
  /** The function that contains the change, such as `MonLeaderDetector.suspect`. */
  handler: z.string().optional(),
  /** The requirement of the handout that it breaks. The checks for it run first. */
  breaks: z.string().optional(),
  /** Without `breaks`: the part whose checks run first. */
  part: z.string().optional(),
  /** Required in a lab with guarantees. */
  class: BugClass.optional(),
  /** The public checks are known not to show the harm of this unsafe change. It must still lose points. */
  isMissed: z.boolean().optional(),
  /** The address of a public report of the same bug in a real system. */
  reported: z.url().optional(),
  edits: z.array(z.strictObject({ find: z.string(), replace: z.string() })).min(1),
});
export type Mutant = z.infer<typeof Mutant> & { readonly source?: string };

/** The mutants of a lab. They exist only in a staff checkout. */
export function readMutants(lab: Lab): readonly Mutant[] {
  return readEntries(lab, 'mutants', Mutant);
}

/** Applies a mutant to the reference. Throws if an edit doesn't match exactly once. */
export function mutated(
  reference: readonly SourceFile[],
  mutant: Pick<Mutant, 'name' | 'source' | 'file' | 'edits'>,
): readonly SourceFile[] {
  const changed = reference.find((file) => file.path === mutant.file);
  if (changed === undefined)
    throw new UsageError(
      `${placeOf(mutant)}: the solution has no file ${mutant.file}. Use one of: ${reference.map(({ path }) => path).join(', ')}`,
    );
  let { text } = changed;
  for (const { find, replace } of mutant.edits) {
    const pieces = text.split(find);
    if (pieces.length !== 2) {
      const mistake =
        pieces.length === 1
          ? `is not in ${mutant.file}. Copy "find" from the solution, including its spaces.`
          : `is ${pieces.length - 1} times in ${mutant.file}. Extend "find" until it matches once.`;
      throw new UsageError(`${placeOf(mutant)}: ${JSON.stringify(find)} ${mistake}`);
    }
    text = pieces.join(replace);
  }
  return reference.map((file) => (file === changed ? { ...file, text } : file));
}

export function readReference(lab: Pick<Lab, 'manifest'>): readonly SourceFile[] {
  return readPrivateCode(lab, 'solution');
}

/** Writes the mutated reference to `folder`. */
export function applyMutant(lab: Lab, mutant: Mutant, folder: string): void {
  for (const { path, text } of mutated(readReference(lab), mutant)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
