/**
 * What an update merges from: our files as the course last got them. It must contain no edit of the course's staff, because the update
 * would revert it. So it never comes from the course's files, and a file whose base is unknown has none.
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { toolRoot } from 'harness/runtime';
import * as z from 'zod';
import { FILE as COURSE } from '../../course/course-here.ts';
import { TOOL } from '../../course/tool.ts';
import { sha256 } from '../../files/hash.ts';
import { formatJson, readJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import { GitError, git, line } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import { type CourseFiles, courseFiles, tarballOf } from './course-files.ts';
import { namedTool } from './installed-tool.ts';

export const ORIGIN = 'vendor/origin.json';
/** Version 4 stored the base itself, with the edits of the staff's checkout. */
export const OLD_BASE = 'vendor/base.zip';
const SCHEMA = 'lab-origin/5';
const MAX_COMMITS = 300;
const RESTORE = 'Restore it from git or a backup.';
/** `prepare.mjs` lists here what the checkout of a tarball had changed. Without git, that is unknown. */
const EDITS = 'dist/edits.json';

const Origin = z.object({
  schema: z.literal(SCHEMA),
  version: z.string().regex(/^\d+\.\d+\.\d+$/),
  /** The last commits of the checkout that the files came from, newest first. */
  commits: z.array(z.string().regex(/^[0-9a-f]{12,}$/)),
});
type Origin = z.infer<typeof Origin>;

/** Earlier releases with `init`. `digest` is that of their public labs. */
const RELEASES: Readonly<Record<string, { readonly commit: string; readonly digest: string }>> = {
  '0.1.0': { commit: 'e4d50c40a1ca', digest: 'e8a62bedd200c344' },
  '4.0.0': { commit: '1072e6eab370', digest: 'a7d4879e2d0c4012' },
};

/** The contents of `ORIGIN` for a course that gets its files now. */
export function originText(staff: string | undefined): string {
  const commits = historyOf(staff).commits.slice(0, MAX_COMMITS);
  return formatJson({ schema: SCHEMA, version: TOOL.version, commits } satisfies Origin);
}

export interface Base {
  readonly files: CourseFiles;
  /** Otherwise some of our files have no base, and each difference in them is a conflict. */
  readonly isComplete: boolean;
}

/** The base of the course `root`: the last commit that it shares with the new version, or else its tarball. Throws `UsageError`. */
export function baseOf(root: string, staff: string | undefined): Base {
  const { version, commits } = originOf(root);
  const release = RELEASES[version];
  const history = historyOf(staff);
  const known = new Set(history.commits);
  const shared = [...commits, release?.commit].find((id) => id !== undefined && known.has(id));
  if (shared !== undefined) {
    const archive = git(history.folder, ['archive', '--format=tgz', '--prefix=package/', shared]);
    return { files: unpack(archive, staff !== undefined).files, isComplete: true };
  }
  const tarball = tarballOf(version);
  const path = join(root, tarball);
  const archive = existsSync(path) ? readFileSync(path) : ifInGit(root, 'show', `HEAD:./${tarball}`);
  if (archive === undefined) throw missing(path);
  const { files, edits } = unpack(archive, false);
  const isKnown = release === undefined ? edits !== undefined : digestOf(files) === release.digest;
  const ours = [...files].filter(([path]) => isKnown && edits?.includes(path) !== true);
  return { files: new Map(ours), isComplete: isKnown && staff === undefined };
}

/** The files of earlier versions come first: after `git restore`, they are back, and a new `ORIGIN` is still there. */
function originOf(root: string): Omit<Origin, 'schema'> {
  if (existsSync(join(root, OLD_BASE))) return { commits: [], version: '4.0.0' };
  const hasOrigin = existsSync(join(root, ORIGIN));
  if (existsSync(join(root, tarballOf('0.1.0'))) || (!hasOrigin && namedTool(root)?.version === '0.1.0'))
    return { commits: [], version: '0.1.0' };
  if (!hasOrigin) throw missing(join(root, ORIGIN));
  return readJson(join(root, ORIGIN), Origin, { advice: RESTORE });
}

function missing(path: string): UsageError {
  return new UsageError(`Nothing was written, because ${path} is missing. ${RESTORE}`);
}

/** The commits of the staff's checkout, or else of the tool's, newest first. */
function historyOf(staff: string | undefined): {
  readonly folder: string;
  readonly commits: readonly string[];
} {
  for (const folder of [staff ?? [], toolRoot()].flat()) {
    // An installed tool lies in the repository of a course.
    const log = existsSync(join(folder, '.git'))
      ? ifInGit(folder, 'rev-list', '--topo-order', 'HEAD')
      : undefined;
    if (log !== undefined)
      return {
        folder,
        commits: line(log)
          .split('\n')
          .map((id) => id.slice(0, 12)),
      };
  }
  return { folder: '', commits: [] };
}

/** The files of a course that the tool in this archive would create. */
function unpack(archive: Buffer, hasSolutions: boolean): { files: CourseFiles; edits: string[] | undefined } {
  return withScratch('base', (scratch) => {
    const tool = join(scratch, 'package');
    mkdirSync(tool);
    const { failed, stderr, shortMessage } = execaSync('tar', ['-xzf', '-'], {
      cwd: scratch,
      input: archive,
      reject: false,
    });
    if (failed)
      throw new UsageError(
        `Nothing was written, because the course's earlier tool can't be unpacked: ${stderr || shortMessage}`,
      );
    const edits = existsSync(join(tool, EDITS))
      ? readJson(join(tool, EDITS), z.array(z.string()))
      : undefined;
    return { files: courseFiles(hasSolutions ? tool : undefined, undefined, tool), edits };
  });
}

function digestOf(files: CourseFiles): string {
  const labs = [...files].filter(([path]) => /^(labs|skeletons)\//.test(path) && path !== COURSE);
  return sha256(
    labs
      .map(([path, content]) => `${path} ${sha256(content)}`)
      .sort()
      .join(),
  ).slice(0, 16);
}

export function ifInGit(folder: string, ...args: string[]): Buffer | undefined {
  try {
    return git(folder, args);
  } catch (error) {
    if (error instanceof GitError) return undefined;
    throw error;
  }
}
