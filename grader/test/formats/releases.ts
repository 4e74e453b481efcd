/** The data that earlier releases wrote. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../documentation/pages.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** Returns a new copy of a release's data, and the private folder in it. */
export function unpack(version: number) {
  const home = scratchFolder();
  execFileSync('tar', [
    '-xzf',
    join(root, `solutions-private/releases/version-${version}.tar.gz`),
    '-C',
    home,
  ]);
  return { home, term: join(home, 'term') };
}

/** By name. All items of an array have the name `*`. */
type Fields = Map<string, Fields>;

function addFields(value: unknown, fields: Fields = new Map()): Fields {
  if (typeof value !== 'object' || value === null) return fields;
  for (const key of Object.keys(value)) {
    const name = Array.isArray(value) ? '*' : key;
    if (!fields.has(name)) fields.set(name, new Map());
    addFields(value[key], fields.get(name));
  }
  return fields;
}

function pathsIn(fields: Fields): string[] {
  return [...fields].flatMap(([name, inner]) => ['', ...pathsIn(inner)].map((path) => `.${name}${path}`));
}

/** The paths of the fields that only `before` has. */
export function lostFields(before: unknown, after: unknown): string[] {
  const kept = new Set(pathsIn(addFields(after)));
  return pathsIn(addFields(before)).filter((path) => !kept.has(path));
}
