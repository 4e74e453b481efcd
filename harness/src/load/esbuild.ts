import type { BuildOptions, BuildResult, Message, Plugin } from 'esbuild';
import { build, stop, studentModule } from '#host/bundler';
import { ALLOWED_MODULES } from './allowed-modules.ts';
import { NotExamined, type Problem } from './problem.ts';
import { findSimilarFile } from './similar-file.ts';
import { dirnameOf, joinPath } from './source/paths.ts';
import { isCode } from './source/submission.ts';
import { SOURCE_PREFIX } from './stack.ts';
import { substituteFor } from './structure/module-substitutes.ts';

const STUDENT_MODULE = 'harness/student';

export interface Output {
  readonly code: string;
  readonly map: string;
  /** The student's files that `path` imports, directly or not, and itself. `import type` doesn't count. */
  loadedBy(path: string): ReadonlySet<string>;
}

/**
 * Runs esbuild with the options that all submissions share. Returns the errors in the student's files, if there are any.
 *
 * Every import is checked, even an unused one. But as in TypeScript, a file doesn't run if only its types are used: such
 * imports often form a cycle, in which constants would still be undefined.
 */
export async function runEsbuild(options: BuildOptions): Promise<Output | readonly Problem[]> {
  const [checked, built] = await Promise.all([buildOnce(options, true), buildOnce(options, false)]);
  if (!('code' in checked)) return checked;
  return 'code' in built ? { ...built, loadedBy: checked.loadedBy } : built;
}

async function buildOnce(options: BuildOptions, keepsImports: boolean): Promise<Output | readonly Problem[]> {
  let result: BuildResult<{ metafile: true; write: false }>;
  try {
    result = await build({
      bundle: true,
      outfile: 'submission.js',
      format: 'cjs',
      platform: 'neutral',
      sourcemap: 'external',
      legalComments: 'none',
      logLevel: 'silent',
      tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: keepsImports, useDefineForClassFields: true } },
      ...options,
      metafile: true,
      write: false,
    });
  } catch (error) {
    return bundleProblems(error);
  }
  const { outputFiles, metafile } = result;
  const output = (end: string) => outputFiles.find((file) => file.path.endsWith(end))?.text ?? '';
  return {
    code: output('.js').replace(/\n$/, ''),
    map: output('.map'),
    loadedBy: (path) => {
      const files = new Set([path]);
      for (const file of files) {
        for (const { path: imported } of metafile.inputs[`${SOURCE_PREFIX}${file}`]?.imports ?? []) {
          if (imported.startsWith(SOURCE_PREFIX)) files.add(imported.slice(SOURCE_PREFIX.length));
        }
      }
      return files;
    },
  };
}

/** The problems in an error of esbuild. Throws `NotExamined` if esbuild itself crashed. */
export function bundleProblems(error: unknown): readonly Problem[] {
  const messages: unknown = Reflect.get(Object(error), 'errors');
  if (Array.isArray(messages)) return messages.map(toProblem);
  // Without this, all later builds would fail too.
  void stop();
  throw new NotExamined(
    `The bundler crashed (${error}). A file may be too large or nested too deeply, or the machine is out of memory.`,
  );
}

function toProblem({ pluginName, location, text, detail }: Message): Problem {
  return {
    kind: pluginName === 'resolve-imports' ? 'bundle' : 'syntax',
    path: location?.file.replace(SOURCE_PREFIX, '') ?? '',
    line: location?.line ?? 0,
    column: location === null ? 0 : countCharacters(location.lineText, location.column) + 1,
    message: text,
    ...(typeof detail === 'string' && { instead: detail }),
  };
}

/** esbuild counts columns in bytes. */
function countCharacters(line: string, bytes: number): number {
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(
    new TextEncoder().encode(line).subarray(0, bytes),
  ).length;
}

/** Resolves imports among `files`, and rejects all others. A process may also import modules for sockets. */
export function resolveImports(files: ReadonlyMap<string, string>, isProcess: boolean): Plugin {
  const external = isProcess ? [...ALLOWED_MODULES] : [];
  const allowed = isProcess
    ? `your own files, "${STUDENT_MODULE}", and ${[...ALLOWED_MODULES].join(', ')}`
    : `your own files and "${STUDENT_MODULE}"`;
  return {
    name: 'resolve-imports',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /.*/ }, ({ path, importer }) => {
        if (path === STUDENT_MODULE) return { path, namespace: 'harness' };
        const builtIn = external.find((name) => name === path || name === `node:${path}`);
        if (builtIn !== undefined) return { path: builtIn, external: true };
        if (!/^\.\.?(\/|$)/.test(path)) {
          const detail = substituteFor(path, isProcess ? 'process' : 'plain') ?? `Import only ${allowed}.`;
          return { errors: [{ text: `"${path}" can't be imported`, detail }] };
        }
        const folder = importer === 'entry' || importer === '' ? '.' : dirnameOf(importer);
        const target = joinPath(folder, path);
        const file = candidates(target).find((name) => files.has(name));
        if (file !== undefined) return { path: file, namespace: 'submission' };
        const similar = findSimilarFile(target, files.keys());
        const fix = similar === undefined ? '' : `. There is ${similar}: rename it, or correct the import`;
        return { errors: [{ text: `"${path}" not found among the files of this lab${fix}` }] };
      });
      onLoad({ filter: /.*/, namespace: 'submission' }, ({ path }) => {
        const text = files.get(path) ?? '';
        if (!isCode({ path })) return { contents: text, loader: 'text' };
        // esbuild would follow the source map of a student's file, and report places from there.
        const contents = text.replace(/\/\/[#@](?=\s*sourceMappingURL)/g, '// ');
        return { contents, loader: 'ts' };
      });
      onLoad({ filter: /.*/, namespace: 'harness' }, () => ({
        contents: studentModule(),
        loader: 'js',
      }));
    },
  };
}

/** The files that an import of `target` may mean, in the order in which TypeScript tries them. */
function candidates(target: string): readonly string[] {
  return [
    target,
    `${target}.ts`,
    `${target}.d.ts`,
    target.replace(/\.js$/, '.ts'),
    joinPath(target, 'index.ts'),
  ];
}
