import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
const dist = join(root, 'dist');

/** Loads the built command line. A checkout is rebuilt first if a source is newer; a package comes built, and has no grader/src. */
export async function loadCli() {
  if (existsSync(join(root, 'grader', 'src', 'cli'))) await buildIfStale();
  const { load } = createRequire(import.meta.url)(join(dist, 'code-cache.cjs'));
  const isCheck = process.argv.includes('--check');
  return load(join(dist, 'cli.cjs'), isCheck ? 'check' : 'all');
}

async function buildIfStale() {
  if (!existsSync(join(root, 'node_modules', 'esbuild')))
    fail('The packages are not installed yet. Run this first:  npm ci');
  const { buildAll, isStale } = await import('./build.mjs');
  try {
    if (isStale()) await buildAll();
  } catch (error) {
    fail(`The tools could not be built from their sources.\n${error.message}`);
  }
}

function fail(message) {
  console.error(message);
  process.exit(2);
}
