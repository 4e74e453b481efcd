import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { builtFile, toolRoot } from 'harness/runtime';
import type { Tree } from '../../course/assignment-manifest.ts';
import { listFiles } from '../../files/list.ts';
import type { Packages } from '../lock-file.ts';
import { importedFiles, importedPackages } from './imports.ts';

/** `dist/students.json`: what the build prepares, because an installed tool can't. Paths are those of an assignment repository. */
export interface Prepared {
  readonly files: Readonly<Record<string, string>>;
  /** Declarations for the sources of the harness. */
  readonly types: Readonly<Record<string, string>>;
  /** The packages that the programs load. */
  readonly packages: readonly string[];
  readonly versions: Packages;
}

const TEMPLATE = 'grader/handout/tree';
const COPIED = [
  'LICENSE',
  'tsconfig.json',
  'labs/course.schema.json',
  'grader/bin/node-version.mjs',
  'grader/vitest/own-tests.config.mjs',
  'harness/src/student-globals.d.ts',
];
/** Packages that are run or loaded by name: for the type check, own tests, the parser and Node's types. */
const RUN_BY_NAME = ['typescript', 'vitest', 'ts-morph', '@types/node'];

/** What students get of the tool, whichever labs they have. */
export function toolFiles(): Pick<Prepared, 'packages' | 'versions'> & { readonly files: Tree } {
  const prepared: Prepared = JSON.parse(readFileSync(builtFile('students.json'), 'utf8'));
  const harness = harnessFiles(prepared.types);
  const files = new Map(harness);
  for (const path of listFiles(join(toolRoot(), TEMPLATE))) files.set(path, read(`${TEMPLATE}/${path}`));
  for (const path of COPIED) files.set(path, read(path));
  for (const [path, text] of Object.entries(prepared.files)) files.set(path, Buffer.from(text));
  const packages = [...prepared.packages, ...importedPackages(harness), ...RUN_BY_NAME];
  return { files, packages, versions: prepared.versions };
}

/** The sources of `harness/student`, which students read, and only the types of `harness/author`. */
function harnessFiles(types: Prepared['types']): Tree {
  const files = new Map<string, Buffer>();
  const add = (path: string, exists: (path: string) => boolean): void => {
    if (files.has(path)) return;
    const content = types[path] === undefined ? read(path) : Buffer.from(types[path]);
    files.set(path, content);
    for (const imported of importedFiles(path, content, exists)) add(imported, exists);
  };
  add('harness/src/student.ts', () => true);
  add('harness/src/author.d.ts', (path) => files.has(path) || path in types);
  return files;
}

function read(path: string): Buffer {
  return readFileSync(join(toolRoot(), path));
}
