// npm runs this after `npm ci`, before `npm pack`, and to install from git.
import './node-version.mjs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

// `init` also packs the installed package, which is already built.
if (existsSync(join(import.meta.dirname, 'build.mjs'))) {
  const { buildAll, isStale, loadBuildFile, renewPlayground } = await import('./build.mjs');
  if (isStale()) await buildAll();
  // A package can't build these later. To install from git, npm runs `npm install` in a clone.
  if (process.env.npm_command !== 'ci') await renewPlayground();
  const refusal = loadBuildFile('pack.ts').preparePackage();
  // An installation may be in a checkout in which someone tries a lab. If it is from git, `init` refuses that work.
  if (refusal !== undefined && ['pack', 'publish'].includes(process.env.npm_command)) {
    console.error(refusal);
    process.exitCode = 2;
  }
}
