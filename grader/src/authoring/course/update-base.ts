/**
 * Finds the base of an update: the files as the course received them. They are in the course's record, or else in the commit and the
 * tarball that it came from. The course's own files are never a source, and where there is no base, each difference is a conflict.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar/extract';
import { sha256 } from '../../files/hash.ts';
import { readJson } from '../../files/json.ts';
import { withScratch } from '../../files/scratch.ts';
import { git, ifInGit } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import {
  type CourseFiles,
  courseFiles,
  isPrivate,
  readTree,
  TEMPLATE,
  TOOL_TESTS,
  tarballOf,
  treeOf,
} from './course-files.ts';
import { namedTool } from './installed-tool.ts';
import type { Tree } from './merge-trees.ts';
import { COPIES, damaged, ORIGIN, Origin, readZip } from './received.ts';
import { cloneOf, commitIn, commonCommit, historyOf } from './source-clone.ts';

/** Version 4 kept one copy of all files. */
export const OLD_BASE = 'vendor/base.zip';
const RESTORE = 'Restore it from git or a backup.';
const LAB_FILE = /^(labs\/|skeletons\/|solutions-private\/lab)/;

type Source = Omit<Origin, 'schema'>;

export interface Base {
  readonly files: CourseFiles;
  /** Files of the course that are neither as in the base, nor as in the new version. */
  readonly edited: readonly string[];
  /** Files of the course whose base is unknown. */
  readonly unknown: readonly string[];
}

/** The base from which the course `root` gets the files `next`. Throws `UsageError`. */
export function baseOf(root: string, staff: string | undefined, next: CourseFiles): Base {
  const origin = originOf(root);
  const clone = cloneOf(staff);
  const [recorded] = origin.commits;
  const commit = clone && recorded && commitIn(clone, recorded);
  const filesAt = (id: string | undefined): Tree =>
    clone === undefined || id === undefined
      ? new Map()
      : unpack(git(clone, ['archive', '--prefix=package/', id]), `commit ${id}`, staff !== undefined);
  const received = receivedFiles(root, origin, staff !== undefined, () => filesAt(commit));
  const after = treeOf([...next]);
  const own = readTree(root, [...received.keys(), ...after.keys()]);

  // The course may have come with edits that this clone never had, as from a fork. With those in the base, the merge would undo them.
  const history = clone === undefined ? undefined : historyOf(clone);
  const isReplaced = [...received].some(([path, text]) => !after.get(path)?.equals(text));
  if (clone !== undefined && history === undefined && isReplaced)
    throw new UsageError(
      `Nothing was written, because ${clone} has only a part of its history. All of it is needed to tell your edits from ours. Run \`git fetch --unshallow\` there first.`,
    );
  const common = clone && commit && commonCommit(clone, commit);
  const isOtherBranch = recorded !== undefined && (commit === undefined || common !== commit);
  // A text from before the common commit is an edit too: it undoes one of our changes.
  const later = clone && common ? historyOf(clone, common) : history;
  const isEdit = (path: string, content: Buffer): boolean => {
    const text = after.get(path);
    const isOurs = (LAB_FILE.test(path) ? later : history)?.hasText(content);
    if (history === undefined || isOurs || text?.equals(content)) return false;
    // The history says nothing about a file that isn't committed in the clone, or that `init` rewrites.
    return isOtherBranch || text === undefined || history.hasText(text);
  };
  const edits = new Set([...received].filter(([path, text]) => isEdit(path, text)).map(([path]) => path));
  const isDeleted = (path: string): boolean => isOtherBranch && LAB_FILE.test(path) && !received.has(path);
  const shared = edits.size > 0 || isOtherBranch ? [...filesAt(common)] : [];
  const beforeEdits = shared.filter(([path]) => edits.has(path) || isDeleted(path));

  const knownParts = new Set([...received.keys()].map(isPrivate));
  const unknown = [...own.keys()].filter(
    (path) => !knownParts.has(isPrivate(path)) || (edits.has(path) && common === undefined),
  );
  // Without a base, a file that we have deleted would stay as the course's own. An empty one makes it a conflict.
  const dropped = unknown.filter(
    (path) => !after.has(path) && history?.paths.has(path) && LAB_FILE.test(path) && !TOOL_TESTS.test(path),
  );
  const files = new Map([
    ...[...received].filter(([path]) => !edits.has(path)),
    ...beforeEdits,
    ...dropped.map((path) => [path, Buffer.alloc(0)] as const),
  ]);
  const edited = [...own]
    .filter(([path, content]) => ![files, after].some((tree) => tree.get(path)?.equals(content)))
    .map(([path]) => path);
  return { files, edited, unknown };
}

/** The public files, and the private ones, each from the first source that has them. */
function receivedFiles(root: string, origin: Source, hasStaff: boolean, committed: () => Tree): Tree {
  const isWanted = (path: string): boolean => hasStaff || !isPrivate(path);
  if (existsSync(join(root, OLD_BASE)))
    return treeOf([...readZip(join(root, OLD_BASE))].filter(([path]) => isWanted(path)));
  const copies = COPIES.filter(isWanted);
  const missing = copies.filter((copy) => !(copy in origin.copies && existsSync(join(root, copy))));
  const kept = copies
    .filter((copy) => !missing.includes(copy))
    .flatMap((copy) => {
      const file = join(root, copy);
      if (sha256(readFileSync(file)) !== origin.copies[copy]) throw damaged(file);
      return [...readZip(file)];
    });
  if (missing.length === 0) return new Map(kept);
  const missingParts = new Set(missing.map(isPrivate));
  const rebuilt = [...(missingParts.has(false) ? packedFiles(root, origin.version) : []), ...committed()];
  return new Map([...rebuilt.filter(([path]) => missingParts.has(isPrivate(path))), ...kept]);
}

function packedFiles(root: string, version: string): Tree {
  const tarball = tarballOf(version);
  const path = join(root, tarball);
  const packed = existsSync(path) ? readFileSync(path) : ifInGit(root, 'show', `HEAD:./${tarball}`);
  return packed === undefined ? new Map() : unpack(packed, path, false);
}

/** The files of earlier versions come first: after `git restore`, they are back, and a new `ORIGIN` is still there. */
function originOf(root: string): Source {
  if (existsSync(join(root, OLD_BASE))) return { version: '4.0.0', commits: [], copies: {} };
  const hasOrigin = existsSync(join(root, ORIGIN));
  if (existsSync(join(root, tarballOf('0.1.0'))) || (!hasOrigin && namedTool(root)?.version === '0.1.0'))
    return { version: '0.1.0', commits: [], copies: {} };
  if (!hasOrigin)
    throw new UsageError(`Nothing was written, because ${join(root, ORIGIN)} is missing. ${RESTORE}`);
  return readJson(join(root, ORIGIN), Origin, { advice: RESTORE });
}

/** The files of a course that the tool in this archive would create. */
function unpack(archive: Buffer, name: string, hasSolutions: boolean): Tree {
  return withScratch('base', (scratch) => {
    const file = join(scratch, 'archive');
    writeFileSync(file, archive);
    try {
      extract({ file, cwd: scratch, sync: true, strict: true, preserveOwner: false });
    } catch (error) {
      throw new UsageError(
        `Nothing was written, because ${name} can't be unpacked: ${(error as Error).message}. ${RESTORE}`,
      );
    }
    const tool = join(scratch, 'package');
    // The first tool with `init` had another layout.
    if (!existsSync(join(tool, TEMPLATE))) return new Map();
    const staff = hasSolutions && existsSync(join(tool, 'solutions-private')) ? tool : undefined;
    return treeOf([...courseFiles(staff, undefined, tool)]);
  });
}
