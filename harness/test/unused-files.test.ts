/** The product contains only what a user's command runs. Code for a benchmark or a test belongs beside it. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ts } from 'ts-morph';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

/** Source files that stay although no program imports them, each with its reason. */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  'grader/src/css.d.ts': 'gives a type to imported styles',
  'grader/src/files/fs-native-extensions.d.ts': 'gives types to a package that has none',
  'harness/src/programs/vitest-setup.ts': "is loaded by labs/vitest.config.ts for students' own tests",
};

/** For each source file, the paths that it imports. */
type Imports = ReadonlyMap<string, readonly string[]>;

function problemsOf(
  imports: Imports,
  entryPoints: readonly string[],
  exceptions: readonly string[],
): string[] {
  const used = new Set(entryPoints);
  for (const path of used) for (const next of imports.get(path) ?? []) used.add(next);
  const unused = [...imports.keys()].filter((path) => !used.has(path));
  return [
    ...unused
      .filter((path) => !exceptions.includes(path))
      .map(
        (path) =>
          `No program imports ${path}. Delete it, or move it beside the benchmark or test that uses it.`,
      ),
    ...exceptions
      .filter((path) => !unused.includes(path))
      .map((path) => `${path} needs no exception any more.`),
  ];
}

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

function filesIn(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((path) => /\.(tsx?|css)$/.test(path));
}

function importsOf(path: string): string[] {
  return ts.preProcessFile(read(path)).importedFiles.flatMap(({ fileName }) => {
    if (fileName === '#compiler')
      return ['node', 'page'].map((host) => `grader/src/host/${host}-compiler.ts`);
    if (fileName === '#host') return ['grader/src/host/node.ts', 'grader/src/host/page.ts'];
    if (fileName.startsWith('#host/'))
      return ['node', 'page'].map((host) => `${fileName.replace('#host', `harness/src/host/${host}`)}.ts`);
    return fileName.startsWith('.') ? [posix.join(posix.dirname(path), fileName.replace('?inline', ''))] : [];
  });
}

/** The exports of the harness, and the source files that the build names as programs. */
function entryPoints(): string[] {
  const exported = Object.values<string>(JSON.parse(read('harness/package.json')).exports);
  const built = filesIn('grader/build').flatMap(
    (path) => read(path).match(/(?<=')(grader|harness)\/src\/[^']+\.tsx?(?=')/g) ?? [],
  );
  return [...exported.map((path) => posix.join('harness', path)), ...built];
}

it('has no source file that only benchmarks, tests or other unused files import', () => {
  const sources = ['grader/src', 'harness/src'].flatMap(filesIn);
  const imports = new Map(sources.map((path) => [path, importsOf(path)]));
  expect(problemsOf(imports, entryPoints(), Object.keys(EXCEPTIONS))).toEqual([]);
});

it('finds unused files that import each other, and exceptions for used or deleted files', () => {
  const imports = new Map(Object.entries({ main: ['used'], used: [], a: ['b'], b: ['a'], types: [] }));
  expect(problemsOf(imports, ['main'], ['types', 'used', 'deleted'])).toEqual([
    expect.stringContaining('No program imports a.'),
    expect.stringContaining('No program imports b.'),
    'used needs no exception any more.',
    'deleted needs no exception any more.',
  ]);
});
