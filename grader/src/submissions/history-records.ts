import * as z from 'zod';

/** The author of a commit. Students can set it to anything. */
const Author = { id: z.string(), author: z.string(), email: z.string() };

const LoggedCommit = z.object({
  ...Author,
  parents: z.int(),
  /** Author date, in seconds since 1970. */
  at: z.number(),
  changes: z.array(
    z.object({
      /** The path after the commit, and the old one of a renamed file. */
      paths: z.array(z.string()),
      /** The id of the content after the commit. */
      blob: z.string(),
      added: z.int(),
      removed: z.int(),
    }),
  ),
});
export type LoggedCommit = z.infer<typeof LoggedCommit>;

/** The commit that last changed some consecutive lines of a file. Moved lines keep their author. */
const LineRange = z.object({
  ...Author,
  /** The first line, from 0. */
  from: z.int(),
  count: z.int(),
  /** The path of the file at that commit. Absent if git quotes it. */
  path: z.string().optional(),
});
export type LineRange = z.infer<typeof LineRange>;

/** The history of a submission. */
export const GitHistory = z.object({
  /** The newest 2000 commits. Merges have no changes. */
  commits: z.array(LoggedCommit),
  /** The ranges of each student's file, by path in the repository. */
  lines: z.record(z.string(), z.array(LineRange)),
});
export type GitHistory = z.infer<typeof GitHistory>;
