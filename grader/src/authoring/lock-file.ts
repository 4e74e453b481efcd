/** npm's lock file, from which we cut those of courses and assignment repositories. */
import { readFileSync } from 'node:fs';
import { builtFile } from 'harness/runtime';
import * as z from 'zod';

export const Dependencies = z.record(z.string(), z.string());

const LockEntry = z.looseObject({
  name: z.string().optional(),
  version: z.string().optional(),
  resolved: z.string().optional(),
  link: z.boolean().optional(),
  dependencies: Dependencies.optional(),
  devDependencies: Dependencies.optional(),
  optionalDependencies: Dependencies.optional(),
  peerDependencies: Dependencies.optional(),
  peerDependenciesMeta: z.record(z.string(), z.looseObject({ optional: z.boolean().optional() })).optional(),
});
export type LockEntry = z.infer<typeof LockEntry>;
/** By their path, such as `node_modules/a/node_modules/b`. The project itself has the empty path. */
export type LockEntries = Readonly<Record<string, LockEntry>>;

export const Lock = z.looseObject({
  lockfileVersion: z.literal([2, 3]),
  packages: z.record(z.string(), LockEntry),
});

/** The texts of package.json and package-lock.json. */
export interface Packages {
  readonly manifest: string;
  readonly lock: string;
}

/** The tool's own. npm leaves the lock file out of a package, so they come from the copy that the build keeps for handouts. */
export function testedPackages(): Packages {
  return JSON.parse(readFileSync(builtFile('students.json'), 'utf8')).versions;
}

export function isFromRegistry({ resolved }: LockEntry): boolean {
  return resolved === undefined || /^https?:.*\/-\//.test(resolved);
}

/** Finds the paths of packages and all their dependencies in the lock file. */
export function findDependencies(packages: LockEntries, names: readonly string[]): Set<string> {
  const reached = new Set<string>();
  const visit = (from: string, name: string, isRequired: boolean): void => {
    const path = resolvePackage(packages, from, name);
    if (path === undefined) {
      if (isRequired) throw new Error(`${from} requires ${name}, which is not in package-lock.json.`);
      return;
    }
    if (reached.has(path)) return;
    reached.add(path);
    const entry = packages[path];
    for (const needed of Object.keys(entry?.dependencies ?? {})) visit(path, needed, true);
    for (const wanted of Object.keys(entry?.optionalDependencies ?? {})) visit(path, wanted, false);
    for (const peer of requiredPeers(entry)) visit(path, peer, true);
  };
  for (const name of names) visit('', name, true);
  return reached;
}

export function requiredPeers(entry: LockEntry | undefined): string[] {
  return Object.keys(entry?.peerDependencies ?? {}).filter(
    (peer) => entry?.peerDependenciesMeta?.[peer]?.optional !== true,
  );
}

/** The path of the package `name` for the one at `from`, by Node's algorithm. */
export function resolvePackage(packages: LockEntries, from: string, name: string): string | undefined {
  for (let folder = from; ; folder = folder.slice(0, Math.max(0, folder.lastIndexOf('node_modules/') - 1))) {
    const path = pathIn(folder, name);
    if (packages[path] !== undefined) return path;
    if (folder === '') return undefined;
  }
}

/** The path of the package `name` if it is installed right inside `folder`. */
export function pathIn(folder: string, name: string): string {
  return `${folder === '' ? '' : `${folder}/`}node_modules/${name}`;
}
