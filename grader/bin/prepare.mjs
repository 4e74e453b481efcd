// npm runs this after `npm ci`, before `npm pack`, and to install from git.
import './node-version.mjs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

// `init` also packs the installed package, which is already built.
if (existsSync(join(import.meta.dirname, 'build.mjs'))) {
  const { buildAll, isStale, loadBuildFile } = await import('./build.mjs');
  if (isStale()) await buildAll();
  if (['pack', 'publish'].includes(process.env.npm_command))
    process.exitCode = loadBuildFile('pack.ts').preparePackage();
}
