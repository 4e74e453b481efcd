/** The published types of each release, as `VERSION.json.gz`. The first three releases had no number of their own, and count as 1 to 3. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { TypeGraph } from './graph.ts';
import { publishedTypes } from './read-types.ts';

const FOLDER = 'grader/test/deprecated/types';
const EXTENSION = '.json.gz';

/** Keeps the types of a checkout's version. Those of a release never change, so an existing file stays. */
export function keepTypes(root: string): void {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const file = join(root, FOLDER, version + EXTENSION);
  if (!existsSync(file)) writeFileSync(file, gzipSync(JSON.stringify(publishedTypes(root)), { level: 9 }));
}

export function keptTypesByVersion(root: string): ReadonlyMap<string, TypeGraph> {
  const names = readdirSync(join(root, FOLDER)).filter((name) => name.endsWith(EXTENSION));
  return new Map(
    names.map((name) => [
      basename(name, EXTENSION),
      JSON.parse(gunzipSync(readFileSync(join(root, FOLDER, name))).toString()),
    ]),
  );
}
