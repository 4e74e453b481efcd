import { existsSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { toolRoot } from './installation.ts';

/** The real folder of a dependency, as the programs in `dist/` find it. npm may have installed it beside the tool or inside it. */
export function packageFolder(name: string, tool: string = toolRoot()): string {
  // Not all packages export their package.json.
  const folder = createRequire(join(tool, 'dist', 'cli.cjs'))
    .resolve.paths(name)
    ?.map((modules) => join(modules, name))
    .find((path) => existsSync(join(path, 'package.json')));
  if (folder === undefined) throw new Error(`The package ${name} is missing: run \`npm ci\``);
  return realpathSync(folder);
}
