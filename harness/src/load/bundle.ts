import type { BuildOptions } from 'esbuild';
import { sourceUrl } from '#host/bundler';
import { parseBundle } from './bundle-tree.ts';
import { type Output, resolveImports, runEsbuild } from './esbuild.ts';
import { withGuards } from './guards.ts';
import { instrument } from './instrument.ts';
import { numbersIn } from './numbers.ts';
import { NotExamined, type Problem } from './problem.ts';
import { hasPrivateNames, hasRenamedClasses, isRefusedBySes } from './rewrite-needs.ts';
import { findSimilarFile } from './similar-file.ts';
import { isCode, type SourceFile } from './source/submission.ts';
import { SourceMap } from './source-map.ts';
import { SOURCE_PREFIX } from './stack.ts';
import { findConstants } from './stateless.ts';
import { EVAL_ALIAS } from './structure/unavailable.ts';

export interface Bundle {
  /**
   * An expression for a function that returns a loader for each file that checks use. A file runs when it is loaded, so an error in it
   * fails only the checks that load it. Except in mode `processes`, it is wrapped in a function that takes the counter.
   */
  readonly code: string;
  /** The source map to the student's files. */
  readonly map: string;
  /** For each file that checks use, all files that it loads, including itself. For a file with problems, also the files with the problems. */
  readonly loads: ReadonlyMap<string, ReadonlySet<string>>;
  /** Why some files are missing in `code`. */
  readonly problems: readonly Problem[];
}

export interface BundleOptions {
  /**
   * - `simulated` (default): `#x` becomes a field that the harness can see. Async code is compiled to code that needs `Promise`, which
   *   nodes don't have, so it throws at its line.
   * - `promises`: both stay as they are.
   * - `processes`: the files run in Node and may import sockets.
   */
  readonly mode?: 'simulated' | 'promises' | 'processes';
  /** Includes the source map in `code`, for a debugger, and counts nothing. This folder contains the student's files. */
  readonly debuggerFolder?: string;
}

const NO_ASYNC = { 'async-await': false, 'async-generator': false, 'for-await': false };

/** Compiles `import()` to a call of `require`, which doesn't exist in the realm. */
const NO_DYNAMIC_IMPORT = { 'dynamic-import': false };

/** The rewrites need a parser that takes 0.3 s to load, and most submissions don't need them. */
const loadRewrites = () => import('./rewrite.ts');

/** Bundles the student's files. `exports` maps the name of each export that checks use to its file. */
export async function bundleSubmission(
  files: readonly SourceFile[],
  exports: Readonly<Record<string, string>>,
  options: BundleOptions = {},
): Promise<Bundle> {
  const { mode = 'simulated', debuggerFolder } = options;
  const texts = await readTexts(files, mode);
  const paths = [...new Set(Object.values(exports))];
  const missing = paths.filter((path) => !texts.has(path));
  const existing = paths.filter((path) => texts.has(path));
  const problems = missing.map((path) =>
    missingFile(
      path,
      [...texts.keys()].filter((one) => !paths.includes(one)),
    ),
  );
  const loads = new Map(missing.map((path) => [path, new Set([path])]));
  const build = (some: readonly string[]) => buildFiles(texts, some, mode, debuggerFolder === undefined);
  let built = await build(existing);
  if (!('code' in built)) {
    const valid: string[] = [];
    for (const path of existing) {
      const alone = await build([path]);
      if ('code' in alone) valid.push(path);
      else {
        problems.push(...alone);
        loads.set(path, new Set([path, ...alone.map((problem) => problem.path)]));
      }
    }
    built = await build(valid);
  }
  if (!('code' in built)) throw new Error(`Files that bundle alone fail together: ${built[0]?.message}`);
  const { code, map } = built;
  return {
    code: debuggerFolder === undefined ? code : inlineMap(code, map, debuggerFolder),
    map,
    loads: new Map([...loads, ...built.loads]),
    problems: [...new Map(problems.map((problem) => [JSON.stringify(problem), problem])).values()],
  };
}

type Mode = NonNullable<BundleOptions['mode']>;

async function readTexts(files: readonly SourceFile[], mode: Mode): Promise<ReadonlyMap<string, string>> {
  const code = files.filter(isCode);
  const exposed =
    mode === 'simulated' && hasPrivateNames(code) ? (await loadRewrites()).exposePrivateNames(code) : [];
  // A byte order mark would count as a column.
  return new Map([...files, ...exposed].map(({ path, text }) => [path, text.replace(/^\uFEFF/, '')]));
}

/** Bundles the files `paths` with everything that they import. Returns the problems if that fails. */
async function buildFiles(
  texts: ReadonlyMap<string, string>,
  paths: readonly string[],
  mode: Mode,
  isCounted: boolean,
): Promise<Pick<Bundle, 'code' | 'map' | 'loads'> | readonly Problem[]> {
  const built = await (mode === 'processes' ? buildForNode(texts, paths) : buildForRealm(texts, paths, mode));
  if (!('code' in built)) return built;
  const { code, map } = built;
  const loads = new Map(paths.map((path) => [path, built.loadedBy(path)]));
  if (mode === 'processes') return { code: `${code}\nreturn exports; })`, map, loads };
  const modules = `${code}\nreturn { files: exports`;
  try {
    const tree = parseBundle(`${modules} }; })`);
    const constants = mode === 'simulated' ? findConstants(tree) : undefined;
    const shared = constants === undefined ? '' : `, constants: () => [${constants.join(', ')}]`;
    const whole = `${modules}${shared}, numbers: [${numbersIn(tree)}] }; })`;
    const finish = isCounted ? instrument : withGuards;
    return { ...finish({ code: whole, map }, tree, mode === 'promises'), loads };
  } catch (error) {
    return [parserProblem(error, map)];
  }
}

/** The problem for an error of `parseBundle`. Throws `NotExamined` if it has no place in the student's files. */
function parserProblem(error: unknown, map: string): Problem {
  const { loc, message } = error as Error & { loc?: { line: number; column: number } };
  const place = loc && new SourceMap(map).place([{ fn: '', line: loc.line, column: loc.column + 1 }]);
  if (place === undefined)
    throw new NotExamined(`The bundle can't be read (${message}). A file may be nested too deeply.`);
  const { path, line, column } = place;
  return { kind: 'syntax', path, line, column, message: message.replace(/ \(\d+:\d+\)$/, '') };
}

function buildForNode(texts: ReadonlyMap<string, string>, paths: readonly string[]) {
  return runEsbuild({
    ...entryFor(paths, 'require'),
    target: 'node20.19',
    plugins: [resolveImports(texts, true)],
  });
}

async function buildForRealm(
  texts: ReadonlyMap<string, string>,
  paths: readonly string[],
  mode: Mode,
): Promise<Output | readonly Problem[]> {
  const run = (supported: BuildOptions['supported'] = {}) =>
    runEsbuild({
      ...entryFor(paths, 'console'),
      target: 'es2023',
      define: { eval: EVAL_ALIAS },
      supported: { ...NO_DYNAMIC_IMPORT, ...(mode === 'simulated' ? NO_ASYNC : {}), ...supported },
      plugins: [resolveImports(texts, false)],
    });
  let built = await run();
  if (!('code' in built)) return built;
  let { code } = built;
  if (isRefusedBySes(code)) {
    // The raw text of template literals can't be escaped.
    built = await run({ 'template-literal': false });
    if (!('code' in built)) return built;
    code = (await loadRewrites()).escapeForSes(built.code);
  }
  if (hasRenamedClasses(code)) code = (await loadRewrites()).restoreClassNames(code);
  return { ...built, code };
}

/** The body of a function with one parameter, in which `exports` has a loader for each path. */
function entryFor(paths: readonly string[], parameter: string): Pick<BuildOptions, 'stdin' | 'banner'> {
  const loaders = paths.map(
    (path) => `exports[${JSON.stringify(path)}] = () => require(${JSON.stringify(`./${path}`)});`,
  );
  return {
    stdin: { contents: loaders.join('\n'), sourcefile: 'entry', loader: 'js' },
    banner: { js: `(function (${parameter}) { "use strict"; const exports = {}, module = { exports };` },
  };
}

/** Adds the source map to the code. Its sources are the files on disk, where the debugger sets breakpoints. */
function inlineMap(code: string, map: string, folder: string): string {
  const { sources, ...rest }: { sources: string[] } = JSON.parse(map);
  const onDisk = sources.map((source) =>
    source.startsWith(SOURCE_PREFIX) ? sourceUrl(folder, source.slice(SOURCE_PREFIX.length)) : source,
  );
  const bytes = new TextEncoder().encode(JSON.stringify({ ...rest, sources: onDisk }));
  const inline = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  // At the start of a line in our own bundle, Vitest would take this text for its source map.
  return [code, `//# sourceMappingURL=data:application/json;base64,${inline}`].join('\n');
}

function missingFile(path: string, paths: Iterable<string>): Problem {
  const similar = findSimilarFile(path, paths);
  return {
    kind: 'missing',
    path,
    line: 0,
    column: 0,
    message: `${path} is missing`,
    instead:
      similar !== undefined
        ? `The checks need exactly this name. Rename ${similar}: git mv "${similar}" ${path}`
        : 'The checks need it under this name: restore it with git, or copy it from the starter code.',
  };
}
