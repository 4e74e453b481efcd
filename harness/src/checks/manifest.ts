/** What a lab's `lab.ts` declares. */
import * as z from 'zod';
import { Guarantee } from '../node/guarantee.ts';

const id = z.string().regex(/^[a-z][a-z0-9-]*$/, 'an id consists of lower-case words, separated by dashes');
/**
 * How the checks of a part run. `simulated`: student code is synchronous and has no access to time or network except through the harness.
 * `promises`: student code and checks may be async, and a run ends when no promise can progress. `processes`: student code runs in its own
 * processes, and checks talk to it over sockets in real time.
 */
export const Mode = z.enum(['simulated', 'promises', 'processes']);
export type Mode = z.infer<typeof Mode>;

const KINDS = 'undefined|null|boolean|number|bigint|string|function|array|bytes|collection|object';
const ReturnedKind = z
  .string()
  .regex(
    new RegExp(`^(anything|promise|(promise of )?(${KINDS})( or (${KINDS}))*)$`),
    `write "anything", "promise", or a text like "object or undefined" or "promise of number" with the words ${KINDS}`,
  );

const PartEntry = z.strictObject({
  id,
  title: z.string().min(1),
  /** By default `simulated`. */
  mode: Mode.optional(),
  /** Shown separately, and not part of the 100 points. */
  bonus: z.boolean().optional(),
  /**
   * A safety guarantee that breaks only in its checks costs the points of this part, and doesn't limit the score. The part earns nothing
   * until its basic check passes. If that check sees no sign of the feature, let it throw an error with the name `NotImplemented`: students
   * then read its message as something to do. If a run of another part uses the feature, expect `{ ...AGREEMENT, part: 'its-id' }` there.
   */
  isOptional: z.boolean().optional(),
});

const DeclaredGuarantee = Guarantee.extend({
  observer: z.unknown().optional(),
  holds: z.unknown().optional(),
  explain: z.unknown().optional(),
}).transform(({ observer: _, holds: __, explain: ___, ...guarantee }): Guarantee => guarantee);

/** A lab's manifest, without its checks. */
export const LabManifest = z.strictObject({
  /** `lab1` … `lab999` */
  id: z.string().regex(/^lab[1-9]\d{0,2}$/),
  title: z.string().min(1),
  /** Folder name under `labs/`, `skeletons/` and `solutions-private/`. */
  folder: z.string().regex(/^lab[1-9]\d{0,2}-[a-z0-9-]+$/),
  /** Globs of the student's files, relative to the lab's folder. */
  files: z.array(z.string()).min(1),
  /** Globs of the files that may use promises. Only checks of mode `promises` can use their exports. */
  promises: z.array(z.string()).optional(),
  /** Globs of the files that run in their own processes. Only checks of mode `processes` can use their exports. */
  processes: z.array(z.string()).optional(),
  /** Files of the starter code that students must not change. */
  given: z.array(z.string()).default([]),
  /** Maps each export that checks use to the student file that should have it. */
  exports: z.record(z.string(), z.string()),
  /** What each function or `Class.method` that checks call returns. A failure then names one that is missing or returns something else. */
  returns: z.record(z.string(), ReturnedKind).optional(),
  /**
   * An earlier lab. With `--own-lab3`, checks also find these exports of the group's own solution in `student`, and the score is unofficial.
   * Without that option, they need a version of their own, as in Lab 4's `checks/runs.ts`.
   */
  builtOn: z
    .strictObject({ lab: z.string().regex(/^lab[1-9]\d{0,2}$/), exports: z.array(z.string()).min(1) })
    .optional(),
  /** Servers that students can run with `--serve`: the export that starts one on a port, and a command to try it. */
  servers: z.record(z.string(), z.strictObject({ start: z.string(), example: z.string() })).optional(),
  /** Describes the recorded run that students can open with `--example`. */
  example: z
    .strictObject({
      title: z.string().min(1),
      text: z.string().min(1),
      /** The paths of the fields that it shows. Others could reveal the design of the reference solution. */
      state: z.array(z.string()).default([]),
    })
    .optional(),
  /** Seed of the public checks. */
  seed: z.int().nonnegative(),
  parts: z.array(PartEntry).min(1),
  /** With guarantees, outcomes decide the points. Without, each check earns its points or none. The code of a guarantee is left out. */
  guarantees: z.array(DeclaredGuarantee).min(1).optional(),
  /**
   * What oral exams and `--quiz` ask about: each topic with its requirements. By default, each requirement is a topic. Exams plant no bugs
   * in code that only checks outside these topics call.
   */
  topics: z.record(z.string().min(1), z.array(z.string()).min(1)).optional(),
  /** The steps of the work, in the recommended order. */
  stages: z
    .array(z.strictObject({ id, title: z.string().min(1) }))
    .min(1)
    .optional(),
});
export type LabManifest = z.infer<typeof LabManifest>;

export type PartInput = z.input<typeof PartEntry>;

/** Declares a lab. Throws a `ZodError` that names an invalid field. */
export function defineLab(manifest: z.input<typeof LabManifest>): LabManifest {
  return LabManifest.parse(manifest);
}
