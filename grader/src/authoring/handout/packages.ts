import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { formatJson, parseJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import {
  Dependencies,
  findDependencies,
  isFromRegistry,
  Lock,
  type LockEntry,
  type Packages,
} from '../lock-file.ts';

const Package = z.looseObject({
  version: z.string(),
  license: z.string(),
  engines: z.record(z.string(), z.string()),
  dependencies: Dependencies.optional(),
  devDependencies: Dependencies.optional(),
  allowScripts: z.record(z.string(), z.boolean()).optional(),
});

/**
 * Creates package.json and the lock file of an assignment repository. They contain the packages in `needed`,
 * their types and their dependencies, in the versions that are locked in `sources`. Packages that the tool
 * doesn't have come from `courseLock`. Throws `UsageError` if they are not there either.
 */
export function handoutPackages(
  sources: Packages,
  needed: Iterable<string>,
  scripts: Readonly<Record<string, string>>,
  courseLock?: string,
): Packages {
  const own = parseJson(sources.manifest, 'package.json', Package);
  // Not the parsed version, to keep the order of keys.
  const raw: { packages: Record<string, Record<string, unknown>> } = JSON.parse(sources.lock);
  const lock = parseJson(sources.lock, 'package-lock.json', Lock);
  const wanted = new Set(needed);
  const devDependencies = selectDependencies({ ...own.dependencies, ...own.devDependencies }, wanted);
  const head = { name: 'distributed-systems-labs', version: own.version };
  const tail = { license: own.license, workspaces: ['harness'], devDependencies, engines: own.engines };
  const reached = findDependencies(lock.packages, Object.keys(devDependencies));
  const locked = new Map(Object.entries(raw.packages).filter(([path]) => reached.has(path)));
  for (const name of [...wanted].filter((one) => !reached.has(`node_modules/${one}`)).sort()) {
    for (const [path, entry] of lockedInCourse(name, courseLock)) {
      const known = locked.get(path) ?? entry;
      if (known.version !== entry.version)
        throw new UsageError(
          `A lab imports ${name}, which needs version ${entry.version} of ${path}. The tool needs ${known.version}: install that version in the course.`,
        );
      locked.set(path, known);
      const direct = [name, typesOf(name)].find((one) => path === `node_modules/${one}`);
      if (direct !== undefined) devDependencies[direct] = entry.version ?? '*';
    }
  }
  const entries = [...locked].map(([path, { funding: _, devOptional: __, ...entry }]): [string, object] => [
    path,
    { ...entry, dev: true },
  ]);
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

/** The text of the lock file of a course, or of the project around it. */
export function nearestLock(folder: string): string | undefined {
  const path = join(folder, 'package-lock.json');
  if (existsSync(path)) return readFileSync(path, 'utf8');
  return dirname(folder) === folder ? undefined : nearestLock(dirname(folder));
}

/** The entries for a package, its types and their dependencies. Students download them from their own registry. */
function lockedInCourse(name: string, lock: string | undefined): [string, LockEntry][] {
  const packages = lock === undefined ? {} : parseJson(lock, 'package-lock.json', Lock).packages;
  const isInstallable = (one: string): boolean => {
    const entry = packages[`node_modules/${one}`];
    return entry !== undefined && isFromRegistry(entry);
  };
  if (!isInstallable(name))
    throw new UsageError(
      `A lab imports the package ${name}, which students can't install. Install it from a registry (\`npm install ${name}\`), or remove the import.`,
    );
  const reached = findDependencies(packages, [name, typesOf(name)].filter(isInstallable));
  return Object.entries(packages)
    .filter(([path]) => reached.has(path))
    .map(([path, { resolved: _, ...entry }]) => [path, entry]);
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
