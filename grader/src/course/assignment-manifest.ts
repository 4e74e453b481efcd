import * as z from 'zod';
import { sha256 } from '../files/hash.ts';
import { LAB_ID } from './policy/lab-id.ts';

/** The manifest in the root of an assignment repository. */
export const MANIFEST = 'handout.json';

/**
 * Lists the labs of an assignment repository and the SHA-256 of its files, so that an update can detect the
 * student's changes. Paths have forward slashes.
 */
export const HandoutManifest = z.strictObject({
  schema: z.literal('lab-handout/1'),
  tool: z.strictObject({ name: z.string(), version: z.string() }),
  /** `learn` made this repository, and it belongs to no course. */
  isSelfStudy: z.literal(true).optional(),
  labs: z.array(z.string().regex(LAB_ID)),
  /** The student's folders. Updates don't change files in them. */
  student: z.array(z.string()),
  /** Files in these folders that students don't change. Updates replace them. */
  given: z.array(z.string()),
  files: z.record(z.string(), z.string().regex(/^[0-9a-f]{64}$/)),
});
export type HandoutManifest = z.infer<typeof HandoutManifest>;

/** The files of an assignment repository, by path. */
export type Tree = ReadonlyMap<string, Buffer>;

/** The SHA-256 of all files, sorted by path. */
export function hashesOf(tree: Tree): Record<string, string> {
  return Object.fromEntries(
    [...tree].sort(([a], [b]) => (a < b ? -1 : 1)).map(([path, content]) => [path, sha256(content)]),
  );
}
