// Loads the command line from dist/, which comes built.
import './node-version.mjs';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
if (!existsSync(join(root, 'node_modules', 'esbuild'))) {
  console.error('The packages are not installed yet. Run this first, in a new terminal:  npm ci');
  process.exit(2);
}
// This repository is the course, also if a command of another one started this.
delete process.env.DS_LABS_COURSE;
const require = createRequire(import.meta.url);
require(join(root, 'dist', 'code-cache.cjs'));
export const cli = require(join(root, 'dist', 'cli.cjs'));
