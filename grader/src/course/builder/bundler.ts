import { readdirSync } from 'node:fs';
import { type BuildOptions, build, type Plugin } from 'esbuild';
import { requireAuthorExports } from './author-exports.ts';
import { labImports } from './imports.ts';
import { Inputs } from './inputs.ts';

/** CommonJS. The program that loads it passes in the module `harness/author`. */
export interface Bundle {
  readonly name: string;
  readonly code: string;
}

/** Bundles files of the course in the working directory. The same files give the same bytes, wherever the course is. */
export class LabBundler {
  readonly inputs: Inputs = new Inputs();
  readonly sourceMaps: Map<string, string> = new Map();
  readonly #givenFiles: Plugin;

  constructor(givenFiles: (inputs: Inputs) => Plugin) {
    this.#givenFiles = givenFiles(this.inputs);
  }

  file(path: string): Promise<Bundle> {
    return this.#bundle(path, {
      entryPoints: [`./${this.inputs.require(path)}`],
      banner: { js: '"use strict";' },
    });
  }

  checkFiles(folder: string): string[] {
    return readdirSync(this.inputs.require(folder))
      .filter((name) => name.endsWith('.check.ts'))
      .sort()
      .map((name) => `${folder}/${name}`);
  }

  /** All check files of some folders. */
  checks(...folders: [string, ...string[]]): Promise<Bundle> {
    const imports = folders
      .flatMap((folder) => this.checkFiles(folder))
      .map((path) => `import ${JSON.stringify(`./${path}`)};`);
    return this.#bundle(folders[0], {
      stdin: { contents: imports.join('\n'), loader: 'ts', resolveDir: process.cwd() },
    });
  }

  async #bundle(name: string, input: BuildOptions): Promise<Bundle> {
    const { outputFiles } = await build({
      ...input,
      bundle: true,
      write: false,
      outfile: 'bundle.cjs',
      format: 'cjs',
      platform: 'node',
      target: 'node20.19',
      sourcemap: 'external',
      sourcesContent: false,
      legalComments: 'none',
      logLevel: 'silent',
      // Bundles name their files, and solutions-private/ may be a link.
      preserveSymlinks: true,
      // Instead of any tsconfig.json in the course or above it.
      tsconfigRaw: { compilerOptions: { target: 'es2023', verbatimModuleSyntax: true } },
      plugins: [this.#givenFiles, labImports(this.inputs)],
    });
    const textOf = (ending: string) => outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';
    this.sourceMaps.set(name, textOf('.map'));
    const code = textOf('.cjs');
    requireAuthorExports(name, code);
    return { name, code };
  }
}
