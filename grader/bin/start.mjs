import './node-version.mjs';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
const dist = join(root, 'dist');

/** Loads the built command line. A checkout is rebuilt first if a source is newer; a package comes built, and has no grader/src. */
export async function loadCli() {
  if (existsSync(join(root, 'grader', 'src', 'cli'))) await buildIfStale();
  const require = createRequire(import.meta.url);
  require(join(dist, 'code-cache.cjs'));
  // Without the staff commands, there is a third as much to load.
  const cli = require(join(dist, /^lab\d+$/.test(process.argv[2]) ? 'student-cli.cjs' : 'cli.cjs'));
  if (['report', 'deadline'].includes(process.argv[2])) await tuneForReport();
  return cli;
}

async function tuneForReport() {
  const { setFlagsFromString } = await import('node:v8');
  // Each trace is garbage once its page is written, and V8 would let the heap grow to four times its size first.
  setFlagsFromString('--heap-growing-percent=25');
  // A report has much code and no hot spot, so V8 would spend a third of the time optimizing it. Other versions may not know these options.
  if (!process.version.startsWith('v20.')) return;
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200 --interrupt-budget=1000000');
  // The scores stay in memory, so V8 could take objects from the same code for long-lived ones.
  setFlagsFromString('--no-allocation-site-pretenuring');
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
