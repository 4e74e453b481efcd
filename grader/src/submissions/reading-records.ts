import * as z from 'zod';
import { GitHistory } from './history-records.ts';

/** What the program in the jail reads from a repository. */
export const ReadingRequest = z.object({
  /** A commit id, a branch, or a revision such as `HEAD~1`. */
  revision: z.string(),
  withHistory: z.boolean(),
  labs: z.array(
    z.object({
      id: z.string(),
      folder: z.string(),
      files: z.array(z.string()),
      given: z.array(z.string()),
      required: z.array(z.string()),
      starterCode: z.record(z.string(), z.array(z.string())),
    }),
  ),
});
export type ReadingRequest = z.infer<typeof ReadingRequest>;

const Listed = z.object({ path: z.string(), mode: z.string(), id: z.string(), size: z.int() });

/** The records that it writes, one JSON line each. */
export const ReadingRecord = z.discriminatedUnion('type', [
  z.object({ type: z.literal('commit'), commit: z.string().regex(/^([0-9a-f]{40}|[0-9a-f]{64})$/) }),
  /** All files of the commit. `truncated`: only those in the labs' folders. */
  z.object({ type: z.literal('listing'), entries: z.array(Listed), truncated: z.boolean() }),
  /** How the files that came with the assignment repository are now. */
  z.object({
    type: z.literal('assignment'),
    unchanged: z.array(z.string()),
    changed: z.array(z.string()),
  }),
  /** The content of a student's file in base64. */
  z.object({ type: z.literal('blob'), id: z.string(), base64: z.string() }),
  z.object({ type: z.literal('history'), history: GitHistory }),
  /** Why the repository can't be read. `isInvalid`: the cause is its content, so it is the same on every machine. */
  z.object({ type: z.literal('refused'), why: z.string(), isInvalid: z.boolean() }),
  z.object({ type: z.literal('done') }),
]);
export type ReadingRecord = z.infer<typeof ReadingRecord>;
