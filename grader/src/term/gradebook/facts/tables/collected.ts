import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { parseJson } from '../../../../files/json.ts';
import { readText } from '../../../../files/text.ts';
import { sameName } from '../../../names.ts';

export const COLLECTED_FILE = 'collected.json';

/** Something that `collect` saw, and that may hide a submission. `name` is that of a repository, commit, branch, file or student. */
const Observation = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('missing-repository'),
    name: z.string(),
    /** A repository of an earlier term has this name. */
    isTaken: z.literal(true).optional(),
  }),
  z.object({ kind: z.literal('unfetchable'), name: z.string() }),
  z.object({ kind: z.literal('lost-push'), name: z.string(), pushedAt: z.string().optional() }),
  z.object({ kind: z.literal('second-repository'), name: z.string(), commit: z.string() }),
  z.object({
    kind: z.literal('other-branch'),
    name: z.string(),
    commit: z.string(),
    /** Relative to the private folder. */
    clone: z.string(),
    pushedAt: z.string().optional(),
  }),
  /** The files of the submission `commit` were on this branch since `pushedAt`. */
  z.object({ kind: z.literal('merged-branch'), name: z.string(), commit: z.string(), pushedAt: z.string() }),
  /** The files of this stored push have the time `writtenAt`, and its row has another. */
  z.object({
    kind: z.literal('other-file-time'),
    name: z.string(),
    pushedAt: z.string(),
    writtenAt: z.iso.datetime(),
  }),
  z.object({ kind: z.literal('wrong-folder'), name: z.string(), expected: z.string() }),
  z.object({ kind: z.literal('invitation'), name: z.string(), isExpired: z.boolean() }),
]);
export type Observation = z.infer<typeof Observation>;
export type OtherFileTime = Extract<Observation, { kind: 'other-file-time' }>;

const Time = z.iso.datetime({ offset: true });

const Member = z.object({
  /** In lowercase. */
  login: z.string(),
  /** The first sign of a student who joined later than the others. */
  since: Time.optional(),
  /** Only groups.csv says that the student is a member. */
  isUnproven: z.literal(true).optional(),
  /** When the student got the repository, if the lab was already due. */
  startedAt: Time.optional(),
  /** The student has lost access before, so getting it again is no start. */
  hadAccess: z.literal(true).optional(),
});
export type Member = z.infer<typeof Member>;

/** The last search for the repository of a student or group. It stays when the owner is gone. */
const Search = z.object({
  lab: z.string(),
  owner: z.string(),
  /** The lowercase logins of all students who were members while the repository had work. */
  authors: z.array(z.string()),
  /** The pattern of repository names. */
  names: z.string(),
  /** The repository that was last found. */
  repository: z.object({ name: z.string(), id: z.int().optional() }).optional(),
  /** The name that `repositories.csv` had for this owner. */
  assigned: z.string().optional(),
  /** Including former ones. */
  members: z.array(Member).optional(),
  /** The repository was handed out, and not collected yet. */
  isPending: z.literal(true).optional(),
  findings: z.array(Observation),
});
export type Search = z.infer<typeof Search>;

/** A login that was in the roster during a `collect`. */
const Account = z.object({
  /** In lowercase. */
  login: z.string(),
  studentId: z.string(),
  email: z.string(),
  id: z.int().optional(),
  /** The login on GitHub, if it differs. */
  renamedTo: z.string().optional(),
});
export type Account = z.infer<typeof Account>;

/** The account of a present or former student, with access to a repository or an invitation. */
const Holder = z.object({
  /** As on GitHub. */
  login: z.string(),
  id: z.int().optional(),
  state: z.enum(['accepted', 'invited', 'expired']),
  /** When the tool gave this access. It never withdraws any other. */
  grantedAt: Time.optional(),
});
export type Holder = z.infer<typeof Holder>;

const RepositoryAccess = z.object({
  name: z.string(),
  id: z.int().optional(),
  holders: z.array(Holder),
  /** The owners who can read it, but not push. */
  readers: z.array(Holder.pick({ login: true, id: true })).optional(),
  /** GitHub didn't list the repository last time, or hasn't shown its holders yet. */
  isUnlisted: z.literal(true).optional(),
});
export type RepositoryAccess = z.infer<typeof RepositoryAccess>;

type Named = Pick<RepositoryAccess, 'name' | 'id'>;

export function isSameRepository(a: Named, b: Named): boolean {
  return a.id === undefined || b.id === undefined ? sameName(a.name, b.name) : a.id === b.id;
}

export const Collected = z.object({
  accounts: z.array(Account),
  searches: z.array(Search),
  access: z.array(RepositoryAccess).optional(),
});
export type Collected = z.infer<typeof Collected>;

/** One command reads the file many times. */
let last: { readonly text: string; readonly collected: Collected } | undefined;

export function readCollected(folder: string): Collected {
  const path = join(folder, COLLECTED_FILE);
  const advice = 'Restore the file (after a merge conflict, take either side), and collect again.';
  if (!existsSync(path)) return { accounts: [], searches: [] };
  const text = readText(path, 'json');
  if (text !== last?.text) last = { text, collected: parseJson(text, path, Collected, { advice }) };
  return last.collected;
}
