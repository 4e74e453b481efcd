/** What an author writes about the examples of requirements, and the pictures of stages. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import * as z from 'zod';
import { type Lab, privateFolder } from '../../course/catalogue.ts';
import { manualPage } from '../../course/command-line.ts';
import { readJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import { filesOfDesign, readDesigns } from '../lab/designs.ts';
import { Mutant, mutated, readMutants, readReference } from '../lab/mutants.ts';

const Names = z.record(z.string(), z.string().min(1)).default({});

/** The handout's words for the solution's names. A name that ends in `*` stands for all that begin like it. */
const Words = z.strictObject({ keys: Names, timers: Names, messages: Names });
export type Words = z.infer<typeof Words>;

/** The key steps by their numbers, each with a note or `""`. */
const Steps = z.record(z.string().regex(/^[1-9]\d*$/), z.string());

const Entry = z.strictObject({
  requirements: z.tuple([z.string()], z.string()),
  title: z.string().min(1),
  text: z.string().min(1),
  /** The name of a mutant or design, or changes to the reference solution. */
  bug: z.union([z.string(), z.array(Mutant.pick({ file: true, edits: true })).min(1)]),
  /** A public check, or a scenario in `example/`. The default is the check in `shown-by.json`. */
  check: z.string().optional(),
  seed: z.int().optional(),
  /** The default is those of a report. */
  steps: Steps.optional(),
  /** The one of `steps` that breaks the requirement. */
  wrong: z.int().optional(),
});
export type Entry = z.infer<typeof Entry>;

const Plan = z.strictObject({
  words: Words.prefault({}),
  /** By stage. */
  pictures: z.record(z.string(), Steps).default({}),
  examples: z.array(Entry).default([]),
});
export type Plan = z.infer<typeof Plan>;

export function planFile(lab: Lab): string {
  return join(privateFolder(lab), 'example', 'rules.json');
}

export function readPlan(lab: Lab): Plan {
  if (!existsSync(planFile(lab))) return Plan.parse({});
  const plan = readJson(planFile(lab), Plan, {
    advice: `${manualPage('lab-reference.md')} describes its format.`,
  });
  const seen = new Set<string>();
  for (const entry of plan.examples) {
    for (const id of entry.requirements) {
      if (!lab.requirements.some((known) => known.id === id))
        throw invalid(lab, entry, `the handout has no requirement ${id}. Correct or remove it.`);
      if (seen.has(id)) throw invalid(lab, entry, `${id} already has an example. Remove one.`);
      seen.add(id);
    }
  }
  return plan;
}

export function invalid(lab: Lab, { requirements: [id] }: Entry, problem: string): UsageError {
  return new UsageError(`${planFile(lab)}, example ${id}: ${problem}`);
}

/** Returns a function that gives the solution with the bug of an example. */
export function buggyFilesIn(lab: Lab): (entry: Entry) => readonly SourceFile[] {
  const reference = readReference(lab);
  const mutants = readMutants(lab);
  const designs = readDesigns(lab);
  return (entry) => {
    const { bug, title, requirements } = entry;
    if (typeof bug !== 'string')
      return filesOfDesign(lab, {
        name: requirements[0],
        source: planFile(lab),
        title,
        changes: bug,
        untouched: [],
      });
    const mutant = mutants.find(({ name }) => name === bug);
    if (mutant !== undefined) return mutated(reference, mutant);
    const design = designs.find(({ name }) => name === bug);
    if (design !== undefined) return filesOfDesign(lab, design);
    throw invalid(lab, entry, `unknown bug "${bug}". Use a name from mutants/ or designs/.`);
  };
}
