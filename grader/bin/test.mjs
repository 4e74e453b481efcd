// The test commands, such as `npm test` and `npm run test:guard`. Arguments select test files.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { buildAll, isStale, root } from './build.mjs';

const [command, ...words] = process.argv.slice(2);
const fullOptions = words.filter((word) => ['--continue', '--without-labs'].includes(word));
const args = words.filter((word) => !fullOptions.includes(word));
const bin = (name) => join(root, 'node_modules', name);

const FORMAT = ['Format and lint', bin('@biomejs/biome/bin/biome'), 'ci', '--error-on-warnings', '.'];
const TYPES = ['Types', bin('typescript/bin/tsc'), '-p', 'tsconfig.json'];
const isSelection = args.some((word) => !word.startsWith('-') || word.startsWith('--project='));
const staticChecks = isSelection ? [] : [FORMAT, TYPES];
const tests = (projects, ...options) => [
  'Tests',
  bin('vitest/vitest.mjs'),
  'run',
  ...projects.map((name) => `--project=${name}`),
  ...options,
];

const COMMANDS = {
  all: () => [...staticChecks, tests(['unit', 'integration', 'isolated'], ...args)],
  unit: () => [tests(['unit'], ...args)],
  guard: () => [tests(['guard', 'guard-isolated', 'guard-alone'], ...args)],
  full: () => {
    const isContinued = words.includes('--continue');
    // For vitest.config.ts.
    process.env.LAB_FULL_TEST = JSON.stringify(fullOptions);
    return [...staticChecks, tests([], ...(isContinued ? ['--passWithNoTests'] : []), ...args)];
  },
  attacks: () => {
    if (args[0] !== undefined) process.env.LAB_ATTACK = args[0];
    return [tests(['guard'], 'grader/test/attacks')];
  },
};

if (command !== 'full' && fullOptions.length > 0) {
  console.error(`${fullOptions[0]} requires npm run test:full.`);
  process.exit(2);
}
const steps = COMMANDS[command]();
// The quick tests install nothing: the few that need another program are skipped without it.
if (command !== 'unit' && command !== 'all') {
  const { installFirefox, installPrograms } = await import('./setup.mjs');
  if (!installPrograms()) process.exit(1);
  if (command === 'full') installFirefox();
}
if (command !== 'unit' && isStale()) await buildAll();
const failed = steps.filter(([title, ...step]) => {
  console.log(`\n— ${title}`);
  const { status, error } = spawnSync(process.execPath, step, { cwd: root, stdio: 'inherit' });
  if (error !== undefined) console.error(error.message);
  return status !== 0;
});
if (failed.length > 0) {
  console.error(`\nFailed: ${failed.map(([title]) => title).join(', ')}`);
  process.exitCode = 1;
}
