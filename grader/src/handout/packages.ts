import * as z from 'zod';
import { formatJson, parseJson } from '../files/json.ts';

const Dependencies = z.record(z.string(), z.string());

const Package = z.looseObject({
  version: z.string(),
  license: z.string(),
  engines: z.record(z.string(), z.string()),
  devDependencies: Dependencies,
  allowScripts: z.record(z.string(), z.boolean()).optional(),
});

const LockEntry = z.looseObject({
  resolved: z.string().optional(),
  link: z.boolean().optional(),
  dependencies: Dependencies.optional(),
  optionalDependencies: Dependencies.optional(),
  peerDependencies: Dependencies.optional(),
  peerDependenciesMeta: z.record(z.string(), z.looseObject({ optional: z.boolean().optional() })).optional(),
});
type LockEntry = z.infer<typeof LockEntry>;

const Lock = z.looseObject({ lockfileVersion: z.literal(3), packages: z.record(z.string(), LockEntry) });

/** The texts of package.json and package-lock.json. */
export interface Packages {
  readonly manifest: string;
  readonly lock: string;
}

/**
 * Creates package.json and the lock file of an assignment repository. They contain the packages in `needed`,
 * their types and their dependencies, in the versions that are locked here. Throws if one of them is not
 * among the dependencies of this repository.
 */
export function handoutPackages(
  sources: { readonly manifest: string; readonly lock: string },
  needed: Iterable<string>,
  scripts: Readonly<Record<string, string>>,
): Packages {
  const own = parseJson(sources.manifest, 'package.json', Package);
  // Not the parsed version, to keep the order of keys.
  const raw: { packages: Record<string, Record<string, unknown>> } = JSON.parse(sources.lock);
  const lock = parseJson(sources.lock, 'package-lock.json', Lock);
  const wanted = new Set(needed);
  const devDependencies = selectDependencies(own.devDependencies, wanted);
  const head = { name: 'distributed-systems-labs', version: own.version };
  const tail = { license: own.license, workspaces: ['harness'], devDependencies, engines: own.engines };
  const reached = findDependencies(lock.packages, Object.keys(devDependencies));
  // Imported packages that package.json doesn't list must be dependencies of listed ones.
  const missing = [...wanted].find((name) => !reached.has(`node_modules/${name}`));
  if (missing !== undefined) {
    throw new Error(`The assignment repository requires the package ${missing}. Add it to package.json.`);
  }
  const entries = Object.entries(raw.packages)
    .filter(([path]) => reached.has(path))
    .map(([path, { funding: _, ...entry }]): [string, object] => [path, entry]);
  const names = new Set(entries.map(([path]) => path.slice(path.lastIndexOf('node_modules/') + 13)));
  const allowScripts = Object.fromEntries(
    Object.entries(own.allowScripts ?? {}).filter(([name]) => names.has(name)),
  );
  return {
    manifest: formatJson({ ...head, private: true, type: 'module', scripts, ...tail, allowScripts }),
    lock: formatJson({
      ...head,
      lockfileVersion: 3,
      requires: true,
      packages: {
        '': { ...head, ...tail },
        harness: raw.packages.harness,
        ...Object.fromEntries(entries),
        'node_modules/harness': raw.packages['node_modules/harness'],
      },
    }),
  };
}

/** Selects the dependencies in `needed` and their types. */
function selectDependencies(
  all: Readonly<Record<string, string>>,
  needed: ReadonlySet<string>,
): Record<string, string> {
  const names = new Set(needed);
  for (const name of [...names]) names.add(typesOf(name));
  return Object.fromEntries(Object.entries(all).filter(([name]) => names.has(name)));
}

function typesOf(name: string): string {
  return `@types/${name.replace('@', '').replace('/', '__')}`;
}

/** Finds the paths of packages and all their dependencies in the lock file, with Node's algorithm. */
function findDependencies(
  packages: Readonly<Record<string, LockEntry>>,
  names: readonly string[],
): Set<string> {
  const reached = new Set<string>();
  const visit = (from: string, name: string, isRequired: boolean): void => {
    const path = resolve(packages, from, name);
    if (path === undefined) {
      if (isRequired) throw new Error(`${from} requires ${name}, which is not in package-lock.json.`);
      return;
    }
    if (reached.has(path)) return;
    reached.add(path);
    const entry = packages[path];
    for (const needed of Object.keys(entry?.dependencies ?? {})) visit(path, needed, true);
    for (const wanted of Object.keys(entry?.optionalDependencies ?? {})) visit(path, wanted, false);
    for (const peer of Object.keys(entry?.peerDependencies ?? {})) {
      if (entry?.peerDependenciesMeta?.[peer]?.optional !== true) visit(path, peer, true);
    }
  };
  for (const name of names) visit('', name, true);
  return reached;
}

function resolve(
  packages: Readonly<Record<string, LockEntry>>,
  from: string,
  name: string,
): string | undefined {
  for (let folder = from; ; folder = folder.slice(0, Math.max(0, folder.lastIndexOf('node_modules/') - 1))) {
    const path = `${folder === '' ? '' : `${folder}/`}node_modules/${name}`;
    if (packages[path] !== undefined) return path;
    if (folder === '') return undefined;
  }
}
