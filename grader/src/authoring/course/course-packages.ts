/** The packages of a course: the tool's have the versions that we tested, and those that staff added keep theirs. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { TOOL } from '../../course/tool.ts';
import { formatJson, parseJson } from '../../files/json.ts';
import {
  Dependencies,
  findDependencies,
  isFromRegistry,
  Lock,
  type LockEntries,
  type LockEntry,
  type Packages,
  pathIn,
  requiredPeers,
  resolvePackage,
  testedPackages,
} from '../lock-file.ts';
import { isTarballOfTool, TARBALL } from './course-files.ts';

export const LOCK_FILE = 'package-lock.json';
const TOOL_PATH = pathIn('', TOOL.name);
const KINDS = ['dependencies', 'devDependencies', 'optionalDependencies', 'peerDependencies'] as const;
const TOP_LEVEL = /^node_modules\/(@[^/]+\/)?[^/]+$/;

const Manifest = z.looseObject({
  name: z.string().optional(),
  scripts: z.record(z.string(), z.string()).optional(),
  dependencies: Dependencies.optional(),
  devDependencies: Dependencies.optional(),
  optionalDependencies: Dependencies.optional(),
  peerDependencies: Dependencies.optional(),
  allowScripts: z.record(z.string(), z.unknown()).optional(),
});

/** A package, and the lock file in which its dependencies are found. */
interface Source {
  readonly entries: LockEntries;
  readonly path: string;
}

/** The packages of the course `root` after an update. `given` is the package.json of a new course. Throws `UsageError`. */
export function renewedPackages(root: string, given: string, tarball: Buffer): Packages {
  const [file, lockFile] = [join(root, 'package.json'), join(root, LOCK_FILE)];
  const own = readInOrder(file, Manifest, 'Nothing was written. Fix that, and run the update again.');
  const ours = parseJson(given, 'package.json', Manifest);
  const allowed = Object.entries(own.allowScripts ?? {}).filter(
    ([name]) => !isTarballOfTool(name.replace(/^file:/, '')),
  );
  const manifest = formatJson({
    ...own,
    scripts: { ...ours.scripts, ...own.scripts },
    dependencies: { ...own.dependencies, ...ours.dependencies },
    allowScripts: { ...ours.allowScripts, ...Object.fromEntries(allowed) },
  });
  const advice = `Nothing was written. Restore ${LOCK_FILE} from git, or delete it, and run the update again.`;
  const earlier = existsSync(lockFile) ? readInOrder(lockFile, Lock, advice).packages : {};
  return { manifest, lock: courseLock(manifest, tarball, earlier) };
}

/** Parsing with a schema would change the order of keys. */
function readInOrder<T>(file: string, schema: z.ZodType<T>, advice: string): T {
  const text = readFileSync(file, 'utf8');
  parseJson(text, file, schema, { advice });
  return JSON.parse(text);
}

/**
 * The lock file of a course with this package.json and this tarball of the tool. Its other packages come from `earlier`.
 * `npm install` adds those that are missing there.
 */
export function courseLock(
  manifest: string,
  tarball: Buffer,
  earlier: LockEntries = {},
  tested: Packages = testedPackages(),
): string {
  const course = JSON.parse(manifest);
  const names = KINDS.flatMap((kind) => Object.keys(course[kind] ?? {})).filter((name) => name !== TOOL.name);
  const entries = mergeEntries(entriesOfTool(tested, tarball), earlier, names);
  const head = pick(course, ['name', 'version']);
  return formatJson({
    ...head,
    lockfileVersion: 3,
    requires: true,
    // In npm's order, so that `npm install` has nothing to rewrite.
    packages: {
      '': { ...head, ...pick(course, ['license', 'workspaces', ...KINDS, 'engines']) },
      ...Object.fromEntries(Object.entries(entries).sort(([a], [b]) => a.localeCompare(b, 'en'))),
    },
  });
}

function pick(object: Readonly<Record<string, unknown>>, keys: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(keys.map((key) => [key, object[key]]));
}

function entriesOfTool({ manifest, lock }: Packages, tarball: Buffer): LockEntries {
  const tool = JSON.parse(manifest);
  const packages: LockEntries = JSON.parse(lock).packages;
  const reached = findDependencies(packages, Object.keys(tool.dependencies));
  return {
    [TOOL_PATH]: {
      version: tool.version,
      resolved: `file:${TARBALL}`,
      integrity: `sha512-${createHash('sha512').update(tarball).digest('base64')}`,
      ...pick(tool, ['license', 'workspaces', 'dependencies', 'bin', 'engines']),
    },
    ...Object.fromEntries(
      Object.entries(packages)
        .filter(([path]) => reached.has(path))
        .map(([path, entry]) => [path, isFromRegistry(entry) ? { ...entry, resolved: undefined } : entry]),
    ),
  };
}

/**
 * One tree with all of `ours`, and the packages `names` of `theirs`, in which each package finds the versions that it found before.
 * Labs import the tool's packages, so those stay at the top, unless the course itself asks for another version.
 */
function mergeEntries(ours: LockEntries, theirs: LockEntries, names: readonly string[]): LockEntries {
  const tree: Record<string, LockEntry> = {};
  const sources = new Map<string, Source>();
  const place = (at: string, { entries, path }: Source): void => {
    for (const [inner, entry] of Object.entries(entries)) {
      if (inner !== path && !inner.startsWith(`${path}/node_modules/`)) continue;
      tree[at + inner.slice(path.length)] = entry;
      sources.set(at + inner.slice(path.length), { entries, path: inner });
    }
  };
  for (const [path, entry] of Object.entries(theirs)) {
    const isDirect = names.some((name) => path === pathIn('', name)) && !isSame(entry, ours[path]);
    // A workspace or a local folder is a link at the top, and an entry for the folder itself.
    const isLink = entry.link === true && TOP_LEVEL.test(path) && path !== TOOL_PATH;
    if (!isDirect && !isLink) continue;
    place(path, { entries: theirs, path });
    if (isLink && entry.resolved) place(entry.resolved, { entries: theirs, path: entry.resolved });
  }
  for (const path of Object.keys(ours))
    if (TOP_LEVEL.test(path) && tree[path] === undefined) place(path, { entries: ours, path });
  // The loop also visits what it adds, and each package before those inside it.
  for (const [at, { entries, path }] of sources) {
    const entry = entries[path];
    const own = { ...entry?.dependencies, ...entry?.optionalDependencies, ...entry?.devDependencies };
    for (const name of [...Object.keys(own), ...requiredPeers(entry)]) {
      const wanted = resolvePackage(entries, path, name);
      const found = resolvePackage(tree, at, name);
      if (wanted === undefined) continue;
      if (found === undefined) place(pathIn('', name), { entries, path: wanted });
      // A peer is shared by definition, so npm accepts no private copy of it.
      else if (name in own && !isSame(tree[found], entries[wanted]))
        place(pathIn(at, name), { entries, path: wanted });
    }
  }
  return tree;
}

function isSame(first: LockEntry | undefined, second: LockEntry | undefined): boolean {
  const identify = (entry: LockEntry | undefined): string =>
    JSON.stringify([entry?.name, entry?.version, entry && !isFromRegistry(entry) && entry.resolved]);
  return identify(first) === identify(second);
}
