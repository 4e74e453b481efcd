/**
 * What an update merges from: our files as we released them. An edit of the course's staff in it would be reverted, so a file counts
 * only if it has the id in our list, or if the update doesn't change it.
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { toolRoot } from 'harness/runtime';
import * as z from 'zod';
import { TOOL } from '../../course/tool.ts';
import { formatJson, readJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import { git, ifInGit, line } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import { type CourseFiles, courseFiles, readTree, TEMPLATE, tarballOf, treeOf } from './course-files.ts';
import { namedTool } from './installed-tool.ts';
import { blobId, releasedIds } from './released.ts';

export const ORIGIN = 'vendor/origin.json';
/** Version 4 stored the base itself, with the edits of the staff's checkout. */
export const OLD_BASE = 'vendor/base.zip';
const SCHEMA = 'lab-origin/5';
const RESTORE = 'Restore it from git or a backup.';

const Origin = z.object({
  schema: z.literal(SCHEMA),
  version: z.string().regex(/^\d+\.\d+\.\d+$/),
  /** The commit that the files came from, if any. Version 5 also listed its ancestors. */
  commits: z.array(z.string().regex(/^[0-9a-f]{12,}$/)),
});
type Origin = z.infer<typeof Origin>;

/** The contents of `ORIGIN` for a course that gets its files now. */
export function originText(staff: string | undefined): string {
  const commits = historyOf(staff).commits.slice(0, 1);
  return formatJson({ schema: SCHEMA, version: TOOL.version, commits } satisfies Origin);
}

export interface Base {
  readonly files: CourseFiles;
  /** Files of the course that are neither as we released them, nor as in the new version. */
  readonly unreleased: readonly string[];
  /** Files whose released text is nowhere to be found. Their base is empty, so each difference is a conflict. */
  readonly unavailable: readonly string[];
  /** Whether the course came with files that no release lists and that differ now. They may be ours, from after the last release. */
  readonly hasUnlistedOrigin: boolean;
}

/** The base from which the course `root` gets the files `next`. Throws `UsageError`. */
export function baseOf(root: string, staff: string | undefined, next: CourseFiles): Base {
  const origin = originOf(root);
  const [before, after] = [treeOf([...receivedFiles(root, staff, origin)]), treeOf([...next])];
  const ids = releasedIds(origin.version, staff, before, readTree(root, [...next.keys()]));
  const own = readTree(root, [...ids.keys(), ...next.keys()]);
  const contents = new Map([...before, ...after, ...own].map(([, content]) => [blobId(content), content]));
  for (const folder of [root, staff ?? [], toolRoot()].flat()) {
    const wanted = [...ids.values()].filter((id) => !contents.has(id));
    for (const content of readBlobs(folder, wanted)) contents.set(blobId(content), content);
  }
  const unchanged = new Map([...before].filter(([path, content]) => after.get(path)?.equals(content)));
  const changed = [...ids].filter(([path]) => !unchanged.has(path));
  return {
    files: new Map([
      ...unchanged,
      ...changed.map(([path, id]) => [path, contents.get(id) ?? Buffer.alloc(0)] as const),
    ]),
    unreleased: [...own]
      .filter(([path, content]) => ids.get(path) !== blobId(content) && !after.get(path)?.equals(content))
      .map(([path]) => path),
    unavailable: changed.filter(([, id]) => !contents.has(id)).map(([path]) => path),
    hasUnlistedOrigin:
      origin.version === TOOL.version &&
      [...before].some(([path, content]) => !unchanged.has(path) && ids.get(path) !== blobId(content)),
  };
}

/** What the course last got, as far as its tarball and its commit show. */
function receivedFiles(
  root: string,
  staff: string | undefined,
  { version, commits }: Omit<Origin, 'schema'>,
): CourseFiles {
  const tarball = tarballOf(version);
  const path = join(root, tarball);
  const packed = existsSync(path) ? readFileSync(path) : ifInGit(root, 'show', `HEAD:./${tarball}`);
  const history = historyOf(staff);
  const [commit = ''] = commits;
  const committed = history.commits.includes(commit)
    ? unpack(
        git(history.folder, ['archive', '--format=tgz', '--prefix=package/', commit]),
        staff !== undefined,
      )
    : [];
  return new Map([...(packed === undefined ? [] : unpack(packed, false)), ...committed]);
}

/** The contents with these ids that the repository of `folder` has. */
function readBlobs(folder: string, ids: readonly string[]): Buffer[] {
  if (ids.length === 0 || ifInGit(folder, 'rev-parse', '--git-dir') === undefined) return [];
  const output = git(folder, ['cat-file', '--batch=%(objectsize)'], { input: `${ids.join('\n')}\n` });
  const blobs: Buffer[] = [];
  for (let at = 0; at < output.length; ) {
    const start = output.indexOf('\n', at) + 1;
    const size = Number(output.toString('latin1', at, start));
    if (!Number.isNaN(size)) blobs.push(output.subarray(start, start + size));
    at = Number.isNaN(size) ? start : start + size + 1;
  }
  return blobs;
}

/** The files of earlier versions come first: after `git restore`, they are back, and a new `ORIGIN` is still there. */
function originOf(root: string): Omit<Origin, 'schema'> {
  if (existsSync(join(root, OLD_BASE))) return { commits: [], version: '4.0.0' };
  const hasOrigin = existsSync(join(root, ORIGIN));
  if (existsSync(join(root, tarballOf('0.1.0'))) || (!hasOrigin && namedTool(root)?.version === '0.1.0'))
    return { commits: [], version: '0.1.0' };
  if (!hasOrigin)
    throw new UsageError(`Nothing was written, because ${join(root, ORIGIN)} is missing. ${RESTORE}`);
  return readJson(join(root, ORIGIN), Origin, { advice: RESTORE });
}

/** The commits of the staff's checkout, or else of the tool's, newest first. */
function historyOf(staff: string | undefined): {
  readonly folder: string;
  readonly commits: readonly string[];
} {
  for (const folder of [staff ?? [], toolRoot()].flat()) {
    // An installed tool lies in the repository of a course, and a staff folder may have only solutions.
    const log = ['.git', 'grader'].every((name) => existsSync(join(folder, name)))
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
function unpack(archive: Buffer, hasSolutions: boolean): CourseFiles {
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
    // The first tool with `init` had another layout. The course's own files then identify its commit.
    if (!existsSync(join(tool, TEMPLATE))) return new Map();
    return courseFiles(hasSolutions ? tool : undefined, undefined, tool);
  });
}
