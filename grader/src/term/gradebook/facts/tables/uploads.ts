import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { formatJson, readJson } from '../../../../files/json.ts';
import { writeFile } from '../../../../files/write.ts';
import { folderName, type SubmissionRow } from './submissions.ts';

export const UPLOADS_FILE = 'uploads.json';

/** Why an upload has no owner, and the logins that it may belong to. */
const Unassigned = z.object({
  /** `shared`: the platform's group has members of several of ours. `left`: the candidates are former partners. */
  reason: z.enum(['unknown', 'ambiguous', 'shared', 'left']),
  candidates: z.array(z.string()),
  /** For `unknown`: the students whom the platform knows as someone else. */
  excluded: z.array(z.string()).optional(),
});
export type Unassigned = z.infer<typeof Unassigned>;

/** What a download said about one upload, beyond its row in `submissions.csv`. */
const UploadNote = z.object({
  lab: z.string(),
  /** The folder with its files, relative to the private folder. */
  repository: z.string(),
  /** Recognizes the upload in later downloads. */
  key: z.string(),
  /** Tells the uploads of partners apart. */
  uploader: z.string(),
  /** The logins of the students whom the platform names. */
  authors: z.array(z.string()),
  unassigned: Unassigned.optional(),
  /** The times in `--times` that may be this upload's. */
  times: z.array(z.string()),
  /** The time that `collect` chose. If the row has another, staff entered it. */
  at: z.string().optional(),
  /** Canvas or staff only said that it is not late, so `at` is an upper bound. */
  isTimeAssumed: z.boolean(),
  /** The hash and the time of the first download that had it. */
  seenIn: z.string().optional(),
  seenAt: z.iso.datetime().optional(),
  /** When it was first collected. Unlike `seenAt`, that holds also if staff gave a wrong time. */
  collectedAt: z.iso.datetime().optional(),
  /** The highest id of its files in Canvas. Later files get higher ids, but students can also submit old files. */
  fileId: z.number().optional(),
  /** The user under whom Canvas lists the file with `fileId`, and the name of that file. Without `hasOwnName`, it may be a group's. */
  canvas: z
    .object({ userId: z.string().regex(/^\d+$/), file: z.string(), hasOwnName: z.boolean().optional() })
    .optional(),
  /** Identifies an attempt that came from Canvas itself. */
  attempt: z.string().optional(),
  isLate: z.boolean(),
  isDraft: z.boolean(),
  /** Why some of its files are missing. */
  problem: z.string().optional(),
});
export type UploadNote = z.infer<typeof UploadNote>;

/** The start of a folder's name by which Moodle finds the readers of feedback files. */
const Recipient = z.object({ lab: z.string(), login: z.string(), prefix: z.string(), isGroup: z.boolean() });
export type Recipient = z.infer<typeof Recipient>;

/** What Moodle's last worksheet said about a student. Its times were read in the course's time zone. */
const Status = z.object({
  lab: z.string(),
  login: z.string(),
  /** Of the participant. */
  id: z.string(),
  state: z.enum(['submitted', 'draft', 'reopened', 'none', 'unknown']),
  /** The part of the status that can't be read. */
  unknown: z.string().optional(),
  at: z.iso.datetime().optional(),
  /** Punctual work has no `min`. */
  secondsLate: z.object({ min: z.number().optional(), max: z.number() }).optional(),
  extension: z.iso.datetime().optional(),
  /** Whether a download had files for this row. */
  isDownloaded: z.boolean(),
});
export type Status = z.infer<typeof Status>;

const Uploads = z.object({
  uploads: z.array(UploadNote),
  recipients: z.array(Recipient),
  statuses: z.array(Status).optional(),
});
export type Uploads = z.infer<typeof Uploads>;

export function readUploads(folder: string): Uploads {
  const path = join(folder, UPLOADS_FILE);
  const advice = 'Restore the file (after a merge conflict, take either side), and collect again.';
  return existsSync(path) ? readJson(path, Uploads, { advice }) : { uploads: [], recipients: [] };
}

/** The entries are sorted, so that git can merge the file. */
export function formatUploads({ uploads, recipients, statuses = [] }: Uploads): string {
  const sorted = <T>(all: readonly T[], keyOf: (one: T) => string): T[] =>
    all.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return formatJson(
    Uploads.parse({
      uploads: sorted(uploads, ({ repository, key }) => `${repository} ${key}`),
      recipients: sorted(recipients, ({ lab, login }) => `${lab} ${login}`),
      statuses:
        statuses.length === 0 ? undefined : sorted(statuses, ({ lab, login, id }) => `${lab} ${login} ${id}`),
    }),
  );
}

/** Call it within `changeFolder`. */
export function writeUploads(folder: string, uploads: Uploads): void {
  writeFile(join(folder, UPLOADS_FILE), formatUploads(uploads));
}

/** Whether a lab has uploads, and no download gave an id by which Canvas or Moodle could take feedback. */
export function isFromPlainFolder({ uploads, recipients }: Uploads, lab: string): boolean {
  const own = uploads.filter((one) => one.lab === lab);
  return (
    own.length > 0 &&
    own.every(({ fileId }) => fileId === undefined) &&
    !recipients.some((one) => one.lab === lab)
  );
}

export function isNoteOf(note: UploadNote, row: Pick<SubmissionRow, 'repository'>): boolean {
  return note.repository === folderOfRow(row);
}

/** As the note of an upload names it. */
export function folderOfRow({ repository }: Pick<SubmissionRow, 'repository'>): string {
  return folderName(repository).replaceAll('\\', '/');
}
