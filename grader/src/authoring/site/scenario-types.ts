/** What the editor's compiler must also know for a file of scenarios. Only the tutorial's page downloads it. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { TypeFiles } from '../../playground/exercise.ts';
import { toolFiles } from '../handout/tool-files.ts';

/** Adds the types of `harness/author` as students have them. Without those of fast-check, the values of a property would be `unknown`. */
export function withScenarioTypes({ compilerOptions, files }: TypeFiles): TypeFiles {
  const author = [...toolFiles().files]
    .filter(([path]) => /^harness\/src\/.*\.d\.ts$/.test(path) && !files.some((file) => file.path === path))
    .map(([path, content]) => ({ path, text: content.toString('utf8') }));
  const fastCheck = createRequire(import.meta.url)
    .resolve('fast-check')
    .replace(/\.js$/, '.d.ts');
  const paths = {
    ...Object(compilerOptions.paths),
    'harness/author': ['/harness/src/author.d.ts'],
    'fast-check': ['/fast-check.d.ts'],
  };
  return {
    compilerOptions: { ...compilerOptions, paths },
    files: [...files, ...author, { path: 'fast-check.d.ts', text: readFileSync(fastCheck, 'utf8') }],
  };
}
