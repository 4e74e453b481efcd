/** Reads and validates the requirements of a handout, and the scored checks that test them. */
import * as z from 'zod';
import { kindOf } from './lab-test.ts';
import { type BundledFile, loadChecks } from './load-checks.ts';
import type { LabManifest } from './manifest.ts';

/** A numbered requirement of a handout. */
export const Requirement = z.strictObject({
  id: z.string().regex(/^\d{1,3}\.\d+$/),
  text: z.string().min(1),
});
export type Requirement = z.infer<typeof Requirement>;

/** A scored check, as its check file states it. */
export const ExpectedCheck = z.strictObject({
  id: z.string().regex(/^[a-z][a-z0-9-]*$/, 'an id consists of lower-case words, separated by dashes'),
  /** The id of its part. */
  part: z.string(),
  title: z.string().min(1),
  points: z.int().min(0).max(100),
  /** The requirements of the handout that it tests. */
  requires: z.array(Requirement.shape.id).default([]),
  /** Where to look when it fails. Students see only this of a hidden check. */
  hint: z.string().default(''),
  stage: z.string().optional(),
  isBasic: z.boolean().optional(),
  hidden: z.boolean(),
  kind: z.enum(['example', 'property', 'exploration']).default('example'),
});
export type ExpectedCheck = z.infer<typeof ExpectedCheck>;

/**
 * The checks that a lab's check files declare, in the order of its parts. Throws if one of them is invalid. `author` is the module
 * `harness/author`.
 */
export function expectedChecks(
  manifest: LabManifest,
  requirements: readonly Requirement[],
  files: readonly (BundledFile & { readonly hidden: boolean })[],
  author: object,
): readonly ExpectedCheck[] {
  const seen = new Set<string>();
  const checks = files.flatMap((file) => {
    // The stack of each error leads to the line that declares the check.
    const declarations = new Map<string, Error>();
    const { specs, bodies, declared } = loadChecks([file], author, (id) =>
      declarations.set(id, new Error('declared here')),
    );
    return specs.map((spec) => {
      const at = `${file.name}: check ${spec.id}`;
      const invalid = (message: string) => new Error(message, { cause: declarations.get(spec.id) });
      const kind = kindOf(bodies.get(spec.id));
      const parsed = ExpectedCheck.safeParse({ ...spec, hidden: file.hidden, kind });
      if (!parsed.success) throw invalid(`${at}: ${z.prettifyError(parsed.error)}`);
      const { id } = parsed.data;
      if (seen.has(id) || declared.indexOf(id) !== declared.lastIndexOf(id))
        throw invalid(`${at} is declared twice`);
      const problem = whyInvalid(parsed.data, manifest, requirements);
      if (problem !== undefined) throw invalid(`${at}: ${problem}`);
      seen.add(id);
      return parsed.data;
    });
  });
  return manifest.parts.flatMap(({ id }) => checks.filter(({ part }) => part === id));
}

/** Returns why a well-formed check doesn't fit its lab, or undefined if it fits. */
function whyInvalid(
  { part, requires, hint, stage, isBasic, hidden }: ExpectedCheck,
  manifest: LabManifest,
  requirements: readonly Requirement[],
): string | undefined {
  if (!manifest.parts.some((known) => known.id === part)) return `unknown part ${part}`;
  const unknown = requires.find((one) => !requirements.some((known) => known.id === one));
  if (unknown !== undefined) return `the handout has no requirement ${unknown}`;
  if (hidden && hint === '') return 'a hidden check needs a hint';
  const stages = manifest.stages?.map((known) => known.id) ?? [];
  if (stage === undefined ? stages.length > 0 : !stages.includes(stage))
    return `\`stage\` must be one of the manifest's stages: ${stages.join(', ') || 'it has none'}`;
  if (hidden && isBasic) return 'a basic scenario must be public';
  return undefined;
}

/**
 * The requirements in a handout: list items that begin with a number in bold, such as `- **3.6** Each reply …`. The mark `*(example)*`
 * is removed from their texts.
 */
export function requirementsIn(handout: string): readonly Requirement[] {
  const item = /^ *[-*] \*\*(\d{1,3}\.\d+)\*\* +((?:.+\n?)(?:(?! *[-*] |\s*\n).+\n?)*)/gm;
  return [...handout.matchAll(item)].map(([, id = '', text = '']) => ({
    id,
    text: text.trim().replace(/\s+/g, ' ').replace(' *(example)*', ''),
  }));
}
