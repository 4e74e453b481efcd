/** Bundles and loads a student's own test file that has scenarios. */
import { readFileSync } from 'node:fs';
import { createRequire, SourceMap } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { type BuildFailure, build, type Plugin } from 'esbuild';
import { builtFile, courseRoot } from 'harness/runtime';
import { givenFromOriginals } from '../../course/builder/given-imports.ts';
import { encodingOf } from '../../files/decode.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { CONSOLE, type DeclaredIn, loadScenarios, type ScenarioFile } from './scenarios.ts';

/** In a folder of `--impl`, such a path leads nowhere, so it is resolved in the course. */
const LABS = /^(?:\.\.\/)+labs\//;

/** Whether a test file imports the simulator. All others are for Vitest. */
export function hasScenarios(path: string): boolean {
  return /^(?:import(?! type)\b.*|\s*\}) from ['"](?:(?:\.\.\/)+labs\/|harness\/author)/m.test(
    readCode(path),
  );
}

/** In Windows PowerShell, `--export test > x.test.ts` writes UTF-16. The decoder also drops a byte order mark. */
function readCode(path: string): string {
  const bytes = readFileSync(path);
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** Bundles and loads a file. Throws `UsageError` if it has an error. */
export async function readScenarioFile(path: string): Promise<ScenarioFile> {
  const name = relative(process.cwd(), path);
  const { code, map } = await bundle(path);
  const lineAt = (line: number, column: number): number | undefined => {
    const at = map.findEntry(line - 1, column - 1);
    const isInTest = 'originalSource' in at && resolve(dirname(path), decodeURI(at.originalSource)) === path;
    return isInTest ? at.originalLine + 1 : undefined;
  };
  const { declaredIn }: { declaredIn: DeclaredIn } = createRequire(import.meta.url)(
    builtFile('describe-checks.cjs'),
  );
  return loadScenarios({ name, code, lineAt }, declaredIn);
}

async function bundle(path: string): Promise<{ readonly code: string; readonly map: SourceMap }> {
  const { outputFiles } = await build({
    ...{ entryPoints: [path], outfile: `${path}.cjs`, bundle: true, write: false },
    ...{ external: ['harness/author'], plugins: [givenFromOriginals(), imports], banner: { js: CONSOLE } },
    absWorkingDir: process.cwd(),
    preserveSymlinks: true,
    format: 'cjs',
    platform: 'node',
    target: 'node20.19',
    sourcemap: 'external',
    logLevel: 'silent',
  }).catch((error: Partial<BuildFailure>) => {
    const [first] = error.errors ?? [];
    if (first === undefined) throw error;
    const { location, text } = first;
    throw new UsageError(plainText(`${location ? `${location.file}:${location.line}` : path}: ${text}`));
  });
  const textOf = (ending: string): string =>
    outputFiles.find((file) => file.path.endsWith(ending))?.text ?? '';
  return { code: textOf('.cjs'), map: new SourceMap(JSON.parse(textOf('.map'))) };
}

const imports: Plugin = {
  name: 'imports-of-scenarios',
  setup(builder) {
    builder.onLoad({ filter: /\.ts$/ }, ({ path }) => ({ contents: readCode(path), loader: 'ts' }));
    builder.onResolve({ filter: LABS }, ({ path, kind }) =>
      builder.resolve(path.replace(LABS, './'), { kind, resolveDir: join(courseRoot(), 'labs') }),
    );
    builder.onResolve({ filter: /^harness\/student$/ }, () => ({ path: builtFile('student.js') }));
    builder.onResolve({ filter: /^vitest$/ }, () => ({
      errors: [
        {
          text: "A file that uses the simulator can't import vitest. Use `scenario` and `expect` of the lab's testing.ts, and move other tests to another file.",
        },
      ],
    }));
  },
};
